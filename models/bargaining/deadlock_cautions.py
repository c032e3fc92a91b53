"""The cautions about what prevents possible deals: the default deadline, and tactics that haggle in sealed offers."""

from collections.abc import Iterator
from math import inf

lazy import pandas as pd

from ...core.cautions import Caution
from ..deals.deal import Ending
from ..scenario import Scenario
from .default_tactics import USUAL_TACTIC
from .split_cautions import SPLIT_RESULTS

__all__ = ["list_deadlock_cautions"]

_NEEDED_COLUMNS = {"ended", "zone", "deals", "tables", "outcome_count", "traitor_nodes"}
_RESULTS = ("efficiency", "deal_share", "total_gain", "honest_gain", *SPLIT_RESULTS, "deals", "welfare")

# These tactics ignore the clock, so more rounds mean more concessions. `tit-for-tat` only follows the others.
_STEPWISE_TACTICS = {"micro", "zeuthen"}
# These tactics open with a demand from which they expect to concede.
_HAGGLING_TACTICS = {"time-dependent", "tit-for-tat", "annealing", *_STEPWISE_TACTICS}
# With these conducts, a traitor's offers still come from its tactic.
_CONDUCTS_WITHOUT_OFFERS = {"", "honest", "misreport", "bluff", "ring", "breach"}


def list_deadlock_cautions(runs: pd.DataFrame, scenario_class: type[Scenario]) -> list[Caution]:
    """Return a caution for each cause that costs some setting many of its possible deals."""
    if not _NEEDED_COLUMNS.issubset(runs.columns):
        return []

    factors = [name for name in runs.columns if name.partition(".")[0] in scenario_class.model_fields]
    chosen = {name.partition(".")[0] for name in factors}
    cautions = []
    if "deadline" not in chosen and "tactic" in chosen:
        late = _find_late_settings(runs, factors)
        sizes = [int(setting["outcome_count"].max()) for setting in late if _concede_stepwise(setting)]
        if sizes:
            step_limit = runs["max_steps"].min() if "max_steps" in runs.columns else inf
            cautions.append(_describe_early_deadline(max(sizes), step_limit))

    if "procedure" in chosen and any(map(_has_sealed_hagglers, _find_sealed_deadlocks(runs, factors))):
        has_other_procedures = not runs["procedure"].astype(str).str.startswith("sealed-offers").all()
        cautions.append(_describe_sealed_hagglers(has_other_procedures=has_other_procedures))
    return cautions


def _find_late_settings(runs: pd.DataFrame, factors: list[str]) -> Iterator[pd.DataFrame]:
    """Yield the runs of each setting in which many sessions reached the deadline, although a deal was possible."""
    is_late = runs["ended"].astype(str).str.contains(Ending.DEADLINE.value)
    missed = (runs["zone"] - runs["deals"] / runs["tables"]).where(is_late & ~_has_traitors(runs), 0.0)
    if not missed.any():
        return

    by_setting = missed.groupby([runs[name].astype(str) for name in factors], dropna=False)
    # the second term keeps one unlucky run among five or more from causing a caution
    is_deadlocked = by_setting.transform("mean") > 0.1 + 0.5 / by_setting.transform("size")
    for _, setting in runs[is_deadlocked].groupby(by_setting.ngroup()[is_deadlocked].to_numpy()):
        yield setting


def _find_sealed_deadlocks(runs: pd.DataFrame, factors: list[str]) -> Iterator[pd.DataFrame]:
    """Yield the runs of each setting in which sealed offers never met, although a deal was possible."""
    sealed = runs[runs["procedure"].astype(str).str.startswith("sealed-offers")]
    is_stuck = sealed["ended"].astype(str).str.contains(Ending.STUCK.value)
    has_missed_deal = is_stuck & sealed["zone"].fillna(0).gt(0)
    if not has_missed_deal.any():
        return

    numbers = sealed.groupby([sealed[name].astype(str) for name in factors], dropna=False).ngroup()
    has_deal = sealed["deals"].fillna(0).gt(0)
    is_deadlocked = numbers.isin(numbers[has_missed_deal]) & ~numbers.isin(numbers[has_deal])
    for _, setting in sealed[is_deadlocked].groupby(numbers[is_deadlocked]):
        yield setting


