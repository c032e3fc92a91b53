"""`Result.robustness`: known findings, the choice of alternatives, and its refusals."""

import sys
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import accord
import mesa
import networkx as nx
import pandas as pd
import pytest
from accord import InputError, Result, sweep
from accord.agents.language.scripted import scripted_server
from accord.analysis.robustness import trials, variants
from accord.analysis.robustness.changes import change_levels
from accord.analysis.robustness.original import Original
from accord.analysis.robustness.remarks import describe_unusual_endings
from accord.analysis.robustness.variants import build_variants, can_test_assumptions
from accord.core.cautions import Caution

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.core.cautions.SettingWarning")]

RARE_BONUS = 0
SMALL_MARKET = {"network": "ring(n=4)", "periods": 1, "shouts": 9, "tick": 0.01}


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


@pytest.fixture(scope="module")
def markets() -> Result:
    return sweep("market", network="complete(n=4)", periods=[1, 2], replicates=2, seed=1)


@pytest.fixture(scope="module")
def lines() -> Result:
    return sweep(Line, x=[1, 3, 5], seed=[8, 9, 7, 6])


def list_labels(result: Result) -> str:
    return " ".join(variant.label for variant in build_variants(Original(result), {})).replace('"', "")


def read_text(table: pd.DataFrame) -> str:
    assert max(map(len, str(table).splitlines())) <= 100
    return " ".join(str(table).split())


def check_finding(table: pd.DataFrame, alternative: str, verdict: str, before: float, after: float) -> None:
    row = table.set_index("alternative").loc[alternative]
    assert row["verdict"] == verdict
    assert [row["before"], row["after"]] == pytest.approx([before, after], abs=0.005)


@pytest.mark.heavy
def test_few_shouts_reverse_the_gain_from_bluffing_as_a_second_sweep_does() -> None:
    honest = {"conduct": "honest"}
    arguments: dict[str, Any] = {
        "traitors": 8,
        "conduct": "bluff",
        "control": honest,
        "replicates": 60,
        "seed": 1,
    }
    table = sweep("market", **arguments).robustness("traitor_gain", shouts=200)
    check_finding(table, "shouts=200", "reverses", 0.13, -0.10)
    assert table["finding"][0] == "difference: conduct=bluff minus honest"
    assert "Not varied: institution=continuous-double-auction, trader=" in read_text(table)
    assert "reverses:" not in read_text(table)
    assert "vanishes" not in set(table["verdict"])

    summary = sweep("market", shouts=200, **arguments).summary("traitor_gain", against=honest)
    assert table.filter(like="after").iloc[0].tolist() == pytest.approx(
        summary.filter(like="gain").iloc[0].tolist()
    )


@pytest.mark.heavy
def test_the_lead_of_a_small_world_needs_the_head_start() -> None:
    networks = ["complete(n=20)", "watts-strogatz(n=20)"]
    table = sweep("price-ledger", traitors=2, network=networks, replicates=50, seed=1).robustness()
    check_finding(table, "head_start=False", "reverses", 0.88, -0.11)
    assert "network=watts-strogatz(n=20) minus complete(n=20)" in read_text(table)
    assert "try replicates=200" in read_text(table)
    assert str(table[["verdict"]]) == str(pd.DataFrame(table)[["verdict"]])


@pytest.mark.heavy
def test_bluffs_prevent_deals_in_trade() -> None:
    result = sweep(
        "negotiation", network="ring(n=10)", traitors=[0, 10], conduct="bluff", replicates=40, seed=1
    )
    check_finding(result.robustness("deal_share"), 'domain="trade"', "appears", 0, -0.215)


@pytest.mark.heavy
def test_three_colluders_harm_pbft() -> None:
    cluster = {"protocol": "pbft", "network": "complete(n=7)", "commands": 3}
    table = sweep(
        "servers", cluster, traitors=[2, 3], conduct="equivocating", replicates=40, seed=1
    ).robustness()
    check_finding(table, 'conduct="colluding"', "appears", 0, -0.475)
    assert "Other lies replace your conduct=equivocating" in read_text(table)


