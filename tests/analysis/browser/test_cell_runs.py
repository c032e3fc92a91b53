import json
from pathlib import Path
from shutil import rmtree
from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord import sweep
from accord.agents.opinions.rules.linear import Linear
from accord.analysis.browser import cell_runs
from accord.analysis.browser.address import Address
from accord.analysis.browser.cell_runs import MOST, listed, table
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.reopening import changed_since, kind_of, reopened
from accord.core.errors import InputError
from accord.experiments import Result
from accord.experiments.user_code.loading import load_model
from accord.models.catalogue import models
from accord.models.files import only_from

WALKS = Path(__file__).parents[2] / "experiments" / "walks.py"

SWEEPS: list[tuple[str, dict[str, Any]]] = [
    (
        "averaging",
        {"network": "erdos-renyi(p=0.5)", "network.n": [12, 16], "traitors": [0, 2], "rule": ["w-msr(f=1)"]},
    ),
    (
        "generals",
        {"protocol": "ben-or", "network": "complete(n=5)", "channel": "exponential(mean=2) + loss(p=0.1)"},
    ),
    ("generals", {"f": [None, 1], "traitors": 1, "placement": "given(nodes=[2])", "max_steps": 50}),
    ("market", {"valuation": "gode-sunder(market=2)", "tick": [1, 0.5], "shouts": 50}),
    ("negotiation", {"tactic": "time-dependent(beta=0.3)", "rivals": ["random", "tit-for-tat"]}),
]


@pytest.mark.heavy_except("generals-factors1", "negotiation-factors4")
@pytest.mark.parametrize(("name", "factors"), SWEEPS)
def test_an_opened_run_is_the_run_of_the_sweep(name: str, factors: dict[str, Any], tmp_path: Path) -> None:
    sweep(name, factors, replicates=2, seed=5, out=tmp_path)
    result = Result.open(tmp_path)
    for row in result.runs.to_dict("records"):
        address = Address.read(str(reopened(result, row["run"], models)))
        playback = Playback(models[name], address)
        playback.go(10**6)
        verdict, outcome = playback.model.verdict, playback.model.recorded().run
        assert {each: row[each] for each in verdict} == {
            each: judged.status.value for each, judged in verdict.items()
        }
        for column, value in outcome.items():
            assert row[column] == value or (value != value and row[column] != row[column]) or value is None, (
                column
            )
        assert playback.step == row["steps"]


def test_a_run_of_a_user_model_is_opened_by_the_name_on_the_site() -> None:
    own = load_model(f"{WALKS}:Walk")
    result = sweep(own, {"drift": [0.5, 1.5]}, replicates=2)
    address = reopened(result, 3, {**models, "walk": own})
    assert str(address) == "/?model=walk&drift=1.5&replicate=1"


def test_no_code_is_imported_because_a_folder_names_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    bomb = tmp_path / "bomb.py"
    bomb.write_text(f"open({str(tmp_path / 'gone off')!r}, 'w')")
    result = sweep("averaging", {"network": "petersen"}, out=tmp_path / "out")
    for named in (f"{bomb}:Bomb", "os:Bomb", "no-such-model", "../bomb"):
        result.manifest["plan"]["model"] = named
        with pytest.raises(InputError, match="which this site does not have"):
            kind_of(result, models)
        (row,) = listed(result, result.runs, 0, models)
        assert row.address is None
        assert f"the runs are of the model {named}" in row.wrong
    assert not (tmp_path / "gone off").exists()


class Mine(Linear):
    """A rule that a user has written."""


Mine.__name__ = "Linear"  # the name of a rule in accord
Mine.__qualname__ = "make.<locals>.Mine"


