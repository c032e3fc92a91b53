"""The parameter that decides where a built-in mechanism breaks, which readers need even if it has its default."""

from ...agents.mechanisms.quorum import Quorum
from ...agents.mechanisms.signed_median import SignedMedian
from ...agents.mechanisms.trimmed_averaging import TrimmedAveraging

__all__ = ["format_mechanism_threshold"]


def format_mechanism_threshold(mechanism: object) -> str:
    """Return a text such as "quorum(size=2)"; empty if the mechanism has no such parameter."""
    if type(mechanism) is Quorum:
        return f"quorum(size={mechanism.size})"
    if type(mechanism) is TrimmedAveraging:
        return f"trimmed-averaging(f={mechanism.f})"
    if type(mechanism) is SignedMedian and mechanism.size is None:
        return f"signed-median(trim={mechanism.trim})"
    return ""
