"""What a lie gains and what it costs honest traders, by reputation system."""

from pandas import DataFrame

from ..statistics.summary import factors
from ..subjects.reputation import kept_gains, with_profits
from . import measure
from .reputation import reputation

__all__ = ["deterrence"]


@measure(features=("deals",), theory=("market",), needs=(*reputation.needs, "traitor_gain", "traitor_due"))
def deterrence(runs: DataFrame) -> DataFrame:
    """Gain of each traitor by its lie, and share of their equilibrium gains that honest traders keep, by rule.

    `profit` compares the traitors with the control runs, in which all of them are honest at once, or else with the
    equilibrium. `gain` is the share that honest traders keep, and `peace` is this share without the lies. If the
    control runs have other traitors or keep the lies, the runs with `traitors=0` take their place.
    """
    runs = with_profits(runs)
    return kept_gains(runs, factors(runs, "rule", "traitors", named=("reputation", "escrow")))
