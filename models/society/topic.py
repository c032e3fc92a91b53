"""Topic: an attribute about which the agents of a `Society` speak, and about which their conducts can lie."""

from abc import ABC, abstractmethod
from collections.abc import Iterable
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Conduct, Joined, conducts
from ...agents.conducts.colluding import Colluding
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.plausible import Plausible
from ...agents.party.own_traitors import ask_traitor_for_quote, exclude_conduct_played_by_agent
from ...core.parameters import is_of_accord
from ..deals import quotes
from ..deals.interleaving import interleave_classes
from ..dissemination.lies import list_price_changing_conducts
from ..mesa_bridge.versions import count_steps_begun
from ..mesa_model.acts import keeps_silent
from ..mesa_model.talk import Overstating, is_misreport, quotes_lies
from .conduct_attribute import read_conduct
from .honest_values import HonestValues
from .state import Member, SocietyState, is_born_traitor

__all__ = ["Topic"]


class Topic(ABC):
    """The attribute `name` of the agents of a society.

    Attributes
    ----------
    constant : dict
        Maps the `unique_id` of each speaker that always says the same to its conduct and its statement.
    checks_honest : bool
        Whether `make_statement` must also be called for honest speakers.
    """

    _turn_by_node: dict[int, float] | None = None  # of the present agents, once a lie has needed it

    def __init__(self, name: str, society: SocietyState) -> None:
        self.constant: dict[int, tuple[Any, Any]] = {}
        self.checks_honest = False
        self._name = name
        self._society = society
        self._latest_without_misreport: Conduct | None = None  # saves the search for most speakers
        self._audiences: dict[int, tuple[list[Member], NDArray[np.intp]]] = {}  # by the speaker's node

    def make_statement(self, listener: Member, speaker: Member) -> Any:
        """Return what the speaker tells the listener; None for silence."""
        truth = getattr(speaker, self._name)
        society = self._society
        choice = read_conduct(speaker)
        if not (choice or is_born_traitor(speaker)):
            return truth
        known = self.constant.get(speaker.unique_id)
        if known is not None and known[0] is choice:
            return known[1]

        if keeps_silent(speaker):
            return None
        if society._has_own_quote(speaker):
            return self._ask_traitor(listener, speaker, truth)

        conduct = conducts.choose(choice or "honest")
        if society._classes:
            conduct = exclude_conduct_played_by_agent(conduct, speaker)
        if conduct is not self._latest_without_misreport:
            parts = list_price_changing_conducts(conduct)
            if not any(map(is_misreport, parts)):
                self._latest_without_misreport = conduct
            elif self._has_multiples(truth):
                conduct = self._overstate(parts, speaker)
            elif not any(map(self._can_quote_lie, parts)):  # or else one lie could undo the other
                return self._contradict(parts, speaker, truth)

        if not (conduct.lies and conduct.quotes):
            return truth
        return self._lie(conduct, listener, speaker, truth)

    def forget_speaker(self, speaker: Member) -> None:
        """Drop what is known of an agent that has left."""
        self.constant.pop(speaker.unique_id, None)
        self._audiences.pop(speaker.unique_id, None)

    def note_turnover(self) -> None:
        """Drop what depends on all agents, because one has joined or left."""
        self._turn_by_node = None

    def _overstate(self, parts: list[Conduct], speaker: Member) -> Conduct:
        """Return a conduct in which `misreport` quotes its lie."""
        self._society._acts_of_accord.count(speaker, "misreport")
        return Joined(
            parts=tuple(Overstating(misreport=part) if is_misreport(part) else part for part in parts)
        )

    def _contradict(self, parts: list[Conduct], speaker: Member, truth: Any) -> Any:
        """Return what `misreport` states about a value that is no amount. With the factor 1, this is the truth."""
        other = self._find_other_value(truth)
        if other is None:
            return truth
        self._society._acts_of_accord.count(speaker, "misreport")
        is_lie = any(isinstance(part, Misreport) and part.factor != 1 for part in parts)
        return other if is_lie else truth

    def _find_other_value(self, truth: Any) -> Any:
        """Return another word or truth value that can be said; None if there is none."""
        return None

    def _can_quote_lie(self, single: Conduct) -> bool:
        """Return whether a single conduct can quote a false value of this attribute."""
        return quotes_lies(single)

    @abstractmethod
    def _has_multiples(self, truth: Any) -> bool:
        """Return whether `misreport` can multiply a value of this attribute."""

    def check_range(self, agents: Iterable[Member]) -> None:  # noqa: B027  # a declared range needs no check
        """Warn if lies use a guessed range, and an honest one of these agents has left it."""

    def _ask_traitor(self, listener: Member, speaker: Member, truth: Any) -> Any:
        return ask_traitor_for_quote(speaker, listener, truth, self._name)

    @abstractmethod
    def _lie(self, conduct: Conduct, listener: Member, speaker: Member, truth: Any) -> Any:
        """Return what a conduct states in place of the truth."""

    @staticmethod
    def _is_constant(conduct: Conduct) -> bool:
        # a constant conduct of the user may still tell each listener something else
        return conduct.is_constant and is_of_accord(type(conduct))

    def _quote_number(
        self,
        conduct: Conduct,
        listener: Member,
        speaker: Member,
        known: tuple[float, float, float],
        honest: HonestValues,
        believed: Any,
    ) -> float:
        """Return the quote of a conduct. `known` has the speaker's present and initial number, and the listener's."""
        self._society._acts_of_accord.count(speaker, "quote")
        needs_only_range = type(conduct) in (Plausible, Colluding)
        turn = 0.0 if needs_only_range else self._find_turn(listener, speaker)
        numbers = np.array(known, dtype=float)
        lies = quotes.quoted(
            conduct,
            self._society._luck,
            count_steps_begun(self._society),
            speakers=np.array([speaker.unique_id]),
            own=numbers[:1],
            opening=numbers[1:2],
            listener=numbers[2:],
            believed=believed,
            honest=honest.read_range if needs_only_range else honest.read_stated,
            turn=np.array([turn]),
        )
        return float(lies[0])

    def _find_turn(self, listener: Member, speaker: Member) -> float:
        """Return the listener's place from 0 to 1 among the speaker's neighbours, or else among all agents."""
        neighbours: list[Member] = speaker.neighbours if self._society._is_agent_on_a_node(speaker) else []
        if listener in neighbours:
            place = neighbours.index(listener)
            if self._society._roster_of_accord.has_several_classes:
                place = int(self._interleave_neighbours(speaker)[place])
            return place / max(len(neighbours) - 1, 1)
        if not self._society._is_agent_on_a_node(listener):
            return 0.0

        if self._turn_by_node is None:
            roster = self._society._roster_of_accord
            turns = interleave_classes(roster.name_classes(roster.present)) / max(len(roster.present) - 1, 1)
            self._turn_by_node = dict(zip(roster.present_by_node, turns.tolist(), strict=True))
        return self._turn_by_node[listener.node]

    def _interleave_neighbours(self, speaker: Member) -> NDArray[np.intp]:
        """Return the place of each neighbour. The places are kept until the speaker's links change."""
        society = self._society
        known = self._audiences.get(speaker.node)
        if known is not None and known[0] == speaker.neighbours:
            return known[1]

        neighbours = list(speaker.neighbours)
        places = interleave_classes(
            [society._name_class_of_agent(agent) for agent in neighbours], speaker.node
        )
        self._audiences[speaker.node] = neighbours, places
        return places
