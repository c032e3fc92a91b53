"""`Result.robustness`: known findings, the rule of its verdicts, the choice of alternatives, and its refusals."""

import sys
from pathlib import Path
from typing import Any

import accord
import mesa
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import InputError, Result, sweep
from accord.agents.language.scripted import scripted_server
from accord.analysis.robustness.original import Original
from accord.analysis.robustness.variants import build_variants, can_test_assumptions
from accord.analysis.robustness.verdicts import Finding, judge_alternative
from accord.analysis.statistics.endings import Outcome

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.cautions.SettingWarning")

RARE_BONUS = 0
NOISE = np.tile([-1.0, 1.0], 5)


class Line(mesa.Model):
    """Reports slope * x / divisor, plus noise that cancels in paired differences."""

    def __init__(self, x: float = 1.0, slope: float = 2.0, divisor: float = 1.0, rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.y = slope * x / divisor + self.random.random()
        if rng == 9:
            self.y += RARE_BONUS
        self.datacollector = mesa.DataCollector({"y": "y"})

    def step(self) -> None:
        self.datacollector.collect(self)
        self.running = False


class Discounter(accord.Traitor):
    def quote(self, listener: int) -> float:
        return 0.8 * self.opinion


def judge(before: list[Any], after: list[Any], **kind: Any) -> Finding:
    """Judge two settings with ten replicates."""
    values = np.concatenate([np.broadcast_to(block, 10) for block in before + after])
    return judge_alternative(Outcome(pd.Series(values, dtype=float), **kind), [10, 10], [0, 1], [(0, 1)])


def list_labels(result: Result) -> str:
    return " ".join(variant.label for variant in build_variants(Original(result), {})).replace('"', "")


def read_text(table: pd.DataFrame) -> str:
    assert max(map(len, str(table).splitlines())) <= 100
    return " ".join(str(table).split())


def check_finding(table: pd.DataFrame, alternative: str, verdict: str, before: float, after: float) -> None:
    row = table.set_index("alternative").loc[alternative]
    assert row["verdict"] == verdict
    assert [row["before"], row["after"]] == pytest.approx([before, after], abs=0.005)


def test_ample_shouts_reverse_the_gain_from_bluffing_as_a_second_sweep_does() -> None:
    honest = {"conduct": "honest"}
    arguments: dict[str, Any] = {
        "traitors": 8,
        "conduct": "bluff",
        "control": honest,
        "replicates": 60,
        "seed": 1,
    }
    table = sweep("market", **arguments).robustness("traitor_gain")
    check_finding(table, "shouts=1100", "reverses", -0.10, 0.13)
    assert table["finding"][0] == "difference: conduct=bluff minus honest"
    assert "Not varied: institution, trader, periods." in read_text(table)
    assert "vanishes" not in read_text(table)

    summary = sweep("market", shouts=1100, **arguments).summary("traitor_gain", against=honest)
    assert table.filter(like="after").iloc[0].tolist() == pytest.approx(
        summary.filter(like="gain").iloc[0].tolist()
    )


def test_the_lead_of_a_small_world_needs_the_head_start() -> None:
    networks = ["complete(n=20)", "watts-strogatz(n=20)"]
    table = sweep("price-ledger", traitors=2, network=networks, replicates=50, seed=1).robustness()
    check_finding(table, "head_start=False", "reverses", 0.88, -0.11)
    assert "network=watts-strogatz(n=20) minus complete(n=20)" in read_text(table)
    assert "try replicates=200" in read_text(table)
    assert str(table[["verdict"]]) == str(pd.DataFrame(table)[["verdict"]])


def test_bluffs_prevent_deals_in_trade() -> None:
    result = sweep(
        "negotiation", network="ring(n=10)", traitors=[0, 10], conduct="bluff", replicates=40, seed=1
    )
    check_finding(result.robustness("deal_share"), 'domain="trade"', "appears", 0, -0.215)


def test_three_colluders_harm_pbft() -> None:
    cluster = {"protocol": "pbft", "network": "complete(n=7)", "commands": 3}
    table = sweep(
        "servers", cluster, traitors=[2, 3], conduct="equivocating", replicates=40, seed=1
    ).robustness()
    check_finding(table, 'conduct="colluding"', "appears", 0, -0.475)
    assert "Other lies replace your conduct=equivocating" in read_text(table)


def test_theorems_hold() -> None:
    merkle = sweep("price-ledger", mechanism="merkle", traitors=[0, 5], seed=1).robustness("false_share")
    bracha = sweep("generals", network="complete(n=7)", traitors=range(3), seed=1).robustness("succeeded")
    assert set(merkle["verdict"]) == set(bracha["verdict"]) == {"holds"}
    assert "robust" not in read_text(bracha)


@pytest.mark.parametrize(
    ("before", "after", "verdict", "baseline"),
    [
        ([70, 100], [70, 60], "reverses", 0),
        ([70, 100], [70, 67], "vanishes", 0),
        ([98, 100], [98, 80], "appears", 0),
        ([70, 100], [170, 210], "shifts", 0),
        ([70, 100], [76, 106], "shifts", None),
        ([70, 100], [74, 104], "holds", None),
        ([70, 100 + 35 * NOISE], [70, 90 + 35 * NOISE], "shifts", 0),  # no longer significant, but not halved
        ([70, 100], [70, 107 + 6 * NOISE], "unclear", None),  # p = 0.007 is above 0.01 / 3
        ([70, 100], [70, 109 + 6 * NOISE], "shifts", 0),
        ([70, 100], [70, [np.nan] + [100] * 9], "unclear", None),
        ([np.nan, np.nan], [np.nan, np.nan], "unclear", None),
    ],
)
def test_the_rule(before: list[Any], after: list[Any], verdict: str, baseline: int | None) -> None:
    finding = judge(before, after)
    assert (finding.verdict, finding.baseline) == (verdict, baseline)


def test_shares_have_a_fixed_smallest_effect_and_a_fall_does_not_hold() -> None:
    assert judge([0.1, 0.2], [0.1, 0.24], padding=(0, 1)).verdict == "holds"
    assert judge([0.1, 0.2], [0.1, 0.24]).verdict == "shifts"
    assert judge([1, 1], [1, [0] * 3 + [1] * 7], is_share=True).verdict == "unclear"


@pytest.mark.parametrize(
    ("model", "arguments", "expected"),
    [
        ("market", {"shouts": 200, "trader": "roth-erev"}, "periods=20 tick=0.001"),
        ("market", {"traitors": 1, "tick": [0.01, 0.05]}, "shouts=1100 conduct=breach placement=buyer"),
        ("market", {"institution": "dutch", "valuation": "private-values"}, "tick=0.001 trader=equilibrium"),
        ("negotiation", {"domain": "trade(value=80, cost=30, steps=100)", "deadline": 9}, "domain.high=110"),
        ("negotiation", {"domain": "trade(value=80, cost=20)", "deadline": 9}, "domain.steps=1000"),
        (
            "negotiation",
            {"domain": "trade", "domain.steps": 7, "max_steps": 200},
            "deadline=101 domain.high=200",
        ),
        (
            "price-ledger",
            {"mechanism": "quorum(size=2)", "traitors": 3},
            "head_start=False placement=spare-witnesses",
        ),
        (
            "price-ledger",
            {"mechanism": ["quorum", "trimmed-averaging"], "traitors": 3, "placement": "random"},
            "head_start=False mechanism.size=traitors+1 mechanism.f=traitors",
        ),
        (
            "averaging",
            {"traitors": 1, "conduct": "extreme", "max_steps": 5},
            "conduct=equivocating placement=highest-degree",
        ),
        ("averaging", {"network": "path(n=40)", "rule": "w-msr(f=0)"}, "max_steps=20000"),
        ("generals", {"traitors": 1, "conduct": "silent"}, "initial=bits(p=1)"),
        ("generals", {"traitors": 1, "conduct": ["equivocating", "corrupting"]}, "initial=bits(p=1)"),
        (
            "generals",
            {"traitors": 1, "conduct": "colluding", "control": {"conduct": "honest"}},
            "initial=bits(p=1) conduct=corrupting",
        ),
        ("servers", {"traitors": 1, "conduct": "crash", "commands": 1}, "warmup=100"),
    ],
)
def test_typed_and_swept_settings_stay(model: str, arguments: dict[str, Any], expected: str) -> None:
    result = sweep(model, **arguments)
    assert can_test_assumptions(result)
    assert list_labels(result) == list_labels(Result.open(result.folder)) == expected


def test_own_alternatives_in_an_own_model() -> None:
    result = sweep(Line, x=[1, 4], slope=2, replicates=3)
    table = result.robustness(slope=[-1, 0, 2.01], divisor=0)
    assert table["verdict"].tolist() == ["reverses", "vanishes", "holds", "unclear"]
    check_finding(table, "slope=-1", "reverses", 6, -3)
    assert "20 of 20 runs failed" in read_text(table)
    assert not can_test_assumptions(result)
    with pytest.raises(InputError, match=r"give your own, as in result.robustness\(slope="):
        result.robustness()


def test_a_control_of_two_factors_is_compared() -> None:
    result = sweep(Line, x=4, slope=3, control={"x": 1, "slope": 2})
    check_finding(result.robustness(divisor=-2), "divisor=-2", "reverses", 10, -5)


def test_sums_are_rescaled_and_idle_alternatives_are_named() -> None:
    table = sweep("market", institution="call-auction", trader="truthful").robustness(
        "surplus", periods=7, shouts=9
    )
    check_finding(table, "periods=7", "holds", 37.5, 37.5)
    assert "shouts has no effect" in read_text(table)


def test_a_reopened_selection_with_graphs_and_a_class_stays_as_it_is(tmp_path: Path) -> None:
    def read_files() -> dict[Path, bytes]:
        return {path: path.read_bytes() for path in tmp_path.rglob("*") if path.is_file()}

    networks = accord.named({"<Wheel>": nx.wheel_graph(9), "<All>": nx.complete_graph(9)})
    result = sweep(
        "price-ledger", network=networks, conduct=Discounter, traitors=[1, 2], pairs=1, out=tmp_path
    )
    files = read_files()
    table = result.select(traitors=2).robustness(head_start=False)
    reopened = Result.open(tmp_path).select(traitors=2).robustness(head_start=False, workers=2)
    assert table.equals(reopened)
    assert "network=<" in table["finding"][0]
    assert "traitors" not in table["finding"][0]
    assert read_files() == files


def test_an_edit_that_changes_only_one_run_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    result = sweep(Line, seed=list(range(10)))
    monkeypatch.setattr(sys.modules[__name__], "RARE_BONUS", 1)
    with pytest.raises(InputError, match=r"run 9 now gives another value of y.*repeat the sweep"):
        result.robustness(slope=3)


def test_a_sweep_with_a_language_model_is_refused() -> None:
    with scripted_server():
        result = sweep("negotiation", tactic="language-model(model=scripted)", deadline=2)
        assert not can_test_assumptions(result)
        with pytest.raises(InputError, match="would ask a language model"):
            result.robustness()


def test_a_sample_is_refused() -> None:
    result = sweep("market", tax="0..0.5", design="random", points=3)
    assert not can_test_assumptions(result)
    with pytest.raises(InputError, match="sweep a grid"):
        result.robustness()


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"periods": 3}, "already varies periods"),
        ({"shout": 3}, "did you mean 'shouts'"),
        ({"shouts": [400, -1]}, "must be at least 1"),
        ({"trader": "language-model(model=any)"}, "would ask a language model"),
        ({"column": "traitor_gain"}, "no run has a value"),
        ({"column": ["price"]}, "not a result to test"),
        ({"replicates": 1}, "replicates=1"),
        ({"workers": 0}, "workers=0"),
    ],
)
def test_invalid_arguments_are_refused_before_any_run(
    arguments: dict[str, Any], message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    result = sweep("market", periods=[1, 2])
    monkeypatch.setattr("accord.analysis.robustness.trials.run_plan_quietly", pytest.fail)
    with pytest.raises(InputError, match=message):
        result.robustness(**arguments)


def test_durations_that_hit_the_limit_decide_nothing():
    result = accord.sweep("averaging", network=["ring(n=8)", "ring(n=10)"], max_steps=200, seed=1)
    assert list(result.robustness("steps", weights="constant(alpha=0.02)").verdict) == ["unclear"]

    cut = accord.sweep("averaging", network="ring(n=9)", max_steps=5, seed=1)
    checks = cut.robustness("steps", network="ring(n=20)", max_steps=500)
    assert list(checks.verdict) == ["unclear", "shifts"]


def test_a_conduct_that_cannot_act_is_no_alternative():
    order = {"protocol": "oral-messages", "initial": "bits(p=1)", "placement": "spare-witnesses"}
    result = accord.sweep("generals", order, traitors=1, seed=1)
    assert list(result.robustness().alternative) == ['conduct="corrupting"']


def test_the_users_conduct_leaves_the_control_honest():
    lies = {"traitors": 6, "periods": 1}
    options = {"control": {"conduct": "honest"}, "replicates": 20, "seed": 1}
    checks = accord.sweep("market", lies, conduct="bluff", **options).robustness(conduct="breach")
    expected = accord.sweep("market", lies, conduct="breach", **options).changes().efficiency.mean()
    assert checks.after[0] == pytest.approx(expected)
