"""Guest session: the private session of NegMAS in which a guest plays. Only this file needs NegMAS at its import."""

import os
import random
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from itertools import product
from typing import Any

import negmas
import numpy as np
from negmas.sao import ResponseType, SAOCallNegotiator, SAOMechanism, SAOResponse

from ...core.cautions import Caution, issue_caution
from ...core.errors import InputError
from .outcomes import Issue, Space
from .points import shown, value_points
from .profile import Profile
from .view import Act, Answer, SessionResult, View

__all__ = ["GuestSession"]


class _StandIn(SAOCallNegotiator):  # type: ignore[misc]
    """The guest's rival. It waits until it gets its next response."""

    response: Any = None

    def __call__(self, state: Any, dest: str | None = None) -> Any:
        response, self.response = self.response, None
        return response or SAOResponse(ResponseType.WAIT, None)


class _Mechanism(SAOMechanism):  # type: ignore[misc]
    """Alternating offers without a real clock. NegMAS would draw a further random number in each second."""

    @property
    def time(self) -> float:
        """The simulated seconds since the start."""
        return float(self.current_step + 1) / 1000


class _Additive(negmas.LinearAdditiveUtilityFunction):  # type: ignore[misc]
    """A weighted sum without rounding errors, which would break ties and move deals below the reservation value."""

    type = "linear_additive"
    exact: Mapping[Any, float] = {}
    rounding = 0.0

    def eval(self, offer: Any) -> float:
        """Return accord's utility, unless the guest has changed the weights or the values."""
        try:
            summed: float = super().eval(offer)
        except KeyError:
            return -np.inf  # as in a table
        exact = self.exact.get(tuple(offer or ()), summed)
        return exact if abs(summed - exact) <= self.rounding else summed


def _issue(issue: Issue) -> Any:
    """Return the issue with a list of its values. Some guests take the two ends of a range for all values."""
    values = [shown(issue, level) for level in range(issue.size or 0)]
    if issue.is_ordered and set(map(type, values)) == {int, float}:
        values = list(map(float, values))  # the values of an ordered issue of NegMAS have one type
    is_ordered = issue.is_ordered and len(set(map(type, values))) == 1
    return (negmas.make_issue if is_ordered else negmas.CategoricalIssue)(values, issue.name)


def _utility(space: Space, outcomes: Any, utilities: Any, reservation: float) -> Any:
    """Return a weighted sum if the utilities are sums over the issues, and otherwise a table."""
    values = [issue.values for issue in outcomes.issues]
    exact = dict(zip(product(*values), utilities.tolist(), strict=True))
    settings = {"outcome_space": outcomes, "reserved_value": float(reservation)}
    if (parts := value_points(space, profile := Profile(utilities))) is None:
        return negmas.MappingUtilityFunction(exact, **settings)
    # NegMAS loses a constant term when it scales a function, so each issue goes from the worst utility to the best
    scaled = (np.interp(part, (part.min(), part.max()), profile.ranked[[-1, 0]]).tolist() for part in parts)
    tables = [dict(zip(keys, points, strict=True)) for keys, points in zip(values, scaled, strict=True)]
    spans = np.array([np.ptp(part) if np.ptp(profile.ranked) > profile.rounding else 1 for part in parts])
    utility = _Additive(tables, (spans / spans.sum()).tolist(), **settings)
    utility.exact, utility.rounding = exact, 1000 * profile.rounding
    return utility


