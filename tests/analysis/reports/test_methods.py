"""The methods section names the runs, their settings and their versions."""

from pathlib import Path
from shutil import copytree, ignore_patterns
from typing import Any

import pytest
from accord import named, sweep
from accord.analysis.reports.circumstances import describe_circumstances
from accord.analysis.reports.methods import (
    describe_design,
    describe_provenance,
    tabulate_factors,
)
from accord.analysis.runs.replicates import describe_replicates
from accord.experiments import resume

QUICK = {"network": "petersen", "traitors": [0, 1], "max_steps": 3}


def test_the_runs_and_their_levels() -> None:
    result = sweep("averaging", QUICK, replicates=4, seed=7, where="traitors < 2")
    first = next(describe_design(result))
    assert first.startswith("8 runs (8 ok) of the model `averaging`: every combination of the levels below")
    assert first.endswith("for which `traitors < 2`, with 4 replicates each and seed 7.")
    assert tabulate_factors(result)["levels"].tolist() == ["`petersen`", "`0`, `1`", "`3`"]
    assert any(line.startswith("Versions: python ") for line in describe_provenance(result))


def test_points_can_have_different_numbers_of_replicates() -> None:
    result = sweep("averaging", QUICK, replicates=4)
    result.manifest["needed"] = [2, 4]
    assert describe_replicates(result) == "2 to 4 replicates"


@pytest.mark.parametrize(
    "options",
    [
        {"replicates": 2, "seed": 7, "where": "traitors < 2", "record": []},
        {"control": {"traitors": 0}},
        {"replicates": 3, "until": {"final_mean": 0.01}, "most": 6},
    ],
)
def test_a_sweep_from_a_notebook_has_a_call_that_repeats_it(options: dict[str, Any]) -> None:
    result = sweep("averaging", {**QUICK, "traitors": [0, 1, 2]}, **options)
    result.sessions[0]["command"] = (
        "/lib/ipykernel_launcher.py -f kernel.json"  # as earlier versions wrote it
    )
    names: dict[str, Any] = {}
    exec(next(describe_provenance(result)).strip("`"), names)
    assert names["result"].runs.drop(columns="seconds").equals(result.runs.drop(columns="seconds"))
    assert names["result"].manifest["plan"] == result.manifest["plan"]


def test_a_sample_from_a_notebook_has_a_command_that_repeats_it(tmp_path: Path) -> None:
    factors = {**QUICK, "tolerance": "0.1..0.5"}
    result = sweep("averaging", factors, design="random", points=3, out=tmp_path / "first")
    result.sessions[0]["command"] = "python"
    assert "```\naccord resume again\n```" in describe_provenance(result)
    copytree(result.folder, tmp_path / "again", ignore=ignore_patterns("*.parquet"))
    again = resume(tmp_path / "again")
    assert again.runs.drop(columns="seconds").equals(result.runs.drop(columns="seconds"))


FIRST, LARGER = "accord sweep averaging --out r", "accord sweep averaging --replicates 2 --out r"


@pytest.mark.parametrize(
    ("commands", "shown"),
    [
        ([FIRST, LARGER], f"```\n{LARGER}\n```"),
        ([LARGER, "accord resume r"], f"```\n{LARGER}\n```"),
        ([f"python -m {LARGER}", "python -m accord resume r"], f"```\npython -m {LARGER}\n```"),
        ([f"{LARGER} --part 1/2", f"{LARGER} --part=2/2"], f"```\n{LARGER}\n```"),
        (["mine.py", "mine.py"], "```\nmine.py\n```"),
        ([FIRST, "mine.py"], "replicates=2"),
        ([FIRST, "python"], "replicates=2"),
    ],
)
def test_the_command_covers_all_runs(commands: list[str], shown: str, tmp_path: Path) -> None:
    sweep("averaging", QUICK, out=tmp_path)
    result = sweep("averaging", QUICK, replicates=2, out=tmp_path)
    for session, command in zip(result.sessions, commands, strict=True):
        session["command"] = command
    assert shown in next(describe_provenance(result))


def test_until_needs_the_earlier_commands_too(tmp_path: Path) -> None:
    sweep("averaging", QUICK, replicates=3, out=tmp_path)
    result = sweep("averaging", QUICK, replicates=2, until={"final_mean": 9}, out=tmp_path)
    for place, session in enumerate(result.sessions):
        session["command"] = f"{LARGER} --until final_mean=9" if place else FIRST
    assert f"```\n{FIRST}\n{LARGER} --until final_mean=9\n```" in describe_provenance(result)


def test_the_design_states_a_few_ranges_of_prices() -> None:
    factors = {"tick": [0.01, 0.02, 0.05, 0.1, 0.25], "quorum": [False], "periods": 1}
    [line] = [line for line in describe_design(sweep("settlement", factors)) if "permit" in line]
    assert line.startswith("The runs permit prices from 0 to 4 in steps of 0.01; prices from 0 to 4 in")
    assert "steps of 0.05; and at least 2 other ranges. Results can depend on" in line


def test_named_levels_are_defined_with_their_defaults() -> None:
    factors = {
        "network": {"circle": "ring(n=20)", "petersen": "petersen"},
        "tolerance": named({"fine": 0.123456, "rough": 0.5}),
    }
    assert tabulate_factors(sweep("averaging", factors, workers=1))["levels"].tolist() == [
        "`circle` = `ring(n=20)`, `petersen`",
        "`fine` = `0.123456`, `rough` = `0.5`",
    ]


def test_a_definition_leaves_out_a_parameter_that_is_a_factor() -> None:
    result = sweep(
        "averaging", {"network": {"circle": "ring", "line": "path"}, "network.n": [4, 5]}, workers=1
    )
    assert tabulate_factors(result)["levels"][0].startswith("`circle` = `ring`, ")


@pytest.mark.parametrize(("settings", "percent"), [({}, "1"), ({"relative_tolerance": 0.025}, "2.5")])
def test_a_report_says_which_prices_count_as_true(settings: dict[str, float], percent: str) -> None:
    result = sweep("price-ledger", {"pairs": 1, **settings}, workers=1)
    assert f"a price within {percent} % counts as true" in describe_circumstances(result)[-1]
    assert ("counts as true" in str(result.summary())) == bool(settings)