@pytest.mark.slow
def test_a_crash_during_a_broadcast_splits_one_round_of_flooding() -> None:
    flooding = {"network": "complete(n=3)", "protocol": "flood-set(rounds=1)", "initial": "bits"}
    table = sweep("generals", flooding, traitors=1, conduct="crash", replicates=100, seed=1).robustness(
        "succeeded"
    )
    check_finding(table, 'conduct="crash(at=0, reach=0.5)"', "shifts", 1, 0.91)
    assert "Other lies" not in read_text(table)


@pytest.mark.heavy
def test_theorems_hold() -> None:
    merkle = sweep("price-ledger", mechanism="merkle", traitors=[0, 5], seed=1).robustness(
        "false_share", replicates=10
    )
    bracha = sweep("generals", network="complete(n=7)", traitors=range(3), seed=1).robustness(
        "succeeded", replicates=10
    )
    assert set(merkle["verdict"]) == set(bracha["verdict"]) == {"holds"}
    assert "robust" not in read_text(bracha)


@pytest.mark.parametrize(
    ("model", "arguments", "expected"),
    [
        ("market", {"shouts": 200, "trader": "roth-erev"}, "periods=20 tick=0.001"),
        (
            "market",
            {"traitors": 1, "tick": [0.01, 0.05]},
            "shouts=4400 trader=shaded conduct=breach placement=buyer",
        ),
        ("market", {"institution": "dutch", "valuation": "private-values"}, "tick=0.001"),
        (
            "negotiation",
            {"domain": "trade(value=80, cost=30, steps=100)", "deadline": 9},
            "domain.high=110 deadline=10",
        ),
        (
            "negotiation",
            {"domain": "trade(value=80, cost=20)", "deadline": 9},
            "domain.steps=1000 deadline=10",
        ),
        (
            "negotiation",
            {"domain": "trade", "domain.steps": 7, "max_steps": 200},
            "deadline=101 domain.high=200",
        ),
        (
            "price-ledger",
            {"mechanism": "quorum(size=2)", "traitors": 3},
            "head_start=False placement=spare-witnesses placement=witnesses",
        ),
        (
            "price-ledger",
            {
                "mechanism": ["quorum", "trimmed-averaging"],
                "traitors": 3,
                "placement": "random",
                "max_steps": 2,
            },
            "head_start=False mechanism.size=traitors+1 mechanism.f=traitors",
        ),
        (
            "averaging",
            {"traitors": 1, "conduct": "extreme", "max_steps": 5},
            "weights=uniform conduct=equivocating conduct=drift placement=highest-degree",
        ),
        pytest.param(
            "averaging",
            {"network": "path(n=150)", "rule": "w-msr(f=0)"},
            "max_steps=20000 weights=uniform",
            marks=pytest.mark.slow,
        ),
        (
            "market",
            {**SMALL_MARKET, "reputation": ["own", "accusers"]},
            "trader=shaded reputation.q=1 reputation.record=False",
        ),
        ("market", {**SMALL_MARKET, "reputation": "accusers(q=3)"}, "trader=shaded reputation.record=False"),
        (
            "generals",
            {"traitors": [0, 1], "conduct": "silent", "f": 0, "protocol": "paxos"},
            "initial=bits(p=1)",
        ),
        ("generals", {"traitors": 1, "conduct": "silent"}, "f=traitors"),
        ("generals", {"traitors": 1, "conduct": ["equivocating", "corrupting"]}, "f=traitors"),
        (
            "generals",
            {"traitors": 1, "conduct": "colluding", "control": {"conduct": "honest"}},
            "f=traitors conduct=corrupting",
        ),
        ("generals", {"traitors": 1, "conduct": "crash"}, "f=traitors conduct=crash(at=0, reach=0.5)"),
        ("generals", {"traitors": 1, "conduct": "crash(at=2)"}, "f=traitors"),
        ("averaging", {"rule": "friedkin-johnsen"}, "weights=uniform rule.susceptibility=0.8"),
        ("averaging", {"rule": "friedkin-johnsen(stubbornness=0.3)"}, "weights=uniform"),
        ("registers", {"commands": 1}, "channel=exponential(mean=2)"),
        ("servers", {"traitors": 1, "conduct": "crash", "commands": 1}, "warmup=100"),
    ],
)
def test_typed_and_swept_settings_stay(model: str, arguments: dict[str, Any], expected: str) -> None:
    result = sweep(model, **arguments)
    assert can_test_assumptions(result)
    assert list_labels(result) == list_labels(Result.open(result.folder)) == expected


