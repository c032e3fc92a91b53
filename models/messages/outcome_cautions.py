"""Cautions about sweeps whose successes do not show that a protocol tolerates traitors."""

from typing import TYPE_CHECKING

from ...agents.messages.protocols import Problem, protocols
from ...core.cautions import Caution, CautionKind
from ..scenario import Scenario

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["list_tolerance_cautions", "list_validity_cautions"]

_REQUIRED = ["agreement", "validity", "integrity", "termination"]
_ALL_ONES = 'initial="bits(p=1)"'
_DRAWN_PLACEMENTS = r"(?:random|worst|highest-degree)(?:\(.*)?"
_CONDUCTS_WITH_OWN_NODES = r"\{|\b(?:named|attribute|adaptive)\b"


def list_validity_cautions(runs: "pd.DataFrame", scenario_class: type[Scenario]) -> list[Caution]:
    """Return a caution for each problem with successes that neither a proof nor a test of validity supports.

    A user who lists the inputs, or who makes the sender a traitor, has asked for such runs.
    """
    if not {*_REQUIRED, "decided", "covered", "vacuous", "value", "traitor_nodes"} <= set(runs.columns):
        return []
    has_succeeded = runs[_REQUIRED].isin(["held"]).all(axis=1) & runs["decided"].gt(0)
    is_unproven = (has_succeeded & runs["covered"].eq(False)).astype(bool)
    if not is_unproven.any():
        return []

    cases = _tabulate_cases(runs, scenario_class, is_unproven)
    problems = cases["problem"]
    return [
        *_list_consensus_cautions(cases[problems == Problem.CONSENSUS]),
        *_list_broadcast_cautions(cases[problems == Problem.BROADCAST]),
        *_list_commit_cautions(
            cases[problems == Problem.COMMIT], is_alone=problems.nunique(dropna=False) == 1
        ),
        *_list_own_protocol_cautions(cases[problems.isna()]),
    ]


def _tabulate_cases(
    runs: "pd.DataFrame", scenario_class: type[Scenario], is_unproven: "pd.Series[bool]"
) -> "pd.DataFrame":
    """Return the settings of the runs as strings, with each protocol's `problem` and three columns of marks.

    Of the unproven successes, `vacuous` marks those in which any decision was valid, and `fallback` those in which the
    valid decision was the protocol's fallback. `drawn` marks the runs in which chance or its degree can make
    the sender a traitor.
    """
    cases = runs.filter(["initial.p"]).copy()
    for name in ("protocol", "initial", "placement", "conduct"):
        default = scenario_class.model_fields[name].get_default(call_default_factory=True)
        cases[name] = runs[name].astype(str) if name in runs.columns else str(default)

    # a user's class is not imported for this, so its problem and its fallback are missing
    names = cases["protocol"].str.partition("(")[0]
    built_in = {name: protocols[name] for name in set(names) & set(protocols)}
    cases["problem"] = names.map({name: protocol.problem for name, protocol in built_in.items()})
    fallbacks = names.map({name: protocol.fallback for name, protocol in built_in.items()})
    fallbacks = fallbacks.mask(names == "phase-king", 0)  # it declares none, but counts a missing vote as 0

    is_vacuous = runs["vacuous"].astype(str).str.contains(r"\bvalidity\b")
    cases["vacuous"] = is_unproven & is_vacuous
    cases["fallback"] = is_unproven & ~is_vacuous & runs["value"].astype(float).eq(fallbacks.astype(float))
    cases["drawn"] = (
        runs["traitor_nodes"].astype(str).ne("")
        & cases["placement"].str.fullmatch(_DRAWN_PLACEMENTS)
        & ~cases["placement"].str.contains("spare-witnesses")
        & ~cases["conduct"].str.contains(_CONDUCTS_WITH_OWN_NODES)
    )
    return cases[~cases["initial"].str.startswith("given")]


def _list_consensus_cautions(cases: "pd.DataFrame") -> list[Caution]:
    reasons = []
    if cases["vacuous"].any():
        reasons.append("mixed inputs permit any decision")
    if cases["fallback"].any():
        reasons.append("all inputs were the fallback, which parties decide even if nothing arrives")
    return _describe_untested_successes(
        "in consensus", cases["vacuous"] | cases["fallback"], " or ".join(reasons), _ALL_ONES
    )


def _list_broadcast_cautions(cases: "pd.DataFrame") -> list[Caution]:
    has_faulty_sender = cases["vacuous"] & cases["drawn"]
    reasons = []
    if has_faulty_sender.any():
        reasons.append("the sender was a traitor")
    if cases["fallback"].any():
        reasons.append("the sender's input was the fallback, which parties decide even if nothing arrives")
    fix = " and ".join([_ALL_ONES, *_list_sender_fixes(cases)])
    return _describe_untested_successes(
        "of a broadcast", has_faulty_sender | cases["fallback"], " or ".join(reasons), fix
    )


def _list_commit_cautions(cases: "pd.DataFrame", *, is_alone: bool) -> list[Caution]:
    """Advise random votes, unless the runs have them. Other problems need equal inputs, and thus their own sweep."""
    has_random_votes = cases["initial"].eq("bits") & (cases.get("initial.p", 0.5) == 0.5)
    fix = (
        'initial="bits(p=0.5)"'
        if is_alone
        else "a separate sweep of the commit protocol with the default inputs"
    )
    return _describe_untested_successes(
        "of a commit", cases["vacuous"] & ~has_random_votes, "a fault permits an abort", fix
    )


def _list_own_protocol_cautions(cases: "pd.DataFrame") -> list[Caution]:
    fix = _ALL_ONES
    if sender_fixes := _list_sender_fixes(cases):
        fix += f", and in a broadcast also {' and '.join(sender_fixes)}"
    can_be_fixed = cases["drawn"] | cases["initial"].ne("bits(p=1.0)")
    return _describe_untested_successes(
        "of your protocol", cases["vacuous"] & can_be_fixed, "any decision was permitted", fix
    )


def _list_sender_fixes(cases: "pd.DataFrame") -> list[str]:
    """Return the settings that keep the sender of a broadcast honest, and still let the traitors act."""
    fixes = []
    drawn = set(cases.loc[cases["drawn"], "placement"])
    if "random" in drawn:
        fixes.append('placement="spare-witnesses"')
    elif drawn:
        fixes.append(f'placement="spare-witnesses(of={min(drawn)})"')

    # these conducts lie only about their own input, and only the sender has one
    used = {conduct.partition("(")[0] for conduct in cases.loc[cases["drawn"] | cases["fallback"], "conduct"]}
    if idle := sorted(used & {"colluding", "equivocating"}):
        fixes.append(f'conduct="corrupting" in place of {" or ".join(idle)}')
    return fixes


def _describe_untested_successes(
    problem: str, is_untested: "pd.Series[bool]", reason: str, fix: str
) -> list[Caution]:
    """Return a caution about the marked runs, if there are any."""
    count = int(is_untested.sum())
    if not count:
        return []
    successes = "1 success" if count == 1 else f"{count:,} successes"
    finding = f"{successes} outside the proven bounds did not test validity"
    caution = Caution(
        f"{finding}, because {reason}; to test it, use {fix}",
        CautionKind.UNTESTED_VALIDITY,
        results=("succeeded", "solved"),
        caption=f"{successes} {problem} did not test validity",
    )
    return [caution]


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
