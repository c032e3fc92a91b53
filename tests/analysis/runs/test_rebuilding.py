"""Repeated runs: the models of recorded runs, built from their rows."""

from typing import Any

import pytest
from accord import Result, sweep
from accord.analysis.runs.rebuilding import rebuild_model, rebuild_models
from accord.analysis.runs.scenarios import described
from accord.analysis.runs.setting_columns import find_model_class
from accord.core.errors import InputError
from accord.models.catalogue import models


def test_rebuilt_models_are_those_of_the_runs(result: Result) -> None:
    for row in (result.runs.iloc[place] for place in (0, 20, 71)):
        model = rebuild_model(row.to_dict()).run()
        assert model.recorded().run["final_mean"] == row["final_mean"]
        assert " ".join(map(str, model.traitors)) == row["traitor_nodes"]
    with pytest.raises(InputError, match="'replicate'"):
        rebuild_model({"model": "averaging", "seed": 1})


def test_dotted_factors_rebuild_too() -> None:
    runs = sweep(
        "averaging", {"network": "ring", "network.n": [5, 7], "rule": "w-msr", "rule.f": [None, 1]}
    ).runs
    assert [rebuild_model(row).network.n for row in runs.to_dict("records")] == [5, 5, 7, 7]
    assert [str(rebuild_model(row).scenario.rule) for row in runs.to_dict("records")][:2] == [
        "w-msr",
        "w-msr(f=1)",
    ]
    for row, model in zip(runs.to_dict("records"), rebuild_models(runs), strict=True):
        assert model.scenario == rebuild_model(row).scenario
        assert model.seed == rebuild_model(row).seed
    assert described(runs)["rule"].tolist()[:2] == ["w-msr", "w-msr(f=1)"]


def test_a_run_of_an_unknown_model_is_not_made_again() -> None:
    with pytest.raises(InputError, match=r"--model absent\.py:Absent"):
        rebuild_model({"model": "absent.py:Absent", "seed": 1, "replicate": 0})


def test_a_missing_number_that_became_text_is_missing_again() -> None:
    runs = sweep(
        "generals", {"protocol": "bracha", "f": [None, 1], "network.n": 7, "network": "complete"}, record=()
    ).runs
    assert runs["f"].tolist() == ["None", "1"]
    assert described(runs)["f"].isna().tolist() == [True, False]
    assert [rebuild_model(row).party_setup.f for row in runs.to_dict("records")] == [2, 1]


def test_rebuilt_generals_are_those_of_the_runs(agreements: Result) -> None:
    row = agreements.runs.iloc[-1]
    model = rebuild_model(row.to_dict()).run()
    assert model.outcome()["last_decision"] == row["last_decision"]
    assert " ".join(map(str, model.traitors)) == row["traitor_nodes"]


@pytest.mark.parametrize(
    ("model", "factors"),
    [
        ("market", {}),
        ("market", {"network": "complete(n=22)"}),
        ("exchange", {"network": "complete(n=6)"}),
        ("exchange", {"tolerance": 0.1}),
        ("matching", {"network": "path(n=4)"}),
        ("dispatch", {}),
        ("dispatch", {"rule": "w-msr", "network": "complete(n=3)"}),
        ("negotiation", {"domain": "random"}),
        ("treaty", {"domain": "random(parties=4)"}),
        ("treaty", {"protocol": "ratification(quorum=3)"}),
    ],
)
@pytest.mark.parametrize("lies", [{}, {"traitors": 1, "conduct": "silent"}])
def test_runs_of_every_model_that_deals_are_made_again(
    model: str, factors: dict[str, Any], lies: dict[str, Any]
) -> None:
    runs = sweep(model, {**factors, **lies, "max_steps": 5}, seed=1, record=()).runs
    assert find_model_class(runs) is models[model]
    assert type(rebuild_model(runs.iloc[0].to_dict())) is models[model]