def test_own_alternatives_in_an_own_model() -> None:
    result = sweep(Line, x=[1, 4], slope=2, replicates=3)
    table = result.robustness(slope=[-1, 0, 2.01], divisor=0, replicates=10)
    assert table["verdict"].tolist() == ["reverses", "vanishes", "holds", "unclear"]
    check_finding(table, "slope=-1", "reverses", 6, -3)
    assert "20 of 20 runs failed" in read_text(table)
    assert not can_test_assumptions(result)
    with pytest.raises(InputError, match=r"give your own, as in result.robustness\(slope="):
        result.robustness()


@pytest.mark.slow
def test_a_control_of_two_factors_is_compared() -> None:
    result = sweep(Line, x=4, slope=3, control={"x": 1, "slope": 2})
    check_finding(result.robustness(divisor=-2, replicates=3), "divisor=-2", "reverses", 10, -5)


def test_sums_are_rescaled_and_idle_alternatives_are_named() -> None:
    table = sweep("market", institution="call-auction", trader="truthful").robustness(
        "surplus", periods=7, shouts=9, replicates=3
    )
    check_finding(table, "periods=7", "holds", 37.5, 37.5)
    assert "shouts has no effect" in read_text(table)
    assert read_text(table).count("is rescaled") == 1


@pytest.mark.heavy
def test_a_reopened_selection_with_graphs_and_a_class_stays_as_it_is(tmp_path: Path) -> None:
    def read_files() -> dict[Path, bytes]:
        return {path: path.read_bytes() for path in tmp_path.rglob("*") if path.is_file()}

    networks = accord.named({"<Wheel>": nx.wheel_graph(9), "<All>": nx.complete_graph(9)})
    result = sweep(
        "price-ledger", network=networks, conduct=Discounter, traitors=[1, 2], pairs=1, out=tmp_path
    )
    files = read_files()
    table = result.select(traitors=2).robustness(head_start=False, replicates=10)
    reopened = Result.open(tmp_path).select(traitors=2).robustness(head_start=False, workers=2, replicates=10)
    assert table.equals(reopened)
    assert "network=<" in table["finding"][0]
    assert "traitors" not in table["finding"][0]
    assert read_files() == files


@pytest.mark.slow
def test_a_run_that_now_fails_is_refused_with_its_error(
    lines: Result, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys.modules[__name__], "RARE_BONUS", None)
    with pytest.raises(InputError, match=r"run 1 now fails \(TypeError"):
        lines.robustness(slope=3, replicates=3)


