"""Cautions about sweeps of `generals` whose successes may rest on their inputs."""

lazy import pandas as pd

from ...agents.messages.protocols import Problem, protocols
from ...core.cautions import Caution, CautionKind
from ...core.frame_types import BoolSeries, FloatSeries
from ..scenario import Scenario
from .run_settings import number_settings, read_parameter

__all__ = ["list_validity_cautions"]

_REQUIRED = ["agreement", "validity", "integrity", "termination"]
_ALL_ONES = 'initial="bits(p=1)"'
_THREE_INPUTS = 'initial=["bits", "bits(p=0)", "bits(p=1)"]'
_DRAWN_PLACEMENTS = r"(?:random|worst|highest-degree)(?:\(.*)?"
_CONDUCTS_WITH_OWN_NODES = r"\{|\b(?:named|attribute|adaptive)\b"


def list_validity_cautions(runs: pd.DataFrame, scenario_class: type[Scenario]) -> list[Caution]:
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
    runs: pd.DataFrame, scenario_class: type[Scenario], is_unproven: BoolSeries
) -> pd.DataFrame:
    """Return the settings of the runs as strings, with each protocol's `problem` and some columns of marks.

    Runs have the same `setting` if they differ only in inputs and placements. `tested` marks those that tested
    validity. Of the `unproven` successes, `vacuous` marks those in which any decision was valid, and `fallback` those
    in which the valid decision was the protocol's fallback. `drawn` marks the runs in which a random or degree-based
    placement can pick the sender.
    """
    cases = runs.filter(["initial.p"]).copy()
    for name in ("protocol", "initial", "placement", "conduct"):
        cases[name] = read_parameter(runs, scenario_class, name)
    cases["has_typed_inputs"] = not runs.filter(["initial", "initial.p"]).columns.empty
    cases["setting"] = number_settings(runs, scenario_class, pooled=("initial", "placement"))

    # a user's class is not imported for this, so its problem and its fallback are missing
    names = cases["protocol"].str.partition("(")[0]
    built_in = {name: protocols[name] for name in set(names) & set(protocols)}
    cases["problem"] = names.map({name: protocol.problem for name, protocol in built_in.items()})
    fallbacks = names.map({name: protocol.fallback for name, protocol in built_in.items()})
    fallbacks = fallbacks.mask(names == "phase-king", 0)  # it declares none, but counts a missing vote as 0

    is_vacuous = runs["vacuous"].astype(str).str.contains(r"\bvalidity\b")
    is_fallback = runs["value"].astype(float).eq(fallbacks.astype(float))
    cases["tested"] = runs["validity"].isin(["violated"]) | (~is_vacuous & ~is_fallback)
    cases["unproven"] = is_unproven
    cases["vacuous"] = is_unproven & is_vacuous
    cases["fallback"] = is_unproven & ~is_vacuous & is_fallback
    cases["drawn"] = (
        runs["traitor_nodes"].astype(str).ne("")
        & cases["placement"].str.fullmatch(_DRAWN_PLACEMENTS)
        & ~cases["placement"].str.contains("spare-witnesses")
        & ~cases["conduct"].str.contains(_CONDUCTS_WITH_OWN_NODES)
    )
    return cases[~cases["initial"].str.startswith("given")]


def _read_share_of_ones(cases: pd.DataFrame) -> FloatSeries:
    """Return the probability that an input is 1; NaN if the inputs are not bits."""
    typed = cases["initial"].str.extract(r"^bits\(p=([\d.e-]+)", expand=False).astype(float)
    return typed.mask(cases["initial"].eq("bits"), cases.get("initial.p", 0.5))


def _drop_settings_with_all_inputs(cases: pd.DataFrame) -> pd.DataFrame:
    """Leave out the settings that were run with mixed inputs, with only zeros, and with only ones."""
    ones = _read_share_of_ones(cases)
    kinds = ones.where(ones.isin([0, 1]), 0.5)
    return cases[kinds.groupby(cases["setting"]).transform("nunique") < 3]


def _list_equal_input_cautions(cases: pd.DataFrame) -> list[Caution]:
    """Return a caution about successes with equal inputs, on which even a plain majority agrees despite liars."""
    is_easy = cases["unproven"] & _read_share_of_ones(cases).isin([0, 1])
    if not is_easy.any():
        return []
    caution = Caution(
        "runs outside the proven bounds succeeded with equal inputs, which hardly test agreement",
        CautionKind.UNTESTED_VALIDITY,
        fix=f"use {_THREE_INPUTS}",
        results=("succeeded", "solved"),
        caption="equal inputs hardly test agreement",
        plain="runs outside the proven bounds succeeded with equal inputs, which make agreement easy",
    )
    return [caution]


