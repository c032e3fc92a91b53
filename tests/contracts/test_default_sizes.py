"""A topology without a size takes the size that the model needs, and everything that repeats a run uses this size."""

from pathlib import Path
from typing import Any

import pytest
from accord import InputError, sweep
from accord.__main__ import main
from accord.analysis.browser.controls import changed, controls
from accord.experiments import resume
from accord.models import Averaging, Market
from accord.models.catalogue import models
from accord.models.networks.topologies import topologies

FIXED = {
    *(
        "boyd-64",
        "boyd-8",
        "davis-southern-women",
        "florentine-families",
        "karate",
        "les-miserables",
        "petersen",
    ),
    *("file", "given"),
}
NEEDS = [
    ("market", {}, 22),
    ("market", {"valuation": "uniform(buyers=3, sellers=4)"}, 7),
    ("settlement", {}, 22),
    ("dispatch", {}, 3),
    ("treaty", {"domain": "random(parties=6)"}, 6),
    ("negotiation", {"domain": "random(parties=3)"}, 3),
    ("legislature", {"weights": [2, 1, 1, 1]}, 4),
    ("legislature", {"weights": {"ann": 2, "bob": 1, "eve": 1}}, 3),
    ("averaging", {"initial": [1, 2, 3, 4]}, 4),
    ("averaging", {"weights": {"name": "trust", "values": [[0.5, 0.5], [0.5, 0.5]]}}, 2),
    ("exchange", {"exchange": "coin", "endowment": "given(amounts=[1, 2, 3])"}, 3),
    ("generals", {"initial": [1, 0, 1, 1], "protocol": "flood-set"}, 4),
]


@pytest.mark.parametrize(("model", "settings", "nodes"), NEEDS)
def test_models_choose_the_size_unless_the_user_does(
    model: str, settings: dict[str, Any], nodes: int
) -> None:
    assert models[model](network="complete", rng=1, **settings).network.n == nodes
    given = "complete(n=10)"  # this is the default size
    if model in ("market", "settlement") and not settings:  # the default valuation adapts
        assert models[model](network=given, rng=1).network.n == 10
    else:
        with pytest.raises(InputError):
            models[model](network=given, rng=1, **settings)


@pytest.mark.parametrize(
    "model", [name for name in models if {"network", "parties"} <= {*models[name].Scenario.model_fields}]
)
def test_a_table_of_parties_gives_the_size(model: str, tmp_path: Path) -> None:
    nodes = {"market": 22, "settlement": 22, "dispatch": 3, "treaty": 4}.get(model, 6)
    names = (
        models[model](rng=1).network.labels
        if model in ("market", "settlement", "dispatch", "treaty")
        else None
    )
    (tmp_path / "people.csv").write_text("\n".join(["name", *(names or (f"p{k}" for k in range(nodes)))]))
    scenario = models[model].Scenario(network="complete", parties=str(tmp_path / "people.csv"))
    assert scenario.network.size[0] == nodes  # type: ignore[attr-defined]


@pytest.mark.parametrize("name", sorted(topologies.keys() - FIXED))
def test_every_topology_with_a_size_can_take_another(name: str) -> None:
    nodes = {"balanced-tree": 13, "hypercube": 8}.get(name, 12)
    text = f"{name}(of=ring)" if "of" in topologies[name].model_fields else name
    for seed in range(3):
        assert Averaging(network=text, initial=[*range(nodes)], rng=seed).network.n == nodes


@pytest.mark.parametrize(
    ("text", "nodes", "sized"),
    [
        ("grid(columns=2)", 12, "grid(rows=6, columns=2)"),
        ("grid(rows=2)", 12, "grid(rows=2, columns=6)"),
        ("grid(rows=6)", 12, "grid(rows=6, columns=2)"),
        ("barbell", 13, "barbell(m1=6, m2=1)"),
        ("barbell(m2=2)", 14, "barbell(m1=6, m2=2)"),
        ("barbell(m1=3)", 12, "barbell(m1=3, m2=6)"),
        ("complete-bipartite(a=2)", 12, "complete-bipartite(a=2, b=10)"),
        ("complete-bipartite(b=2)", 12, "complete-bipartite(a=10, b=2)"),
        ("balanced-tree", 15, "balanced-tree(h=3)"),
        ("erdos-renyi", 20, "erdos-renyi(n=20, p=0.4)"),
        ("erdos-renyi(p=0.3)", 20, "erdos-renyi(n=20, p=0.3)"),
        ("erdos-renyi(connected=giant)", 20, "None"),
        ("torus", 22, "None"),
        ("erdos-renyi", 0, "None"),
        ("grid", 10**30, "None"),
        ("hypercube", 12, "None"),
    ],
)
def test_given_parameters_stay(text: str, nodes: int, sized: str) -> None:
    assert str(topologies.choose(text).sized(nodes)) == sized


