"""Each design gives the same runs in Python, in a study file and in the shell."""

import re
import shlex
from pathlib import Path

import accord
import pandas as pd
import pytest
from accord.__main__ import main
from accord.experiments import read_study

from .outputs import ROOT

PAGE = (ROOT / "docs" / "designs.md").read_text(encoding="utf-8")
LEGISLATURE = 'model = "legislature"\nquestion = "How much does the proposer get?"\n'
POINTS = pd.DataFrame({"network.n": [3, 5], "discount": [0.5, 0.8], "quota": ["majority", "unanimity"]})


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def check_forms(result: accord.Result, toml: str, command: str) -> None:
    Path("study.toml").write_text(toml)
    with pytest.raises(SystemExit) as end:
        main([*shlex.split(command)[1:], "--out", "shell"])
    assert not end.value.code
    for other in (read_study("study.toml").run(), accord.Result.open("shell")):
        assert other.runs.drop(columns="seconds").equals(result.runs.drop(columns="seconds"))


def first_block(language: str) -> str:
    return re.findall(rf"^```{language}\n(.*?)^```", PAGE, re.DOTALL | re.MULTILINE)[0]


def test_the_grid_of_the_page():
    names = {}
    exec(first_block("python"), names)
    command = first_block("console").splitlines()[0].removeprefix("$ ")
    check_forms(names["result"], first_block("toml"), command)


def test_nested_factors():
    result = accord.sweep(
        "legislature",
        {"recognition": ["random", "fixed"], "discount": [0.5, 1.0]},
        nested={"recognition == 'fixed'": {"quota": ["majority", "unanimity"]}},
    )
    toml = """
        [factors]
        recognition = ["random", "fixed"]
        discount = [0.5, 1.0]
        [nested."recognition == 'fixed'"]
        quota = ["majority", "unanimity"]
    """
    command = """
        accord sweep legislature recognition=random,fixed discount=0.5,1.0
        "quota=majority,unanimity if recognition == 'fixed'"
    """
    check_forms(result, LEGISLATURE + toml, command)


def test_paired_levels():
    factors = {"network.n": [3, 5, 7], "discount": [0.5, 0.8, 1.0], "quota": "majority"}
    toml = """
        design = "paired"
        [factors]
        network.n = [3, 5, 7]
        discount = [0.5, 0.8, 1.0]
        quota = "majority"
    """
    command = "accord sweep legislature network.n=3,5,7 discount=0.5,0.8,1.0 quota=majority --design paired"
    check_forms(accord.sweep("legislature", factors, design="paired"), LEGISLATURE + toml, command)


def test_a_table_of_points():
    POINTS.to_csv("points.csv", index=False)
    result = accord.sweep("legislature", {"recognition": "fixed"}, design=POINTS)
    toml = """
        design = "points.csv"
        [factors]
        recognition = "fixed"
    """
    check_forms(result, LEGISLATURE + toml, "accord sweep legislature recognition=fixed --design points.csv")


@pytest.mark.heavy
def test_replicates_until_a_precision():
    traders = {"trader": ["zero-intelligence", "zip"]}
    result = accord.sweep("market", traders, replicates=10, until={"efficiency": 0.04}, most=160)
    toml = """
        model = "market"
        question = "Which traders realise more of the possible gains?"
        replicates = 10
        until = { efficiency = 0.04 }
        most = 160
        [factors]
        trader = ["zero-intelligence", "zip"]
    """
    command = (
        "accord sweep market trader=zero-intelligence,zip --replicates 10 --until efficiency=0.04 --most 160"
    )
    check_forms(result, toml, command)


def test_a_sample():
    result = accord.sweep(
        "legislature", {"network.n": 5, "discount": "0.5..1"}, design="sobol", points=16, seed=1
    )
    toml = """
        design = "sobol"
        points = 16
        seed = 1
        [factors]
        network.n = 5
        discount = "0.5..1"
    """
    command = "accord sweep legislature network.n=5 discount=0.5..1 --design sobol --points 16 --seed 1"
    check_forms(result, LEGISLATURE + toml, command)
    assert result.runs["proposer_share"].mean() == pytest.approx(0.7, abs=1e-4)
