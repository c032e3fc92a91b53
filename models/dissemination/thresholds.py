"""The parameter that decides where a built-in mechanism breaks, which readers need even if it has its default."""

from ...agents.mechanisms.quorum import Quorum
from ...agents.mechanisms.signed_median import SignedMedian
from ...agents.mechanisms.trimmed_averaging import TrimmedAveraging
from ...core.parameters import Parameters, get_public_name, is_of_accord, spelled

__all__ = ["format_mechanism", "format_mechanism_threshold"]


def format_mechanism(mechanism: Parameters) -> str:
    """Return a mechanism with its decisive parameter. That of a user's class is unknown, so it has all parameters."""
    own_classes = [type(part) for part in mechanism.joined if not is_of_accord(type(part))]
    shown = {get_public_name(kind): kind.model_fields.keys() - {"only"} for kind in own_classes}
    return format_mechanism_threshold(mechanism) or spelled(mechanism, shown)


def format_mechanism_threshold(mechanism: object) -> str:
    """Return a text such as "quorum(size=2)"; empty if the mechanism has no such parameter."""
    if type(mechanism) is Quorum:
        return f"quorum(size={mechanism.size})"
    if type(mechanism) is TrimmedAveraging:
        return f"trimmed-averaging(f={mechanism.f})"
    if type(mechanism) is SignedMedian and mechanism.size is None:
        return f"signed-median(trim={mechanism.trim})"
    return ""
