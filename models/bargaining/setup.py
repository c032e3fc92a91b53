"""Setup: opens the sessions of a negotiation."""

from collections.abc import Callable, Mapping, Sequence
from functools import cached_property
from itertools import chain

import numpy as np

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.negmas import Negmas
from ...agents.conducts import Conduct
from ..seeds import Purpose, Seed
from .bargain import Bargain
from .liars import apply_lies
from .session import Table
from .ties import with_lots
lazy from .scenario import NegotiationScenario

__all__ = ["Luck", "open_sessions"]


def open_sessions(
    scenario: NegotiationScenario,
    seats: Sequence[Sequence[int]],
    bargains: Sequence[Bargain],
    tactics: Sequence[Sequence[Tactic]],
    traitors: Mapping[int, Conduct],
    luck: Callable[[], float],
    seed: Seed | None = None,
) -> tuple[Table, ...]:
    """Open all sessions of a negotiation.

    Parameters
    ----------
    scenario
        The parameters of the model `Negotiation`.
    seats, bargains, tactics
        For each session, the nodes of its parties, its outcomes and preferences, and the parties' honest tactics.
    traitors
        The conduct of each traitor, by node. They use false bids and claim false profiles.
    luck
        Function that returns a new uniform random number in [0, 1).
    seed
        The seed that breaks ties between outcomes. Without it, their order does.
    """
    guests = {tactic for tactic in chain(*tactics) if isinstance(tactic, Negmas)}
    for guest in guests:
        guest.negotiator()  # a guest that cannot be loaded stops the run here

    claimed: Sequence[Sequence[Profile]] = [bargain.profiles for bargain in bargains]
    conducts = {id(conduct): conduct for conduct in traitors.values()}
    for conduct in conducts.values():  # traitors with the same conduct choose their claims together
        coalition = {node for node in traitors if traitors[node] is conduct}
        tactics, claimed = apply_lies(conduct, coalition, seats, tactics, claimed, scenario.domain)
    if seed is not None:
        claimed = with_lots(claimed, seats, seed)

    return tuple(
        Table(
            nodes,
            bargain,
            session_tactics,
            deadline=scenario.deadline,
            informed=scenario.information == "complete",
            shows_utilities=scenario.information != "private",
            luck=luck,
            break_off=scenario.break_off,
            discounting=scenario.discounting,
            claimed=profiles,
            rules=scenario.procedure.rules,
        )
        for nodes, bargain, session_tactics, profiles in zip(seats, bargains, tactics, claimed, strict=True)
    )


class Luck:
    """The random numbers that all sessions share. Unlike a generator, this object can be copied."""

    def __init__(self, seed: Seed) -> None:
        self._seed = seed
        self._unused: list[float] = []

    @cached_property
    def _rng(self) -> np.random.Generator:
        return self._seed.stream(Purpose.COIN)

    def draw(self) -> float:
        """Return a uniform random number in [0, 1). Many numbers are drawn at once, because this is faster."""
        if not self._unused:
            self._unused = self._rng.random(50)[::-1].tolist()
        return self._unused.pop()

    def skip_draws(self, count: int) -> None:
        """Use up the same numbers as `count` calls of `draw`."""
        left = len(self._unused) - count
        if left >= 0:
            del self._unused[left:]
        else:
            self._unused = []
            self._rng.random(-left)
