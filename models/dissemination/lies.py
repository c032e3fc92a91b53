"""Lies: how the conduct of a traitor becomes messages about the prices of deals.

A conduct that quotes opinions chooses the price that each neighbour hears, and `misreport` multiplies the true price.
`evidence.py` adds the signatures and proofs.

`equivocating` spreads its prices over the range of the guesses, or over one unit of money if the guesses are exact.
`replaying` stays silent if only one deal was closed.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import pairwise
from math import isfinite

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Claims, Conduct, Joined, View
from ...agents.conducts._crashes import only_crashes
from ...agents.conducts._each_traitor import claim_for_traitors, quote_for_traitors
from ...agents.conducts.crash import Crash
from ...agents.conducts.forging import Forging
from ...agents.conducts.misreport import Misreport
from ...agents.messages.mail import Mail
from ...agents.party.parts import Agents
from ...core.array_types import Values
from ...core.errors import InputError
from ...core.parameters import get_public_name, has_own_code, list_changed_parameters
from ..deals.interleaving import interleave_classes
from .audit import Audit
from .evidence import EVIDENCE, Evidence
from .task import Coalition, Task

__all__ = [
    "USUAL_LIE",
    "AskAgent",
    "Insight",
    "Lies",
    "Question",
    "Quotes",
    "can_quote_together",
    "can_server_follow_conduct",
    "check_lie_parameters",
    "choose_prices_to_tell",
    "freeze_first_round_lies",
    "list_price_changing_conducts",
]

USUAL_LIE = Misreport(factor=1.5)

Nodes = NDArray[np.integer]
Question = tuple[int, int, Sequence[float]]
"""The node of a traitor, the node of its listener, and the honest price of each deal."""
AskAgent = Callable[[Iterable[Question], Values], list[float | None]]
"""Asks the user's traitors for one quote for each question and deal, given the opinions of all servers."""


def can_server_follow_conduct(kind: type[Conduct]) -> bool:
    """Return whether a server can follow a kind of conduct."""
    is_special = issubclass(kind, (Misreport, Crash, *EVIDENCE))
    return not kind.needs_briefing and (is_special or kind.defines("quote"))


def check_lie_parameters(single: Conduct) -> None:
    """Raise InputError if a single conduct has parameters that the rounds would ignore."""
    if isinstance(single, Crash) and not list_changed_parameters(single) <= {"at", "stagger"}:
        raise InputError(
            f"conduct={single}: these servers crash between two rounds, and never restart",
            f"use "
            f"crash(at={single.at:g}), or an outage such as channel=partition(groups=[[0]], at=1, until=5)",
        )
    if isinstance(single, EVIDENCE) and list_changed_parameters(single):
        name = get_public_name(type(single))
        raise InputError(f"conduct={single}: its parameters apply only to message protocols", f"use {name}")


def list_price_changing_conducts(conduct: Conduct) -> list[Conduct]:
    """Return the parts of a conduct that change the price, in the order in which they apply."""
    distortions = [
        single for single in conduct.singles if not (only_crashes(single) or isinstance(single, EVIDENCE))
    ]
    if not distortions and any(isinstance(single, Forging) for single in conduct.singles):
        return [USUAL_LIE]
    return distortions