@pytest.mark.slow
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
        ({"column": ["price"]}, r'not a result to test; name one, as in robustness\("efficiency"\)'),
        ({"replicates": 1}, "replicates=1"),
        ({"workers": 0}, "workers=0"),
    ],
)
def test_invalid_arguments_are_refused_before_any_run(
    markets: Result, arguments: dict[str, Any], message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("accord.analysis.robustness.trials.run_plan_quietly", pytest.fail)
    with pytest.raises(InputError, match=message):
        markets.robustness(**arguments)


def test_durations_that_hit_the_limit_decide_nothing():
    result = accord.sweep("averaging", network=["ring(n=8)", "ring(n=10)"], max_steps=200, seed=1)
    assert list(result.robustness("steps", weights="constant(alpha=0.02)", replicates=3).verdict) == [
        "unclear"
    ]

    cut = accord.sweep("averaging", network="ring(n=9)", max_steps=5, seed=1)
    checks = cut.robustness("steps", network="ring(n=20)", max_steps=500, replicates=10)
    assert list(checks.verdict) == ["unclear", "shifts"]
    assert list(checks.finding) == ["mean", "mean"]
    assert "10 of 10 runs hit a limit" in read_text(checks)
    assert "only lower bounds; too many runs lack a final value" in read_text(checks)


@pytest.mark.slow
def test_a_conduct_that_cannot_act_is_no_alternative():
    order = {"protocol": "oral-messages", "initial": "bits(p=1)", "placement": "spare-witnesses"}
    result = accord.sweep("generals", order, traitors=1, seed=1)
    alternatives = result.robustness(replicates=3).alternative
    assert list(alternatives) == ['f="traitors"', 'conduct="corrupting"']


def test_the_users_conduct_leaves_the_control_honest():
    lies = {"traitors": 6, "periods": 1, "institution": "call-auction", "trader": "truthful"}
    options = {"control": {"conduct": "honest"}, "replicates": 8, "seed": 1}
    checks = accord.sweep("market", lies, conduct="bluff", **options).robustness(
        conduct="breach", replicates=8
    )
    expected = accord.sweep("market", lies, conduct="breach", **options).changes().efficiency.mean()
    assert expected < 0
    assert checks.after[0] == pytest.approx(expected)


@pytest.mark.parametrize(
    ("arguments", "count"), [({"replicates": 3}, 20), ({"replicates": 21}, 21), ({"seed": [4, 5, 7, 8]}, 4)]
)
def test_the_default_is_at_least_twenty_replicates(arguments: dict[str, Any], count: int) -> None:
    table = sweep(Line, x=0, **arguments).robustness(slope=5)
    assert f"from {count} replicates" in read_text(table)
    assert table["finding"][0] == f"identical in all {count} runs"


@pytest.mark.slow
def test_equal_weights_make_the_star_fast() -> None:
    result = sweep("averaging", network=["star(n=12)", "ring(n=8)"], replicates=5, seed=1)
    assert "weights=metropolis" in str(result.summary("steps"))
    table = result.robustness("steps", replicates=5)
    assert table[["alternative", "verdict"]].to_numpy().tolist() == [['weights="uniform"', "reverses"]]


@pytest.mark.slow
@pytest.mark.parametrize(
    "arguments", [{"network": ["ring", "random-regular"]}, {"rule": "median"}, {"rule": "voter"}]
)
def test_weights_need_unequal_degrees_and_a_rule_that_uses_them(arguments: dict[str, Any]) -> None:
    result = sweep("averaging", max_steps=1, **arguments)
    assert "weights" not in str(result.summary())
    assert not can_test_assumptions(result)


@pytest.mark.parametrize(
    ("reputation", "ending"),
    [
        ("own", "shouts=9."),
        (["own", "accusers(quota=5)"], ", accusers(q=3, quota=5, record=True)."),
        ("accusers(forget=4)", "reputation=accusers(q=3, quota=2, record=True, forget=4)."),
    ],
)
def test_the_assumptions_name_the_parameters_of_accusers(reputation: Any, ending: str) -> None:
    summary = sweep("market", SMALL_MARKET, reputation=reputation).summary()
    assert ending in " ".join(str(summary).split())


class Patient(accord.General):
    """A general that decides after f + 1 steps."""

    fixed_steps = False

    def step(self) -> None:
        if self.decision is None and self.model.steps > self.f:
            self.decide(1)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("network", "traitors", "expected"),
    [
        ("complete(n=7)", [0, 1, 3], {0: 3, 1: 3}),
        ("complete(n=7)", [0, 1], {0: 1}),
        ("wheel(n=7)", [0, 2], {0: 1}),  # the connectivity 3 must exceed 2f
    ],
)
def test_f_rises_within_the_bound(network: str, traitors: list[int], expected: dict[int, int]) -> None:
    fixed = {"protocol": Patient, "conduct": "silent", "relay": True, "max_steps": 1}
    result = sweep("generals", fixed, network=network, traitors=traitors)
    (variant,) = (variant for variant in build_variants(Original(result), {}) if variant.parameter == "f")
    assert {position: levels["f"] for position, levels in variant.levels.items()} == expected
    assert variant.label == f"f={expected[0]}"


def test_a_fixed_f_shows_that_the_threshold_caused_the_delay() -> None:
    fixed = {"protocol": Patient, "conduct": "silent", "initial": "bits(p=1)", "network": "complete(n=4)"}
    table = sweep("generals", fixed, traitors=[0, 2], seed=1).robustness("last_decision", replicates=3)
    check_finding(table, "f=2", "vanishes", 2, 0)
    assert "unequal thresholds" not in read_text(table)


@pytest.mark.parametrize("traitors", [[0, 3], [3, 0]])
def test_traitors_are_not_blamed_for_a_larger_quorum(traitors: list[int]) -> None:
    fixed = {"head_start": True, "placement": "random", "conduct": "silent", "pairs": 1}
    table = sweep("price-ledger", fixed, traitors=traitors, seed=1).robustness("true_share", replicates=6)
    assert table["finding"].tolist() == ["mean at traitors=3"]
    assert "unequal thresholds are not compared" in read_text(table)