class GuestSession:
    """The session of a guest of the class `kind`, whose party has the given view at its first move."""

    def __init__(self, kind: Any, view: View) -> None:
        assert view.deadline is not None
        self._name, self._space, self._luck = kind.__name__, view.space, view.luck
        self._opening, self._seat = (kind, view._replace(mine=(), heard=(), transcript=None)), view.seat
        self._moves: list[tuple[tuple[float, float, int | None], Act]] = []
        # The guest moves once in each step. If its rival makes the last offer, the answer needs a step of its own.
        self._steps = (view.deadline - view.seat) // 2 + 1
        with _seed_global_generators(1 - view.luck):
            space = negmas.make_os(list(map(_issue, view.space.issues)))
            self._own = _utility(
                view.space, space, view.profile.utilities, view.profile.reservation + view.outside
            )
            # the league of 2024 shows the reservation value 0 in place of the true one
            rivals = [
                _utility(view.space, space, rival.utilities, rival.reservation) for rival in view.rivals
            ]
            rivals = rivals or [_utility(view.space, space, known, 0.0) for known in view.rival_utilities]
            self._guest = kind(private_info={"opponent_ufun": rivals[0]}) if rivals else kind()
            self._rival, self._mechanism = _StandIn(), _Mechanism(outcome_space=space, n_steps=self._steps)
            for party, ufun in ((self._guest, self._own), (self._rival, None))[:: -1 if view.seat else 1]:
                if not self._mechanism.add(party, ufun=ufun):
                    raise RuntimeError(f"the NegMAS agent {self._name} refused to join the session")
        drawing = (negmas.MiCRONegotiator, negmas.FastMiCRONegotiator, negmas.TopFractionNegotiator)
        texts = [value for issue in space.issues for value in issue.values if isinstance(value, str)]
        if texts and issubclass(kind, drawing) and not os.getenv("PYTHONHASHSEED", "").isdigit():
            issue_caution(
                Caution(
                    f"the NegMAS agent {self._name} draws from a set of strings, such as {texts[0]!r}",
                    consequence="other processes cannot repeat its runs",
                    fix="set PYTHONHASHSEED=0",
                    plain="a NegMAS agent's random choices cannot be reproduced from the seed",
                )
            )

    def respond(self, view: View, offer: int | None) -> Act:
        """Return the guest's move. After the last step of NegMAS, the guest is not asked, and rejects the offer."""
        if len(self._moves) == self._steps:
            return view.mine[-1]
        return self._move(view.luck, float(view.profile.reservation + view.outside), offer)

    def _move(self, luck: float, reservation: float, offer: int | None) -> Act:
        self._luck, self._own.reserved_value = luck, reservation
        with _seed_global_generators(luck):
            if offer is not None:
                self._rival.response = SAOResponse(ResponseType.REJECT_OFFER, self._values(offer))
                if not self._seat:
                    self._step()  # this only ends the step in which the stand-in waits
            act = self._act(self._step())
        self._moves.append(((luck, reservation, offer), act))
        return act

    def _act(self, state: Any) -> Act:
        if state.agreement is not None:
            return Answer.ACCEPT
        if state.broken:
            return Answer.LEAVE
        if state.timedout or state.current_proposer != self._guest.id or state.current_offer is None:
            raise RuntimeError(f"the NegMAS agent {self._name} timed out, or made no move")
        return self._space.index(state.current_offer)

    def _values(self, outcome: int) -> tuple[Any, ...]:
        return tuple(map(shown, self._space.issues, self._space.levels(outcome), strict=True))

    def end(self, result: SessionResult) -> None:
        """Close the session with the true result, unless the guest has closed it."""
        state = self._mechanism.state
        if state.running:
            state.agreement = None if result.outcome is None else self._values(result.outcome)
            state.running, state.waiting, state.timedout = False, False, result.ending == "deadline"
            state.broken = state.agreement is None and not state.timedout
            with _seed_global_generators(1 - self._luck):
                self._mechanism.on_negotiation_end()
            self._checked(state)

    def __getstate__(self) -> Any:
        """Return what the guest has seen and done. Python cannot copy all negotiators, so a copy plays again."""
        return self._opening, self._moves

    def __setstate__(self, state: Any) -> None:
        opening, moves = state
        GuestSession.__init__(self, *opening)
        if any(self._move(*seen) != act for seen, act in moves):
            raise InputError(
                f"the NegMAS agent {self._name} does not repeat its moves, so its session cannot be copied",
                "copy the model before its first step",
            )

    def _step(self) -> Any:
        return self._checked(self._mechanism.step())

    def _checked(self, state: Any) -> Any:
        if state.has_error:  # NegMAS only records the errors of callbacks
            raise RuntimeError(f"the NegMAS agent {self._name} failed: {state.error_details}")
        return state


@contextmanager
def _seed_global_generators(luck: float) -> Iterator[None]:
    """Inside the block, let the global random numbers depend only on `luck`. Afterwards, the earlier ones continue."""
    plain, of_numpy = random.getstate(), np.random.get_state()  # noqa: NPY002
    random.seed(luck)
    np.random.seed(random.getrandbits(32))  # noqa: NPY002
    try:
        yield
    finally:
        random.setstate(plain)
        np.random.set_state(of_numpy)  # noqa: NPY002
