"""The caution about a default bluff that is too small to change any deal.

A bluffer refuses the deals below its claim. Some procedures and tactics, such as `single-text` and `fair`, can always
lead to better deals. The runs then equal those without traitors, which looks like immunity to lies.
"""

lazy import pandas as pd

from ...core.cautions import Caution, CautionKind
from ...core.frame_types import BoolSeries
from ..scenario import Scenario

__all__ = ["list_mild_bluff_cautions"]

_CHANGES = ["traitor_change", "honest_change"]
_MIN_DEALS = 10  # a bluff that matters in half of the runs is then missed once in 1,000 settings


def list_mild_bluff_cautions(runs: pd.DataFrame, scenario_class: type[Scenario]) -> list[Caution]:
    """Return a caution if the user chose no conduct, and the traitors changed no gain in some setting."""
    factors = [name for name in runs.columns if name.partition(".")[0] in scenario_class.model_fields]
    is_conduct_chosen = any(name.partition(".")[0] == "conduct" for name in factors)
    default = scenario_class.model_fields["conduct"].get_default(call_default_factory=True)
    if is_conduct_chosen or str(default) != "bluff":  # a subclass can have another default
        return []
    if not factors or not {*_CHANGES, "deals"}.issubset(runs.columns):
        return []

    # These runs have a baseline, traitors and honest parties. Without honest parties, the bluffs can cancel out.
    compared = runs.dropna(subset=_CHANGES)
    settings = [compared[name].astype(str) for name in factors]
    has_changed = compared[_CHANGES].ne(0).any(axis=1).groupby(settings, dropna=False).any()
    deals = compared["deals"].gt(0).groupby(settings, dropna=False).sum()
    is_idle = ~has_changed & (deals >= _MIN_DEALS)
    count = int(is_idle.sum())
    if not count:
        return []

    where = "1 setting" if count == 1 else f"{count:,} settings"
    caution = Caution(
        f"the default bluff changed no gain in {where}",
        CautionKind.MILD_CONDUCT,
        subject="conduct",
        reason="all deals met the traitors' claims",
        fix='for a larger lie, use conduct="bluff(share=0.8)"',
        caption="the default bluff may be too small",
        plain=f"the runs do not show immunity to lies, because the bluff was too small to change a deal in {where}",
        levels=_find_idle_levels(is_idle),
    )
    return [caution]


def _find_idle_levels(is_idle: BoolSeries) -> dict[str, list[str]]:
    """Return the levels whose combinations are exactly the marked settings of the index; empty if there are none."""
    settings = is_idle.index.to_frame(index=False)
    idle = settings[is_idle.to_numpy()]
    narrowed = [factor for factor in settings.columns if idle[factor].nunique() < settings[factor].nunique()]
    levels = {factor: idle[factor].unique().tolist() for factor in narrowed}
    has_levels = settings[narrowed].isin(levels).all(axis=1)
    return levels if has_levels.sum() == len(idle) else {}
