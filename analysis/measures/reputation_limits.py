"""Where a reputation system fails: the gains that honest traders keep in several markets."""

from pandas import DataFrame

from ..statistics.summary_tables import name_row
from ..subjects.reputation import settings_of, table_of, worst
from . import measure
from .reputation import reputation

__all__ = ["reputation_limits"]


def _select_attacks_in_variants(table: DataFrame) -> DataFrame:
    """Return the most harmful attacks in the variants, which are all markets except the first one.

    The column `market` then says how a variant differs from the first market. Without variants, return the attacks in
    the first market.
    """
    attacks = worst(table)  # the most harmful one for each market, rule and number of traitors
    by = settings_of(table)  # `market`, followed by the other settings that vary
    columns = ["market", "rule", "traitors", "gain", "gain_low", "gain_high", "banned_honest"]
    market_numbers = attacks.groupby(by, sort=False, dropna=False, observed=True).ngroup()
    variants = attacks[market_numbers > 0]
    if variants.empty:
        return attacks[columns].reset_index(drop=True)

    # A market is a text such as "5 buyers, 5 sellers, 10 periods". Its new name has the parts that the first market
    # lacks, followed by the other settings that vary.
    first_market = attacks["market"].iloc[0].split(", ")
    other_settings = by[1:]
    omitted = [name for name in table.columns if name not in other_settings]
    variant_names = []
    for row in variants.to_dict("records"):
        differences = [setting for setting in row["market"].split(", ") if setting not in first_market]
        variant_names.append(name_row(table, row, start=", ".join(differences), omit=omitted))
    return variants.assign(market=variant_names)[columns].reset_index(drop=True)


@measure(features=("deals",), theory=("market",), needs=reputation.needs, digest=_select_attacks_in_variants)
def reputation_limits(runs: DataFrame) -> DataFrame:
    """Gains that honest traders keep under each reputation system, in markets that differ from the first one.

    `gain` is a share of the gain of the same traders in control runs without lies, or else of their gain in the
    equilibrium. Each row shows the most harmful attack, so each gain is an upper bound.

    Returns
    -------
    DataFrame
        The table of the measure `reputation`. In the report, `market` names what differs from the first market.
    """
    return table_of(runs)