@pytest.mark.slow
def test_only_thresholds_that_the_alternative_makes_unequal_prevent_a_comparison() -> None:
    result = sweep(
        "averaging", network="complete(n=5)", rule="w-msr(f=1)", traitors=[0, 1], max_steps=2, seed=1
    )
    text = read_text(result.robustness("final_error", rule=["w-msr", "w-msr(f=2)"], replicates=3))
    assert text.count("unequal thresholds") == 1

    result = sweep("averaging", network="complete(n=5)", rule="w-msr", traitors=[0, 1], max_steps=2, seed=1)
    assert "unequal thresholds" not in read_text(
        result.robustness("final_error", tolerance=0.1, replicates=3)
    )


def test_only_a_result_with_values_can_be_tested(markets: Result) -> None:
    names = ["", "price", "periods", "seconds", "traitor_gain"]
    assert [name for name in names if trials.can_test_column(markets, name)] == ["", "price"]
    assert trials._choose_column(markets, "") == "efficiency"


@pytest.mark.slow
@pytest.mark.parametrize(("count", "runs"), [(2, 2), (3, 6)])
def test_one_replicate_checks_a_complete_sweep(markets: Result, count: int, runs: int) -> None:
    def run(plan: Any) -> Result:
        repetition = trials.run_plan_quietly(plan, workers=1, progress=False)
        assert len(repetition.runs) == runs
        return repetition

    values = trials._repeat_original(Original(markets), "surplus", [count, count], run)
    assert values.ends.shape == (2, count, 2)
    assert pd.notna(values.ends).all()


def test_replicates_are_limited_by_the_listed_seeds(lines: Result) -> None:
    assert trials._count_replicates(Original(lines), 3) == [3, 3, 3]
    with pytest.raises(InputError, match="replicates=5, but the sweep lists 4 seeds"):
        lines.robustness(slope=3, replicates=5)


def test_a_changed_run_of_a_selection_has_its_number_in_the_sweep(
    lines: Result, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys.modules[__name__], "RARE_BONUS", 0.001)
    with pytest.raises(InputError, match="run 9 now gives another value"):
        lines.select(x=5).robustness(slope=3)


def test_a_failure_at_a_later_setting_is_named(lines: Result) -> None:
    original = Original(lines)
    points = [{"x": 1, "divisor": 1}, {"x": 3, "divisor": 1}, {"x": 5, "divisor": 0}]
    repetition = trials.run_plan_quietly(original.build_plan(points, [4] * 3), workers=1, progress=False)
    with pytest.raises(InputError, match=r"run 8 now fails \(ZeroDivisionError"):
        trials._repeat_original(original, "y", [4] * 3, lambda _: repetition)
    (clause,) = describe_unusual_endings(repetition.runs.assign(error=[None] * 8 + list("abcd")), "y")
    assert clause == "4 of 12 runs failed, the first with a"


def test_a_model_without_alternatives_says_so(lines: Result) -> None:
    with pytest.raises(InputError, match="this model declares no alternatives"):
        lines.robustness()


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("counts", {"failed": 4}, False),
        ("manifest", {"parts": ["mine.py"]}, False),
        ("manifest", {"classes": ["Mine"]}, False),
        ("cautions", [Caution("", "outdated-runs")], False),
        ("cautions", [Caution("", "cut-runs"), Caution("", "run")], True),
    ],
)
def test_a_folder_must_be_repeatable_without_imports(
    markets: Result, monkeypatch: pytest.MonkeyPatch, name: str, value: Any, expected: bool
) -> None:
    monkeypatch.setattr("accord.analysis.robustness.variants.Original", lambda _: Original(markets))
    folder: Any = SimpleNamespace(model="market", counts={"ok": 4}, manifest={}, cautions=[], _plan=None)
    setattr(folder, name, value)
    assert can_test_assumptions(folder) == expected


def test_a_new_conduct_keeps_the_traitors_that_the_former_one_chose() -> None:
    original = Original(sweep("negotiation", domain="trade", conduct={"buyer": "bluff"}, max_steps=1))
    (variant,) = build_variants(original, {"conduct": "breach"})
    assert original.build_scenario(variant.levels[0]).traitors == 1


