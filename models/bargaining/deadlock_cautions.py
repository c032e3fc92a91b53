"""The cautions about defaults that prevent possible deals: the deadline, and tactics that do not suit the procedure."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ...core.cautions import Caution, CautionKind
from ..deals.deal import Ending
from ..deals.default_conduct import HARMED_RESULTS
from ..scenario import Scenario
from .split_cautions import SPLIT_RESULTS

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["list_deadlock_cautions"]

_NEEDED_COLUMNS = {"ended", "zone", "deals", "tables", "outcome_count", "traitor_nodes"}
_RESULTS = (*HARMED_RESULTS, *SPLIT_RESULTS, "deals", "welfare")

# These tactics ignore the clock, so more rounds mean more concessions. `tit-for-tat` only follows the others.
_STEPWISE_TACTICS = {"micro", "zeuthen"}
# These tactics begin with their best outcome. An empty name stands for the default.
_HAGGLING_TACTICS = {"", "time-dependent", "micro", "tit-for-tat"}
# With these conducts, a traitor's offers still come from its tactic.
_HAGGLING_CONDUCTS = {"", "honest", "misreport", "bluff", "breach"}

_SEALED_FIX = 'tactic="chatterjee-samuelson" and rivals="chatterjee-samuelson"'
_SEALED_OPENINGS = Caution(
    "sealed offers led to no deal, because a tactic that haggles, like the default, begins with its best outcome and "
    f"gets no second round; use {_SEALED_FIX}",
    CautionKind.DECISIVE_SETTING,
    subject="tactic",
    results=_RESULTS,
    caption=f"tactics that haggle make no deal with sealed offers; use {_SEALED_FIX}",
)


def list_deadlock_cautions(runs: "pd.DataFrame", scenario_class: type[Scenario]) -> list[Caution]:
    """Return a caution for each default that costs some setting many of its possible deals."""
    if not _NEEDED_COLUMNS.issubset(runs.columns):
        return []

    factors = [name for name in runs.columns if name.partition(".")[0] in scenario_class.model_fields]
    chosen = {name.partition(".")[0] for name in factors}
    cautions = []
    if "deadline" not in chosen and "tactic" in chosen:
        late = _find_deadlocked_settings(runs, factors, Ending.DEADLINE)
        sizes = [int(setting["outcome_count"].max()) for setting in late if _concede_stepwise(setting)]
        if sizes:
            default_limit = scenario_class.model_fields["max_steps"].default
            step_limit = runs["max_steps"].min() if "max_steps" in runs.columns else default_limit
            cautions.append(_describe_early_deadline(max(sizes), step_limit))

    if "procedure" in chosen and not chosen & {"tactic", "rivals", "tactics"}:
        stuck = _find_deadlocked_settings(runs, factors, Ending.STUCK)
        if any(_read_entry_name(setting, "procedure") == "monotonic-concession" for setting in stuck):
            cautions.append(_describe_stuck_tactics())

    if "procedure" in chosen and "tactics" not in chosen:
        stuck = _find_deadlocked_settings(runs, factors, Ending.STUCK, counts_traitors=True)
        if any(map(_has_sealed_opening_offers, stuck)):
            cautions.append(_SEALED_OPENINGS)
    return cautions


def _find_deadlocked_settings(
    runs: "pd.DataFrame", factors: list[str], ending: Ending, *, counts_traitors: bool = False
) -> Iterator["pd.DataFrame"]:
    """Yield the runs of each setting in which many sessions had this ending, although a deal was possible."""
    has_ending = runs["ended"].astype(str).str.contains(ending.value)
    is_counted = runs["traitor_nodes"].astype("string").fillna("").eq("") | counts_traitors
    missed = (runs["zone"] - runs["deals"] / runs["tables"]).where(has_ending & is_counted, 0.0)
    if not missed.any():
        return

    by_setting = missed.groupby([runs[name].astype(str) for name in factors], dropna=False)
    # the second term keeps one unlucky run among five or more from causing a caution
    is_deadlocked = by_setting.transform("mean") > 0.1 + 0.5 / by_setting.transform("size")
    for _, setting in runs[is_deadlocked].groupby(by_setting.ngroup()[is_deadlocked].to_numpy()):
        yield setting


def _read_entry_name(setting: "pd.DataFrame", column: str) -> str:
    """Return the name of the catalogue entry in a column; empty if the column is missing."""
    return str(setting[column].iloc[0]).partition("(")[0] if column in setting.columns else ""


def _concede_stepwise(setting: "pd.DataFrame") -> bool:
    """Return whether the parties of a setting would go on conceding if they had more rounds."""
    names = {_read_entry_name(setting, "tactic"), _read_entry_name(setting, "rivals")}
    has_offers = _read_entry_name(setting, "procedure") != "single-text"
    return has_offers and bool(names & _STEPWISE_TACTICS) and names <= {*_STEPWISE_TACTICS, "tit-for-tat"}


def _has_sealed_opening_offers(setting: "pd.DataFrame") -> bool:
    """Return whether sealed offers led to no deal at all, and some party submitted its best outcome."""
    if _read_entry_name(setting, "procedure") != "sealed-offers" or setting["deals"].any():
        return False
    if _read_entry_name(setting, "tactic") == "attribute":  # it also replaces `rivals`
        return False
    has_traitors = setting["traitor_nodes"].astype("string").fillna("").ne("").any()
    if has_traitors and _read_entry_name(setting, "conduct") not in _HAGGLING_CONDUCTS:
        return False
    for seat in ("tactic", "rivals"):
        concedes_at_once = f"{seat}.k" in setting.columns or "k=" in str(setting.iloc[0].get(seat))
        if _read_entry_name(setting, seat) in _HAGGLING_TACTICS and not concedes_at_once:
            return True
    return False


def _describe_early_deadline(outcome_count: int, step_limit: int) -> Caution:
    rounds = 2 * outcome_count
    fix = f"deadline={rounds}"
    if rounds > step_limit:
        fix += f" and max_steps={rounds}"
    return Caution(
        "the default deadline stopped parties that concede step by step, although a deal was possible; to give each "
        f"party time to offer every outcome, use {fix}",
        CautionKind.DECISIVE_SETTING,
        subject="deadline",
        results=_RESULTS,
        caption=f"the default deadline prevented deals; use {fix}",
    )


def _describe_stuck_tactics() -> Caution:
    fix = 'tactic="zeuthen", rivals="zeuthen" and information="complete"'
    return Caution(
        "possible deals failed, because the default tactic concedes late, and monotonic concession ends after one "
        f"round without a concession; use {fix}",
        CautionKind.DECISIVE_SETTING,
        subject="tactic",
        results=_RESULTS,
        caption=f"the default tactic gets stuck; use {fix}",
    )
