"""Whether a run is within the bounds of its protocol, such as at most f traitors, even if no proof is known.

accord knows no proof for a user's protocol, so its runs are never `covered`. A run is still within the bounds if the
missing proof is the reason in its column `uncovered`.
"""

lazy import pandas as pd

from .frame_types import BoolSeries

__all__ = ["AGENTS_WITHOUT_PROOF", "PROTOCOL_WITHOUT_PROOF", "is_within_bounds", "mark_runs_within_bounds"]

AGENTS_WITHOUT_PROOF = "a class of agents, for which accord knows no proof"
PROTOCOL_WITHOUT_PROOF = "not proven, because it does not define the method `proven`"
_MISSING_PROOFS = (AGENTS_WITHOUT_PROOF, PROTOCOL_WITHOUT_PROOF)


def is_within_bounds(uncovered: str) -> bool:
    """Return whether a run with this value of `uncovered` is within the bounds."""
    return not uncovered or uncovered.endswith(_MISSING_PROOFS)


def mark_runs_within_bounds(runs: pd.DataFrame) -> BoolSeries:
    """Mark the runs that a proof covers, or that lack nothing but a proof."""
    if "uncovered" not in runs.columns:
        return runs["covered"]
    return runs["covered"] | runs["uncovered"].astype(str).str.endswith(_MISSING_PROOFS, na=False)