def test_own_values_apply_to_the_parts_that_have_the_parameter() -> None:
    rules = ["linear", "w-msr(f=1)"]
    original = Original(sweep("averaging", {"network": "ring", "network.n": 5}, rule=rules, max_steps=1))
    (variant,) = build_variants(original, {"rule.f": 2})
    assert list(variant.levels) == [1]
    star, path = build_variants(original, {"network": ["star", nx.path_graph(3)]})
    assert star.levels[0]["network.n"] == 5
    assert "network.n" not in path.levels[0]
    with pytest.raises(InputError, match="'g'"):
        build_variants(original, {"rule.g": 2})
    (sized,) = build_variants(original, {"network": "star(n=4)"})
    assert str(original.build_scenario(sized.levels[0]).network) == "star(n=4)"
    with pytest.raises(InputError, match="none of the model's alternatives applies"):
        build_variants(original, {})

    setting = original.settings[1]
    assert "network.n" not in change_levels(original, setting, "network", "star")
    names = ["network", "network.n", "rule.f", "rule.g", "initial.low"]
    assert list(filter(setting.is_typed, names)) == names[:3]
    assert list(filter(setting.is_in_label, names[2:])) == ["rule.f"]


@pytest.mark.heavy_except("20")
@pytest.mark.parametrize("deadline", [20, 21])
def test_the_parity_of_a_typed_deadline_reverses_who_gains(deadline: int) -> None:
    bluffer = {"traitors": 1, "conduct": "bluff", "placement": ["buyer", "seller"]}
    result = sweep("negotiation", bluffer, domain="trade(value=75, cost=25)", deadline=deadline)
    last_row = result.robustness("traitor_gain", replicates=5).iloc[-1]
    assert (last_row["alternative"], last_row["verdict"]) == (f"deadline={deadline + 1}", "reverses")


def list_rows(model: str, factors: dict[str, Any]) -> list[str]:
    """Return the alternatives that the model declares for a sweep, without running them."""
    original = Original(sweep(model, factors, seed=1))
    return [variant.label for variant in variants._build_declared_variants(original, original.settings)]


@pytest.mark.parametrize(
    ("factors", "rows"),
    [
        ({}, ["deadline=101", "deadline=1000"]),
        ({"deadline": 100}, ["deadline=101"]),
        ({"deadline": 30, "max_steps": 30}, ["deadline=29"]),
        ({"deadline": 1}, []),
        ({"deadline": [10, 11]}, []),
        ({"deadline": 10, "procedure": "single-text"}, []),
    ],
)
def test_only_a_single_typed_deadline_gets_another_last_mover(factors: dict, rows: list[str]) -> None:
    assert [row for row in list_rows("negotiation", {"domain": "pie"} | factors) if "deadline" in row] == rows


@pytest.mark.heavy
def test_the_units_of_a_ring_reverse_its_gain() -> None:
    market = {"institution": "call-auction", "trader": "truthful", "periods": 1, "tick": 0.01}
    ring = {"traitors": [0, 8], "conduct": "ring", "placement": "buyer"}
    table = sweep("market", market | ring, replicates=20, seed=1).robustness("traitor_change")
    assert table["alternative"].tolist() == ["conduct.active=2", "conduct.active=4"]
    assert table["verdict"].iloc[-1] == "reverses"


ONE_LOT = {"institution": "second-price", "valuation": "private-values(buyers=5)", "periods": 1}


@pytest.mark.parametrize(
    ("model", "factors", "counts"),
    [
        ("market", {"traitors": 5, "periods": 1}, [2, 4]),
        ("market", {"traitors": 3, "periods": 1, "conduct": ["ring", "bluff"]}, [2]),
        ("market", {"traitors": 5, "periods": 1, "conduct": "ring(active=1)"}, []),
        ("market", {"traitors": 4, **ONE_LOT}, []),
        ("negotiation", {"traitors": 1, "domain": "trade", "network": "complete(n=4)"}, [2]),
        ("matching", {"traitors": 2, "network": "ring(n=6)", "max_steps": 3}, [2]),
        ("exchange", {"traitors": 5, "max_steps": 2}, [2, 4]),
    ],
)
@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")
def test_a_ring_is_widened_in_the_last_rows_while_it_still_lies(
    model: str, factors: dict[str, Any], counts: list[int]
) -> None:
    rows = list_rows(model, {"conduct": "ring"} | factors)
    others = [row for row in rows if "active" not in row]
    assert rows == [*others, *(f"conduct.active={count}" for count in counts)]