def _list_consensus_cautions(cases: pd.DataFrame) -> list[Caution]:
    cases = _drop_settings_with_all_inputs(cases)
    reasons = []
    if cases["vacuous"].any():
        reasons.append("mixed inputs permit any decision")
    if cases["fallback"].any():
        reasons.append("all inputs were the fallback, which parties decide even if nothing arrives")
    untested = _describe_untested_successes(
        "in consensus",
        cases["vacuous"] | cases["fallback"],
        " or ".join(reasons),
        _THREE_INPUTS,
        "consensus run",
    )
    return untested or _list_equal_input_cautions(cases)


def _drop_tested_broadcasts(cases: pd.DataFrame) -> pd.DataFrame:
    """Leave out the settings in which some runs tested validity.

    The exception is a setting that failed every test, but succeeds whenever a random input is the fallback. Its share
    of successes measures only the inputs, unless the sweep also has the input 1 by itself.
    """
    marks = cases[["tested", "fallback"]].assign(
        passed=cases["tested"] & cases["unproven"], all_ones=_read_share_of_ones(cases).eq(1)
    )
    in_setting = marks.groupby(cases["setting"]).transform("any")
    rests_on_fallback = in_setting["fallback"] & ~in_setting["passed"] & ~in_setting["all_ones"]
    return cases[~in_setting["tested"] | rests_on_fallback]


def _list_broadcast_cautions(cases: pd.DataFrame) -> list[Caution]:
    cases = _drop_tested_broadcasts(cases)
    has_faulty_sender = cases["vacuous"] & cases["drawn"]
    reasons = []
    if has_faulty_sender.any():
        reasons.append("the sender was a traitor")
    if cases["fallback"].any():
        reasons.append("the sender's input was the fallback, which parties decide even if nothing arrives")
    fixes = [_advise_honest_sender(cases)]
    if cases["has_typed_inputs"].any() or not any(fixes):  # the default input is never the fallback
        fixes.insert(0, _ALL_ONES)
    fix = " and ".join(filter(None, fixes))
    return _describe_untested_successes(
        "of a broadcast", has_faulty_sender | cases["fallback"], " or ".join(reasons), fix, "broadcast"
    )


def _list_commit_cautions(cases: pd.DataFrame, *, is_alone: bool) -> list[Caution]:
    """Advise random votes, unless the runs have them. Other problems need equal inputs, and thus their own sweep."""
    has_random_votes = _read_share_of_ones(cases).eq(0.5).groupby(cases["setting"]).transform("any")
    separate_sweep = "a separate sweep of the commit protocol with the default inputs"
    fix = 'initial="bits(p=0.5)"' if is_alone else separate_sweep
    return _describe_untested_successes(
        "of a commit", cases["vacuous"] & ~has_random_votes, "a fault permits an abort", fix, "commit"
    )


def _list_own_protocol_cautions(cases: pd.DataFrame) -> list[Caution]:
    cases = _drop_settings_with_all_inputs(cases)
    fix = _THREE_INPUTS
    if placement := _advise_honest_sender(cases):
        fix += f", and in a broadcast also {placement}"
    untested = _describe_untested_successes(
        "of your protocol", cases["vacuous"], "any decision was permitted", fix, "run"
    )
    return untested or _list_equal_input_cautions(cases)


def _advise_honest_sender(cases: pd.DataFrame) -> str:
    """Return the placement that keeps the sender of a broadcast honest; empty if the sweep needs none."""
    drawn = set(cases.loc[cases["drawn"], "placement"])
    if not drawn or cases["placement"].eq("around").any():  # "weak-spots" has runs with an honest sender
        return ""
    if "random" in drawn:
        return 'placement="spare-witnesses"'
    return f'placement="spare-witnesses(of={min(drawn)})"'


def _describe_untested_successes(
    problem: str, is_untested: BoolSeries, reason: str, fix: str, noun: str
) -> list[Caution]:
    """Return a caution about the marked runs, if there are any. A paper calls each of them a `noun`."""
    count = int(is_untested.sum())
    if not count:
        return []
    successes = "1 success" if count == 1 else f"{count:,} successes"
    finding = f"{successes} outside the proven bounds did not test validity"
    subject = f"1 successful {noun} was" if count == 1 else f"{count:,} successful {noun}s were"
    caution = Caution(
        finding,
        CautionKind.UNTESTED_VALIDITY,
        reason=reason,
        fix=f"to test it, use {fix}",
        results=("succeeded", "solved"),
        caption=f"{successes} {problem} did not test validity",
        plain=f"outside the proven bounds, {subject} so easy that the parties could have agreed without any messages",
    )
    return [caution]
