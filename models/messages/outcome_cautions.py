"""Cautions about sweeps whose successes do not show that a protocol tolerates traitors."""

from typing import TYPE_CHECKING

from ...agents.messages.protocols import Problem, protocols
from ...core.cautions import Caution, CautionKind
from ..scenario import Scenario

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["list_tolerance_cautions", "list_validity_cautions"]

_REQUIRED = ["agreement", "validity", "integrity", "termination"]
_REASONS_AND_FIXES: dict[Problem | None, tuple[str, str]] = {
    Problem.CONSENSUS: ("mixed inputs permit any decision", 'initial="bits(p=1)"'),
    Problem.BROADCAST: ("the sender was a traitor", 'placement="last"'),
    Problem.COMMIT: ("a fault permits an abort", 'initial="bits(p=0.5)"'),
}
_OF_OWN_PROTOCOL = ("any decision was permitted", 'initial="bits(p=1)" with placement="last"')


def list_validity_cautions(runs: "pd.DataFrame", scenario_class: type[Scenario]) -> list[Caution]:
    """Return a caution for each problem with successes that neither a proof nor a test of validity supports.

    A user who lists the inputs has asked for such runs.
    """
    if "initial" in runs.columns:
        runs = runs[~runs["initial"].astype(str).str.startswith("given")]
    if not {*_REQUIRED, "decided", "covered", "vacuous"} <= set(runs.columns):
        return []
    has_succeeded = runs[_REQUIRED].isin(["held"]).all(axis=1) & runs["decided"].gt(0)
    is_untested = runs["vacuous"].astype(str).str.contains(r"\bvalidity\b")
    unsupported = runs[has_succeeded & is_untested & runs["covered"].eq(False)]
    if "protocol" not in runs.columns:
        default = scenario_class.model_fields["protocol"].get_default(call_default_factory=True)
        unsupported = unsupported.assign(protocol=str(default))

    counts: dict[tuple[str, str], int] = {}
    for protocol, count in unsupported["protocol"].astype(str).value_counts().items():
        advice = _REASONS_AND_FIXES.get(_find_problem(str(protocol)), _OF_OWN_PROTOCOL)
        counts[advice] = counts.get(advice, 0) + count

    cautions = []
    for (reason, fix), count in counts.items():
        successes = "1 success" if count == 1 else f"{count:,} successes"
        finding = f"{successes} outside the proven bounds did not test validity"
        cautions.append(
            Caution(
                f"{finding}, because {reason}; to test it, use {fix}",
                CautionKind.UNTESTED_VALIDITY,
                results=("succeeded", "solved"),
                caption=f"{finding}; try {fix}",
            )
        )
    return cautions


def list_tolerance_cautions(runs: "pd.DataFrame", scenario_class: type[Scenario]) -> list[Caution]:
    """Return a caution if a sweep compares values of `f` without traitors.

    An `f` that follows from other factors, such as the size of the network, is not compared. A sweep of
    schedulers needs no traitors, because the scheduler is its adversary.
    """
    if "scheduler" in runs.columns and runs["scheduler"].nunique() > 1:
        return []
    if not {"f", "traitor_nodes"} <= set(runs.columns) or runs["traitor_nodes"].dropna().ne("").any():
        return []
    if "traitors" in runs.columns and runs["traitors"].any():  # an adaptive conduct may corrupt nobody
        return []

    factors = [name for name in runs.columns if name.partition(".")[0] in scenario_class.model_fields]
    settings = runs[factors].astype(str).drop_duplicates()
    if not settings.assign(f="").duplicated().any():
        return []
    caution = Caution(
        "f varies, but no run has traitors, because f only configures the protocol; to test what it tolerates, "
        "also vary traitors",
        CautionKind.NO_TRAITORS,
        subject="f",
        results=("succeeded", "solved", "served_share", "all_answered", "consistent", "one_deal"),
        caption="f varies, but no run has traitors",
    )
    return [caution]


def _find_problem(protocol: str) -> Problem | None:
    """Return the problem that a protocol solves; None for a user's class, which is not imported for this."""
    name = protocol.partition("(")[0]
    return protocols[name].problem if name in set(protocols) else None
