"""Hooks: the methods that a user's conduct, tactic or trader overrides, and that a model may never call.

A scenario declares the hooks that its model calls. A hook also counts as called if another method of the user names it.
"""

from collections.abc import Collection

from ...agents.bargaining.tactics import Tactic
from ...agents.conducts import Conduct, Joined
from ...agents.market.traders import Trader, Unlearning
from ...agents.party.base import Party
from ...agents.party.dealing import HOOKS, unnamed_methods
from ...agents.traitor import Traitor
from ...core.cautions import Caution, CautionKind
from ...core.parameters import is_of_accord

__all__ = ["Calls", "conduct_calls", "ignored_hooks", "list_agent_calls", "list_hook_calls"]

Calls = list[tuple[type, str]]
"""Pairs of a user's class and a hook that a model calls."""
_DEFAULTS = {"quote_by": "quote", "claim_by": "claim", "honours_by": "honours", "keeps": "honours"}
"""The hook of a conduct that another one calls by default."""


def list_hook_calls(part: object, *hooks: str) -> Calls:
    """Return the calls of these hooks of a part; none if the part is of accord, or a class of agents."""
    if hasattr(part, "agent_class"):
        return []
    return [] if is_of_accord(type(part)) else [(type(part), hook) for hook in hooks]


def list_agent_calls(classes: Collection[type], *hooks: str) -> Calls:
    """Return the same for classes of agents. All models with deals also call `remember_deal` and `honours`."""
    honours = [(kind, "honours") for kind in classes if issubclass(kind, Traitor)]
    return [(kind, hook) for kind in classes for hook in (*hooks, "remember_deal")] + honours


def conduct_calls(conduct: Conduct, *hooks: str) -> Calls:
    """Return the same for each single conduct. Joined conducts pass on only some hooks."""
    unused = {"under": not conduct.needs_briefing, "tempted": not conduct.adaptive}
    used = [hook for hook in hooks if not unused.get(hook)]
    used += [_DEFAULTS[hook] for hook in used if hook in _DEFAULTS]
    if isinstance(conduct, Joined):
        used = [hook for hook in used if Joined.defines(hook)]
    return [call for single in conduct.singles for call in list_hook_calls(single, *used)]


def ignored_hooks(called: Collection[tuple[type, str]]) -> list[Caution]:
    """Return a caution for each class with hooks that are not among these calls, and for each with reporters."""
    cautions = []
    for kind in dict.fromkeys(kind for kind, _ in called):
        used, name = sorted({hook for owner, hook in called if owner is kind}), kind.__name__
        if ignored := [f"{name}.{hook}" for hook in _unnamed_hooks(kind) if hook not in used]:
            others = ", ".join(hook for hook in used if not hook.startswith("check"))
            is_deaf = ignored == [f"{name}.hear"] and "mind" in used
            fix = "set learns = True" if is_deaf else "move the code to one of those"
            cautions.append(
                Caution(
                    f"{', '.join(ignored)} {'have' if ignored[1:] else 'has'} no effect",
                    CautionKind.IDLE_SETTING,
                    reason=f"the model calls other methods with these settings ({others})",
                    fix=f"{fix}, or remove it for this model",
                    plain="the model never calls some methods of a custom class with these settings, so they have no "
                    "effect",
                )
            )
        has_reporters = hasattr(kind, "reporters") or "reporters" in getattr(kind, "model_fields", ())
        if has_reporters and not issubclass(kind, Party):
            cautions.append(
                Caution(
                    f"{name}.reporters is not recorded",
                    CautionKind.IDLE_SETTING,
                    reason="only acting agents have reporters",
                    fix="remove or rename it",
                    plain="the quantities that a custom class reports were not recorded",
                )
            )
    return cautions


def _unnamed_hooks(kind: type) -> list[str]:
    """Return the hooks that the user has written, and that no other method of the user names."""
    is_agent = issubclass(kind, Party)  # it can have the hooks of any other kind of part by mistake
    bases = [vars(base) for base in (Conduct, Tactic, Trader, Unlearning) if is_agent or base in kind.__mro__]
    known = {name for base in bases for name in base} | ({*HOOKS, "step"} if is_agent else set())
    return sorted(name for name in unnamed_methods(kind) & known if not name.startswith(("_", "model_")))
