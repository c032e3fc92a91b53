"""What has happened in a run of `averaging`: whether the parties agree, and on which value."""

from math import isfinite, isnan

from ....models.catalogue.averaging import Averaging
from ....models.verdict import Status
from ...labels import number
from .wording import RunSummary, state_counts, write_range

__all__ = ["summarise_averaging"]


def summarise_averaging(model: Averaging) -> RunSummary:
    """Return the common opinion or the range of the opinions, and their initial mean."""
    outcome, verdict = model.outcome(), model.verdict
    low, high = outcome["final_low"], outcome["final_high"]
    parties = f"the {model.network.n - len(model.traitors):,} honest parties"
    if verdict.termination is Status.VIOLATED or not isfinite(high - low):
        clause = f"the opinions of {parties} have diverged"
    elif isnan(outcome["value"]):
        clause = f"{parties} do not agree: their opinions range {write_range(low, high)}"
    else:
        about = "" if number(low, short=True) == number(high, short=True) else "about "
        clause = f"{parties} agree on {about}{number(outcome['value'], short=True)}"

    remark = f"At the start, the mean honest opinion was {number(outcome['initial_mean'], short=True)}"
    if verdict.validity is Status.VIOLATED:
        step = verdict["validity"].step
        remark += (
            f", and at step {step}, the first honest party left the range of the initial honest opinions"
        )
    return RunSummary(state_counts(model, clause), f"{remark}.")
