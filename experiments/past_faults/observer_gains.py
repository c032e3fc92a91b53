"""The trace of a fault in societies: the last reported gain of an agent without a node was replaced by 0."""

from pathlib import Path

from ...core.errors import InputError
from ..designs.plan import Plan
from ..folders.layout import Layout
from ..folders.shards import read_frame

__all__ = ["has_lost_observer_gains"]


def has_lost_observer_gains(folder: Path, layout: Layout, plan: Plan | None) -> bool:
    """Return whether the trajectory of such an agent falls to 0 at the last step, for the first time."""
    try:
        parties = read_frame(folder, "parties", layout, columns=["run", "step", "party", "label", "gain"])
        is_last = parties["step"] == parties.groupby("run")["step"].transform("max")
        earlier = parties.groupby(["run", "party"])["gain"].shift().fillna(0)
        falls = (parties["label"] == "") & (parties["gain"] == 0) & (earlier != 0)
    except (InputError, KeyError):  # a shard is damaged, or no run has finished
        return False
    return bool(falls[is_last].any() and not falls[~is_last].any())
