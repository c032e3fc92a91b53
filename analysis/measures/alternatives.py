"""The value of alternatives: the gain of a seller by its number of buyers, and the effect of lies on it."""

from math import inf

from pandas import DataFrame

from ..runs.scenarios import described
from ..runs.setting_columns import add_traitor_share, get_field_name
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.digests import build_digest, drop_implied_settings
from ..statistics.summary import factors, summarise
from ..subjects.negotiation import with_seller
from . import measure

__all__ = ["alternatives"]


@measure(
    features=("deals",),
    theory=("bargaining",),
    needs=("run", "replicate", "rival_offers", "conduct", "traitors", "deals", "caught"),
    needs_parties=("run", "party", "side", "gain"),
    digest=lambda table: build_digest(drop_implied_settings(table, "placement"), "gain", across="buyers"),
)
def alternatives(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Mean gain of the only seller, by its number of buyers, the kind of rival offers and the conduct of the traitors.

    In the complete table, `change` is the seller's gain minus its gain in the same replicate without lies, and is
    missing without such runs. `deals` is the mean number of deals that no party broke, and `caught` is the mean number
    of traitors that were caught. With a capacity, `least_stable` and `most_stable` are the ends of the seller's stable
    gains if nobody lies.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `buyers`, `rival_offers`, `conduct`, `traitors` and the other
        settings that vary. `gain`, `change`, `deals` and `caught` are means with intervals. The measure uses
        negotiations in which exactly one party has the role `seller`.
    """
    # keep the runs with one seller, and add the columns `buyers` and `seller_gain`
    runs = with_seller(described(runs), parties, "measure alternatives")
    by = factors(runs, "buyers", "rival_offers", "conduct", "traitors", named=("network",))

    # Compare each run with the runs without lies that have the same replicate and differ only in the attack.
    attack_fields = add_traitor_share([*ATTACK_FACTORS, "traitors"])
    comparison_keys = [runs[name] for name in (*by, "replicate") if get_field_name(name) not in attack_fields]
    is_honest = (runs["traitors"] == 0) | (runs["conduct"] == "honest")
    gain_if_honest = runs["seller_gain"].where(is_honest)  # NaN in runs with lies, which the mean ignores
    gain_without_lies = gain_if_honest.groupby(comparison_keys, dropna=False).transform("mean")
    runs = runs.assign(change=runs["seller_gain"] - gain_without_lies)

    stable_ends = [name for name in ("least_stable", "most_stable") if name in runs.columns]
    # the name of each mean, and the column that it averages
    means = {"gain": "seller_gain", "change": "change", "deals": "deals", "caught": "caught"}
    means |= {name: name for name in stable_ends}
    return summarise(runs, by, means=means, ranges={"deals": (0, inf), "caught": (0, inf)})