class Insight:
    """What the traitors know at the start of the round `clock`: the task, and all ledgers."""

    def __init__(self, task: Task, clock: int, audit: Audit) -> None:
        self.task = task
        self.clock = clock
        self._audit = audit

    @cached_property
    def opinions(self) -> Values:
        """The opinion of each server on each deal, (n, deals). A server without an entry holds its guess."""
        task, audit = self.task, self._audit
        opinions = task.guesses.copy()
        opinions[task.is_witness] = task.prices
        opinions[task.is_learner] = np.where(audit.is_missing, opinions[task.is_learner], audit.recorded)
        return opinions

    @cached_property
    def _honest_statistics(self) -> dict[str, Values]:
        honest = np.delete(self.opinions, list(self.task.conducts), axis=0)
        if not len(honest):
            honest = self.opinions
        return {
            "honest_low": honest.min(axis=0),
            "honest_high": honest.max(axis=0),
            "honest_mean": honest.mean(axis=0),
        }

    def _place_listeners(self, speakers: Nodes, listeners: Nodes) -> Nodes:
        """Return the place of each link among those of its speaker."""
        classes = self.task.classes
        if not classes:
            return np.arange(len(speakers)) - np.searchsorted(speakers, speakers)
        nodes, starts = np.unique(speakers, return_index=True)
        places = np.empty(len(speakers), dtype=np.intp)
        for speaker, (start, end) in zip(nodes, pairwise([*starts, len(speakers)]), strict=True):
            places[start:end] = interleave_classes([classes[node] for node in listeners[start:end]], speaker)
        return places

    def build_view(self, speakers: Nodes, listeners: Nodes, own: Values) -> View:
        """Return what a conduct sees, with one entry for each link and deal. The links are sorted by their speakers."""
        luck = self.task.conduct_rng.random(own.shape)
        arrays = {"own": own, **self._collect_knowledge(speakers, listeners), "luck": luck}
        table = np.empty((len(arrays), *own.shape))
        for place, array in enumerate(arrays.values()):
            table[place] = array
        return View(step=self.clock, **dict(zip(arrays, table.reshape(len(arrays), -1), strict=True)))

    def _collect_knowledge(self, speakers: Nodes, listeners: Nodes) -> dict[str, Values]:
        """Return the arrays of a view besides `own` and `luck`. They broadcast to the shape (links, deals)."""
        task = self.task
        degrees = task.network.out_degrees[speakers]
        places = self._place_listeners(speakers, listeners)
        # an even number of turns, because the middle one of an odd number would stand for the true price
        last_places = degrees + degrees % 2 - 1
        turns = np.where(places == last_places, 1.0, places * (1 / last_places))
        return {
            "opening": task.guesses[speakers],
            "listener": self.opinions[listeners],
            "low": task.hull[0],
            "high": task.hull[1],
            **self._honest_statistics,
            "turn": turns[:, None],
        }


def choose_prices_to_tell(
    insight: Insight,
    evidence: Evidence,
    speakers: Nodes,
    listeners: Nodes,
    ask_agent: AskAgent | None = None,
    *,
    lowest_misreport: float = 0.0,
) -> Values:
    """Return the prices that members of a coalition tell over all their links, (links, deals); NaN means silence."""
    prices = insight.task.prices
    sources = [prices[evidence.find_source_deal(deal)] for deal in range(len(prices))]
    told = np.full((len(listeners), len(prices)), sources)
    if not told.size:
        return told

    conduct = evidence.conduct
    # a user's conduct keeps each traitor's state under this number
    ids = np.take(insight.task.ids, speakers) if insight.task.ids else speakers
    owners = ids.repeat(len(prices))
    for distortion in list_price_changing_conducts(conduct):
        is_silent = np.isnan(told)
        # like a seller that overstates its cost, without limit
        if isinstance(distortion, Misreport) and not distortion.quotes:
            own = told.ravel()
            lie = claim_for_traitors(
                distortion,
                owners,
                Claims(own, own < 0, np.full_like(own, lowest_misreport), np.full_like(own, np.inf)),
            )
        elif ask_agent is not None and isinstance(distortion, Agents):
            questions = zip(speakers.tolist(), listeners.tolist(), told.tolist(), strict=True)
            lie = np.array(ask_agent(questions, insight.opinions), dtype=float)
        else:
            lie = quote_for_traitors(distortion, owners, insight.build_view(speakers, listeners, told))
        told = np.full(told.size, np.asarray(lie, dtype=float)).reshape(told.shape)
        if isinstance(conduct, Joined):
            told[is_silent] = np.nan
    return told


def freeze_first_round_lies(task: Task, ask_agent: AskAgent) -> Task:
    """Return the task in which the liars keep to their prices of the first round, clipped to the hull."""
    network = task.network
    insight = Insight(task, 1, task.audit_ledgers(np.full(task.guesses.shape, np.nan)))
    statements = {}
    for coalition in task.lying_coalitions:
        links = task.find_outgoing_links(coalition.nodes)
        speakers, listeners = network.indices[links], network.rows[links]
        evidence = Evidence(task, coalition)
        told = choose_prices_to_tell(
            insight, evidence, speakers, listeners, ask_agent, lowest_misreport=-np.inf
        )
        told = told.clip(*task.hull) + 0.0  # -0.0 would have another signature than 0.0

        start = 0
        for node, degree in zip(coalition.nodes, network.out_degrees[coalition.nodes].tolist(), strict=True):
            statements[node] = told[start : start + degree]
            start += degree
    return replace(task, statements=statements)


def can_quote_together(conduct: Conduct) -> bool:
    """Return whether one call for several traitors gives the same prices as one call for each of them."""
    distortions = [
        single for single in list_price_changing_conducts(conduct) if type(single) is not Misreport
    ]
    if len(distortions) > 1:  # they would draw their random numbers in another order
        return False
    return all(isinstance(single, Agents) or not has_own_code(single) for single in distortions)