@pytest.mark.parametrize(
    ("factors", "told"),
    [
        ({"network": [nx.path_graph(4)]}, "was made in Python"),
        ({"rule": [Mine()]}, "Mine, which was defined inside a function"),
        ({"network": "{}/mine.csv"}, "mine.csv has changed or is missing"),
    ],
)
def test_runs_without_an_address_have_a_reason(factors: dict[str, Any], told: str, tmp_path: Path) -> None:
    (tmp_path / "mine.csv").write_text("source,target\n1,2\n2,3\n")
    factors = {key: each.format(tmp_path) if isinstance(each, str) else each for key, each in factors.items()}
    result = sweep("averaging", {**factors, "max_steps": 3})
    (tmp_path / "mine.csv").write_text("source,target\n1,2\n2,3\n1,3\n")
    for copies in ("files", "networks"):
        rmtree(result.folder / copies, ignore_errors=True)
    (row,) = listed(result, result.runs, 0, models)
    assert row.address is None
    assert told in row.wrong
    assert "run 0 cannot be opened" in row.wrong
    assert "\n" not in row.wrong


def test_a_run_of_a_sample_opens_with_the_seed_of_its_point() -> None:
    factors = {"tolerance": "0.001..0.1", "max_steps": 3}
    result = sweep("averaging", factors, design="random", points=3, replicates=2, seed=5)
    addresses = [reopened(result, run, models) for run in result.runs["run"]]
    assert [address.seed for address in addresses] == result.runs["seed"].tolist()
    assert len({address.seed for address in addresses}) == 3


def test_a_run_is_opened_with_the_copy_of_a_changed_file(tmp_path: Path) -> None:
    network = tmp_path / "mine.csv"
    network.write_text("source,target\n1,2\n2,3\n")
    result = sweep("averaging", {"network": str(network), "max_steps": 3}, out=tmp_path / "results")
    network.write_text("source,target\n1,2\n2,3\n1,3\n")
    with only_from(result.folder):
        address = Address.read(str(reopened(result, 0, models)))
        assert Playback(models["averaging"], address).model.network.m == 2


def test_the_list_comes_in_pages(tmp_path: Path) -> None:
    result = sweep("averaging", {"network": "petersen", "max_steps": 2, "traitors": [0, 1]}, replicates=MOST)
    first, last, beyond = (listed(result, result.runs, page, models) for page in (0, 1, 2))
    assert (len(first), len(last), beyond) == (MOST, MOST, [])
    assert first[0].cells["Run"] == "0"
    assert last[0].cells["Run"] == str(MOST)
    assert "Network" not in first[0].cells  # it is the same in all runs
    assert first[0].cells["Number of traitors"] == "0"
    assert table(beyond) == "<p>No runs match this selection.</p>"


def test_the_table_has_links_and_errors_and_escapes_html() -> None:
    own = load_model(f"{WALKS}:Walk")
    result = sweep(own, {"trouble": ["none", "raise"], "length": 3}, replicates=2)
    html = table(listed(result, result.runs, 0, {"walk": own}))
    assert '<a href="/?model=walk&amp;trouble=raise&amp;replicate=1">3</a>' in html
    assert "RuntimeError: the path is blocked" in html
    assert html.count("Traceback") == 0
    row = cell_runs.Listed({"Run": "<b>", "Rule": "<script>"}, None, "<i>", "")
    assert "<b>" not in table([row])
    assert "<script>" not in table([row])
    assert "<i>" not in table([row])


def test_changed_versions_are_reported() -> None:
    result = sweep("averaging", {"network": "petersen", "max_steps": 2})
    assert changed_since(result) == ""
    manifest = json.loads((result.folder / "manifest.json").read_text())
    manifest["sessions"][0]["versions"]["numpy"] = "0.1"
    (result.folder / "manifest.json").write_text(json.dumps(manifest))
    assert (
        changed_since(Result.open(result.folder)) == f"numpy 0.1, but this page uses numpy {np.__version__}"
    )


def test_the_list_starts_with_the_headlines_and_marks_unclear_results() -> None:
    found = sweep("sampling", {"voters": 100, "traitors": 30, "max_steps": 20})
    (row,) = listed(found, found.runs, 0, models)
    results = list(row.cells.items())[3:6]
    assert results == [("Decided", "0"), ("Agreement", "not tested"), ("Validity", "not tested")]
    assert row.cells["Duration of a run (steps)"] == "≥ 20"
