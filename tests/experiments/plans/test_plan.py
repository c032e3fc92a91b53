"""Plans: all settings are checked before the first run."""

from pathlib import Path
from typing import Annotated, Any

import numpy as np
import pytest
from accord import sweep
from accord.agents.opinions.rules import Rule, rules
from accord.agents.opinions.rules.w_msr import WMSR
from accord.core.errors import InputError, UnknownNameError
from accord.experiments.designs.design import paired
from accord.experiments.executors.scheduling import split_into_blocks
from accord.experiments.plans.plan import Plan
from accord.experiments.plans.plan_notes import list_scenario_notes
from accord.models import Averaging
from accord.models.scenario import Scenario
from accord.models.seeds import Seed
from pydantic import Field, model_validator


@pytest.fixture(scope="module")
def ruled(walk: Any) -> Any:
    """Return a model whose scenario has a part, and a rule for two fields."""

    class RuledScenario(Scenario):
        rule: Annotated[Rule, *rules.choice] = Field("linear", description="a part")
        low: int = Field(0, description="low end")
        high: int = Field(9, ge=0, description="high end")
        nodes: tuple[int, ...] = Field((), description="a list")

        @model_validator(mode="after")
        def _ordered(self) -> RuledScenario:
            if self.low > self.high:
                raise InputError(f"low={self.low} must be at most high={self.high}; raise high")
            return self

    return type("Ruled", (walk,), {"Scenario": RuledScenario})


def plan(model: Any, factors: Any, replicates: Any = 1, seed: Any = 0, record: Any = ("steps",)) -> Plan:
    return Plan.of(model, factors, replicates, seed, record)


@pytest.mark.parametrize(
    ("factors", "complaint"),
    [
        ({"hihg": [1]}, "unknown factor of ruled 'hihg'; did you mean 'high'"),
        ({"rlue.f": [1]}, "unknown factor of ruled 'rlue.f'"),
        ({"rule": "w-msr", "rule.g": [1]}, "unknown w-msr parameter 'g'.*rule.g=1"),
        ({"high": [1, -1]}, "high=-1 must be at least 0 .at the point high=-1"),
        ({"rule": ["linear", "liner"]}, "did you mean 'linear'.*at the point rule=liner"),
        (
            {"low": [3, 5], "high": [4, 5]},
            r"low=5 must be at most high=4; raise high \(at the point low=5, high=4\)$",
        ),
        ({"low": range(3), "high": 0}, r"\(at the point low=1, high=0\)$"),
        (
            {"high": "0-3"},
            r"high='0-3' is not a number; write a range as high=0\.\.3 or high=0\.\.3\.\.STEP$",
        ),
        ({"high": [1, "-2 : 3"]}, r"high='-2 : 3' is not a number; write a range as high=-2\.\.3"),
        (
            {"rule": "w-msr", "rule.f": "1:2"},
            r"rule\.f='1:2' is not a number; write a range as rule\.f=1\.\.2",
        ),
        ({"high": "0.5-0.9"}, r"write a range as high=0\.5\.\.0\.9\.\.STEP$"),
        ({"high": [1, "2..4"]}, r"write a range as .* high=2\.\.4\.\.STEP, without other levels$"),
        ({"high": "0..1:1e-9"}, r"write a range as high=FIRST\.\.LAST\.\.STEP"),
        ({"high": "0:0.1:1"}, r"write a range as high=FIRST\.\.LAST\.\.STEP$"),
        ({"rule": "0-3"}, "unknown rule '0-3'"),
        ({"rule": ["w-msr(2)", "w-msr(f=2)"]}, r"rule has the level w-msr\(f=2\) twice"),
        ({"rule": ["w-msr(2)", WMSR(f=2)]}, r"rule has the level w-msr\(f=2\) twice"),
    ],
)
def test_a_wrong_point_is_named_in_one_line(ruled: Any, factors: Any, complaint: str) -> None:
    with pytest.raises(InputError, match=complaint) as caught:
        plan(ruled, factors)
    assert "\n" not in str(caught.value)