class Quotes:
    """The prices that some traitors of one coalition tell. Their `nodes` ascend, and have the same `last_round`.

    Attributes
    ----------
    told : (links, deals) array
        The latest prices, sorted by speaker and then by listener; NaN means silence.
    have_changed : bool
        Whether the latest round had other prices than the one before it. The rounds reset it.
    sent_values : array or None
        The values of the latest messages of a traitor with its own `step`, which replace `told`; None for others.
    """

    sent_values: Values | None = None

    def __init__(
        self, task: Task, nodes: list[int], coalition: Coalition, ask_agent: AskAgent | None
    ) -> None:
        self.evidence = Evidence(task, coalition)
        self.last_round = int(task.last_rounds[nodes[0]])
        self.have_changed = False
        self._speakers = np.array(nodes).repeat(task.network.out_degrees[nodes])
        self._listeners = np.concatenate([task.network.out_neighbours(node) for node in nodes])
        self._ask_agent = ask_agent

        if task.statements is None:
            distortions = list_price_changing_conducts(coalition.conduct)
            self._is_constant = all(
                type(single) is Misreport or single._has_constant_quotes() for single in distortions
            )
            self.told = np.full((len(self._listeners), len(task.prices)), np.nan)
        else:
            self._is_constant = True
            self.told = np.concatenate([task.statements[node] for node in nodes])
        self._has_chosen = task.statements is not None

    @property
    def stated_prices(self) -> Values:
        """The prices that the listeners got in the latest round."""
        return self.told if self.sent_values is None else self.sent_values

    def revise_prices(self, insight: Insight) -> bool:
        """Choose the prices of this round, and return whether they are new."""
        if self._has_chosen and self._is_constant:
            return False
        told = choose_prices_to_tell(insight, self.evidence, self._speakers, self._listeners, self._ask_agent)
        if self._has_chosen and _are_prices_equal(told, self.told):
            return False

        self.told = told
        self.have_changed = True
        self._has_chosen = True
        return True

    def count_draws_per_round(self) -> int:
        """Return how many random numbers the views of built-in conducts take in each round after the first."""
        if self._is_constant:
            return 0
        distortions = list_price_changing_conducts(self.evidence.conduct)
        return self.told.size * sum(not isinstance(single, Misreport) for single in distortions)

    def plan_prices(self, foresight: Insight, rounds: int) -> Values:
        """Return the present prices and those of the rounds that an insight covers, (rounds + 1, links, deals)."""
        table = np.full((rounds + 1, *self.told.shape), self.told)
        if not self._is_constant:
            speakers, listeners = np.tile(self._speakers, rounds), np.tile(self._listeners, rounds)
            planned = choose_prices_to_tell(foresight, self.evidence, speakers, listeners)
            table[1:] = planned.reshape(rounds, *self.told.shape)
        return table

    def adopt_prices(self, told: Values, earlier: Values) -> None:
        """Take planned prices as those of this round, which follows a round with the `earlier` ones."""
        self.told = told.copy()
        self.have_changed = not _are_prices_equal(told, earlier)


def _are_prices_equal(one: Values, other: Values) -> bool:
    if one.tobytes() == other.tobytes():  # much faster for small arrays
        return True
    return bool(((one == other) | (np.isnan(one) & np.isnan(other))).all())


class Lies(Quotes):
    """The quotes of one traitor, with the messages that carry them under a built-in mechanism."""

    def __init__(self, task: Task, node: int, coalition: Coalition, ask_agent: AskAgent | None) -> None:
        super().__init__(task, [node], coalition, ask_agent)
        self._node = node
        self._messages: list[tuple[int, int, list[Mail]]] | None = None

    def compose_messages(self, insight: Insight) -> list[tuple[int, int, list[Mail]]]:
        """Return the messages of this round, as triples of a listener, a deal and the messages about it."""
        if self.revise_prices(insight) or self._messages is None:
            self._messages = self._compose_messages_for_listeners(self.told)
        return self._messages

    def _compose_messages_for_listeners(self, told: Values) -> list[tuple[int, int, list[Mail]]]:
        books = [tuple(row) for row in told.tolist()]
        claims = {book: self._compose_claims_of_prices(book) for book in set(books)}
        return [
            (listener, deal, messages)
            for listener, book in zip(self._listeners.tolist(), books, strict=True)
            for deal, messages in claims[book].items()
        ]

    def _compose_claims_of_prices(self, book: tuple[float, ...]) -> dict[int, list[Mail]]:
        """Return the messages that claim these prices, by deal."""
        deals = [deal for deal, price in enumerate(book) if isfinite(price)]
        return {deal: self.evidence.compose_claims(self._node, deal, book) for deal in deals}