def test_sweeps_store_and_repeat_the_size(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    factors = {"network": ["ring", "watts-strogatz"], "network.p": [0.2], "periods": 1}
    result = sweep("market", factors, out=tmp_path)
    used = ["ring(n=22)", "watts-strogatz(n=22, p=0.2)"]
    assert result.runs["network"].tolist() == used
    assert (
        result.manifest["identity"]
        == sweep("market", {"network": used, "periods": [1, 1]}, design="paired").manifest["identity"]
    )
    before = result.runs.drop(columns="seconds", errors="ignore")
    for shard in tmp_path.glob("*.parquet"):
        shard.unlink()
    assert resume(tmp_path).runs[before.columns].equals(before)
    with pytest.raises(SystemExit) as end:
        main(["replay", str(tmp_path), "0"])
    assert end.value.code == 0
    assert "ended as recorded" in capsys.readouterr().err
    assert str(result.replay(0).scenario.network) == "ring(n=22)"


def test_a_level_can_have_a_size_for_each_point(tmp_path: Path) -> None:
    factors = {"network": "ring", "valuation": "uniform", "valuation.buyers": [2, 10], "periods": 1}
    assert sweep("market", factors, out=tmp_path).runs["nodes"].tolist() == [12, 20]
    for shard in tmp_path.glob("*.parquet"):
        shard.unlink()
    result = resume(tmp_path)
    assert result.runs["nodes"].tolist() == [12, 20]
    assert [result.replay(run).network.n for run in (0, 1)] == [12, 20]
    assert "the column nodes shows it" in str(result.manifest["plan"]["networks"])


def test_the_browser_shows_the_size() -> None:
    scenario = changed(Market.Scenario(), {"network": "ring"})
    assert {each.path: each.value for each in controls(scenario)}["network.n"] == "22"
    assert str(changed(scenario, {"valuation": "uniform(buyers=2, sellers=3)"}).network) == "ring(n=5)"


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("grid(n=20)", "grid(rows=4, columns=5)"),
        ("grid(rows=1, n=7)", "grid(rows=1, columns=7)"),
        ("hypercube(n=8)", "hypercube(d=3)"),
        ("balanced-tree(n=13)", "balanced-tree(r=3, h=2)"),
        ("barbell(n=13)", "barbell(m1=6, m2=1)"),
        ("complete-bipartite(n=7)", "complete-bipartite(a=4, b=3)"),
        ("failing(of=delayed(of=erdos-renyi), n=30)", "failing(of=delayed(of=erdos-renyi(n=30)))"),
        ("small-world(n=9)", "watts-strogatz(n=9)"),
        ("scale-free", "barabasi-albert"),
    ],
)
def test_n_and_synonyms_stand_for_the_usual_parameters(text: str, meant: str) -> None:
    assert topologies.choose(text).canonical() == topologies.choose(meant).canonical()


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("grid(n=17)", "would be a path; use n=16 or n=18"),
        ("balanced-tree(n=16)", "would be a star; use n=15 or n=21"),
        ("hypercube(n=12)", "a power of two; use n=8 or n=16"),
        ("grid(rows=4, columns=5, n=16)", "give either n or rows and columns"),
        ("grid(n=2.5)", "must be an integer"),
        ("petersen(n=12)", "has a fixed size"),
        ("scalefree", "did you mean 'barabasi-albert'"),
        ("Scale_free", "did you mean 'barabasi-albert'"),
    ],
)
def test_impossible_sizes_and_unknown_names_are_explained(text: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        topologies.choose(text)