def _has_traitors(runs: pd.DataFrame) -> pd.Series:
    """Return whether each run has traitors."""
    return runs["traitor_nodes"].astype("string").fillna("").ne("")


def _read_entry_name(setting: pd.DataFrame, column: str) -> str:
    """Return the name of the catalogue entry in a column; empty if the column is missing."""
    return str(setting[column].iloc[0]).partition("(")[0] if column in setting.columns else ""


def _concede_stepwise(setting: pd.DataFrame) -> bool:
    """Return whether the parties of a setting would go on conceding if they had more rounds."""
    names = {_read_entry_name(setting, "tactic"), _read_entry_name(setting, "rivals")}
    has_offers = _read_entry_name(setting, "procedure") != "single-text"
    return has_offers and bool(names & _STEPWISE_TACTICS) and names <= {*_STEPWISE_TACTICS, "tit-for-tat"}


def _has_sealed_hagglers(setting: pd.DataFrame) -> bool:
    """Return whether some party of a setting is known to submit the opening demand of a tactic that haggles."""
    run = setting.iloc[0]
    if _read_entry_name(setting, "tactic") == "attribute" or str(run.get("tactics", "{}")) != "{}":
        return False  # single parties have tactics of their own

    haggles = [_is_haggling_seat(setting, seat) for seat in ("tactic", "rivals")]
    conducts = {label.partition("(")[0] for label in str(run.get("conduct", "")).split(" + ")}
    if conducts <= _CONDUCTS_WITHOUT_OFFERS or not _has_traitors(setting).any():
        return any(haggles)
    # the conduct replaces the traitors' offers, and the seats of the honest parties are unknown
    return all(haggles) and bool(setting["honest_gain"].notna().any())


def _is_haggling_seat(setting: pd.DataFrame, seat: str) -> bool:
    """Return whether `tactic` or `rivals` haggles. With the parameter `k`, the user has chosen the first offer."""
    has_factor_k = f"{seat}.k" in setting.columns and setting[f"{seat}.k"].any()
    has_k = has_factor_k or "k=" in str(setting.iloc[0].get(seat))
    has_parameters = any(name.startswith(f"{seat}.") for name in setting.columns)  # of the usual tactic
    name = _read_entry_name(setting, seat) or (USUAL_TACTIC if has_parameters else "")
    return name in _HAGGLING_TACTICS and not has_k


def _describe_early_deadline(outcome_count: int, step_limit: float) -> Caution:
    rounds = 2 * outcome_count
    fix = f"deadline={rounds}"
    if rounds > step_limit:
        fix += f" and max_steps={rounds}"
    return Caution.decisive(
        "deadline",
        "the default deadline stopped parties that concede step by step, although a deal was possible",
        fix=f"to give each party time to offer every outcome, use {fix}",
        results=_RESULTS,
        caption="the default deadline prevented deals",
        plain="the deadline stopped parties that concede step by step, although a deal was possible",
    )


def _describe_sealed_hagglers(*, has_other_procedures: bool) -> Caution:
    fix = 'tactic="chatterjee-samuelson" and rivals="chatterjee-samuelson"'
    if has_other_procedures:  # with these tactics, they would no longer haggle
        fix += " only for this procedure, in a separate sweep or with nested"
    return Caution.decisive(
        "tactic",
        "sealed offers led to no deal",
        reason="a tactic that haggles opens with its highest demand and gets no second round",
        fix=f"use {fix}",
        results=_RESULTS,
        caption="tactics that haggle make no deal with sealed offers",
        plain="sealed offers led to no deal, because a tactic made for haggling submits its highest demand",
    )