def test_the_first_wrong_point_ends_the_validation(ruled: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    made: list[Any] = []
    start = ruled.Scenario.__init__
    monkeypatch.setattr(
        ruled.Scenario, "__init__", lambda self, **given: made.append(given) or start(self, **given)
    )
    with pytest.raises(InputError, match=r"at the point low=10, high=9"):
        plan(ruled, {"low": "0..999999", "high": 9})
    assert len(made) == 11


@pytest.mark.parametrize(
    ("settings", "complaint"),
    [
        ({"replicates": 0}, "replicates=0 must be"),
        ({"replicates": 1.5}, "replicates=1.5 must be"),
        ({"replicates": True}, "replicates=True must be"),
        ({"seed": None}, "must be repeatable"),
        ({"seed": -1}, "non-negative"),
        ({"record": "step"}, "did you mean 'steps'"),
    ],
)
def test_invalid_settings_are_reported(walk: Any, settings: Any, complaint: str) -> None:
    with pytest.raises(InputError, match=complaint):
        plan(walk, {}, **settings)


def test_a_factor_must_not_hide_a_column(walk: Any) -> None:
    class ClashScenario(Scenario):
        status: int = Field(0, description="clashes")

    with pytest.raises(InputError, match="'status' has the same name as a column"):
        plan(type("Clash", (walk,), {"Scenario": ClashScenario}), {"status": [1]})


def test_a_column_shows_the_value_that_the_model_chose_for_a_field() -> None:
    settings = {"network": "complete(n=7)", "protocol": ["raft", "pbft"], "commands": 1}
    assert sweep("servers", settings, record=()).runs["f"].tolist() == [3, 2]
    assert sweep("servers", {**settings, "f": [1, 2]}, record=()).runs["f"].tolist() == [1, 2, 1, 2]


def test_parts_are_made_once_and_labelled_in_full(ruled: Any) -> None:
    levels = plan(ruled, {"rule": ["linear", "w-msr(2)", {"name": "w-msr", "f": 3}]}).design.levels["rule"]
    assert [str(each) for each in levels] == ["linear", "w-msr(f=2)", "w-msr(f=3)"]
    assert all(isinstance(each, Rule) for each in levels)


def test_dotted_names_are_factors(ruled: Any) -> None:
    made = plan(ruled, {"rule": "w-msr", "rule.f": [1, 2]})
    assert [str(ruled.Scenario(**made.design.point(i)).rule) for i in range(2)] == [
        "w-msr(f=1)",
        "w-msr(f=2)",
    ]
    assert made.layout.settings_of(np.arange(2))["rule.f"].to_pylist() == [1, 2]


def test_blocks_contain_the_missing_runs(walks: Any) -> None:
    made = plan(walks, {"drift": [0.0, 1.0]}, replicates=100, seed=7)
    done = np.zeros(200, dtype=bool)
    done[[0, 3]] = done[100:] = True
    blocks = list(split_into_blocks(made, done, workers=1))
    assert [len(each.runs) for each in blocks] == [64, 34]
    assert [run for each in blocks for run in each.runs] == np.flatnonzero(~done).tolist()
    assert all(block.values == {"drift": 0.0} for block in blocks)
    assert blocks[0].seeds[:2] == (Seed(7, 1), Seed(7, 2))
    assert list(split_into_blocks(made, np.ones(200, dtype=bool), workers=3)) == []


def test_blocks_are_shared_out_among_workers(walk: Any, walks: Any) -> None:
    nothing = np.zeros(64, dtype=bool)
    assert [
        len(each.runs) for each in split_into_blocks(plan(walks, {}, replicates=64), nothing, workers=2)
    ] == [8] * 8
    assert [
        len(each.runs) for each in split_into_blocks(plan(walk, {}, replicates=64), nothing, workers=1)
    ] == [1] * 64


def test_equal_replicates_have_equal_random_numbers_at_every_point(walk: Any) -> None:
    blocks = list(
        split_into_blocks(plan(walk, {"drift": [0.0, 1.0]}, replicates=2), np.zeros(4, dtype=bool), 1)
    )
    assert [each.seeds[0].replicate for each in blocks] == [0, 1, 0, 1]


def test_identities_differ_if_and_only_if_settings_differ(ruled: Any) -> None:
    def identity(factors: Any, **settings: Any) -> Any:
        return plan(ruled, factors, **settings).identity()

    same = identity({"rule": ["w-msr(2)"], "high": [1, 2]})
    assert identity({"rule": [WMSR(f=2)], "high": "1..2"}) == same
    others = [
        identity({"rule": ["w-msr(3)"], "high": [1, 2]}),
        identity({"rule": ["w-msr(2)"], "high": [1, 3]}),
        identity({"rule": ["w-msr(2)"], "high": [1, 2]}, seed=1),
        identity({"rule": ["w-msr(2)"], "high": [1, 2]}, replicates=2),
        identity({"rule": ["w-msr(2)"], "high": [1, 2]}, record=()),
    ]
    assert all(other != same for other in others)


def test_pairs_and_lists_are_in_the_manifest(ruled: Any) -> None:
    told = plan(ruled, paired({"nodes": [(1, 2), (3,)], "high": [5, 6]})).description()
    assert told["factors"] == {"nodes": [[1, 2], [3]], "high": [5, 6]}
    assert told["side_by_side"]
    assert told["scenario"]["properties"]["high"]["description"] == "high end"


def test_details_are_kept_in_their_order_and_once(walk: Any) -> None:
    assert plan(walk, {}, record=["parties", "steps", "parties"]).record == ("steps", "parties")
    assert plan(walk, {}, record="steps").record == ("steps",)
    assert plan(walk, {}, record=()).record == ()
    with pytest.raises(UnknownNameError):
        plan(walk, {}, record=["everything"])


def test_a_text_that_looks_like_a_range_is_a_level_of_a_factor_that_takes_text(walk: Any) -> None:
    class TextScenario(Scenario):
        years: str = Field("", description="a text")
        either: int | str = Field(0, description="a number or a text")

    kind = type("Texts", (walk,), {"Scenario": TextScenario})
    assert plan(kind, {"years": ["0-3", "0:3"], "either": "0-3"}).design.levels == {
        "years": ("0-3", "0:3"),
        "either": ("0-3",),
    }


def test_the_networks_of_the_user_are_described(tmp_path: Path) -> None:
    (tmp_path / "a.csv").write_text("source,target,trust\na,b,1\nb,c,2\n")
    line = "a.csv: 3 nodes, 2 edges, columns not used: trust"
    levels = ["ring(n=8)", str(tmp_path / "a.csv"), [(0, 1), (1, 2)]]
    plan = Plan.of("averaging", {"network": levels}, 1, 0, ())
    assert (
        plan.inputs.describe_networks_files_and_tables()
        == plan.description()["networks"]
        == [line, "given: 3 nodes, 2 edges"]
    )
    refined = Plan.of("averaging", {"network": "file", "network.path": [levels[1]]}, 1, 0, ())
    assert refined.inputs.describe_networks_files_and_tables() == [line]


def test_the_scenario_of_each_point_is_validated_once(monkeypatch: pytest.MonkeyPatch) -> None:
    validated = []

    class Counted(Averaging.Scenario):
        def __init__(self, /, **parameters: Any) -> None:
            validated.append(parameters)
            super().__init__(**parameters)

    monkeypatch.setattr(Counted, "__module__", Averaging.Scenario.__module__)
    monkeypatch.setattr(Averaging, "Scenario", Counted)
    assert sweep("averaging", {"traitors": [0, 1]}, replicates=70).counts == {"ok": 140}
    assert validated == [{"traitors": 0}, {"traitors": 1}]


def test_only_brief_runs_have_large_blocks() -> None:
    plan = Plan.of("market", {"shouts": [200, 2000]}, 256, 0, ())
    sizes = [len(block.runs) for block in split_into_blocks(plan, np.zeros(512, dtype=bool), 1)]
    assert sizes == [256, 64, 64, 64, 64]


@pytest.mark.parametrize(
    ("factors", "point"),
    [
        ({"low": "0..999999", "high": 100}, "low=101, high=100"),
        ({"low": "0..999999", "high": 123_456}, "low=123457, high=123456"),
        ({"low": "0..999999", "high": 999_998}, "low=999999, high=999998"),
        ({"low": "0..99999", "max_steps": [1, 2, 3], "high": 54_321}, "low=54322, max_steps=1, high=54321"),
    ],
)
def test_the_first_wrong_point_of_a_long_range_is_found_without_the_points_before_it(
    ruled: Any, monkeypatch: pytest.MonkeyPatch, factors: Any, point: str
) -> None:
    made: list[Any] = []
    start = ruled.Scenario.__init__
    monkeypatch.setattr(
        ruled.Scenario, "__init__", lambda self, **given: made.append(given) or start(self, **given)
    )
    with pytest.raises(InputError, match=f"at the point {point}"):
        plan(ruled, factors)
    assert len(made) < 70


def test_a_single_wrong_point_among_many_is_found(ruled: Any) -> None:
    with pytest.raises(InputError, match="at the point high=-1"):
        plan(ruled, {"high": [*range(1234), -1, *range(1234, 1300)]})


def test_a_level_of_zero_does_not_hide_the_notes_of_other_numbers(monkeypatch: pytest.MonkeyPatch) -> None:
    plan = Plan.of("averaging", {"traitors": [0, 3]}, 1, 0, ())
    monkeypatch.setattr(
        plan.model.Scenario, "list_notes_on_inputs", lambda scenario, _: [f"{scenario.traitors} lie"]
    )
    assert list_scenario_notes(plan) == ["0 lie", "3 lie"]
