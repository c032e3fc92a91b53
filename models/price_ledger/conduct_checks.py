"""The conducts that the traitors of `price-ledger` can follow, and the reasons for refusing all others."""

from ...agents.conducts import Conduct, Joined, conducts
from ...agents.conducts.replaying import Replaying
from ...agents.conducts.stubborn import Stubborn
from ...agents.mechanisms import Mechanism
from ...agents.party.parts import Agents
from ...core.errors import InputError
from ..dissemination.evidence import EVIDENCE
from ..dissemination.lies import can_server_follow_conduct, check_lie_parameters

__all__ = ["check_conduct"]


def check_conduct(conduct: Conduct, mechanism: Mechanism, pairs: int) -> None:
    """Raise InputError unless traitors can follow a conduct among the servers of a mechanism."""
    for single in conduct.singles:
        if isinstance(single, Agents):
            _check_traitor_class(single, conduct, mechanism)
        if isinstance(single, Stubborn):
            single.require_number_or_none()  # it refuses the choices of a society
        check_lie_parameters(single)
        if single.needs_briefing:
            single.check(opinions=True)  # it explains why it cannot quote here
        if not can_server_follow_conduct(type(single)):
            raise InputError(
                f"conduct={single} does not say which price a server claims",
                f"use one of "
                f"{', '.join(name for name in conducts if can_server_follow_conduct(conducts[name]))}",
            )

    kinds = {type(single) for single in conduct.singles}
    if isinstance(conduct, Joined) and kinds.issuperset(EVIDENCE):
        raise InputError(f"conduct={conduct}: a traitor cannot forge what it replays", "use one of the two")
    if pairs == 1 and any(isinstance(single, Replaying) for single in conduct.singles):
        raise _build_error_of_single_deal(mechanism)


def _build_error_of_single_deal(mechanism: Mechanism) -> InputError:
    """Return the refusal of `replaying` in a run with one deal."""
    need = "conduct=replaying needs the proof of another deal"
    if isinstance(mechanism, Agents):
        sentence = f"{need}, but a class of servers handles only one"
        return InputError(sentence, "use conduct=forging", setting="pairs", changes=[("conduct", "forging")])
    return InputError(need, "use pairs=2 or more", setting="pairs", changes=[("pairs", 2)])


def _check_traitor_class(traitors: Agents, conduct: Conduct, mechanism: Mechanism) -> None:
    """Raise InputError unless the model would call the `quote` or the `step` of the user's traitors."""
    for kind in traitors.classes:
        if kind.defines("step"):
            if not isinstance(mechanism, Agents) or isinstance(conduct, Joined):
                raise InputError(
                    f"conduct={conduct}: {kind.__name__}.step works only as the whole conduct, among servers "
                    "of your own class",
                    "move its code into quote(self, listener)",
                )
        elif not kind.defines("quote"):
            raise InputError(
                f"conduct={traitors} does not say which price a server claims",
                f"give {kind.__name__} a method quote(self, listener)",
            )
