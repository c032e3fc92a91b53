"""Factors with a dot that miss some levels, and one size for all networks of a sweep."""

from pathlib import Path
from typing import Any

import pytest
from accord import sweep
from accord.core.errors import InputError, SettingWarning
from accord.experiments.plans.plan_cautions import warn_of_settings
from accord.experiments.plans.planning import build_plan
from accord.models import Averaging, PriceLedger
from accord.models.networks import topologies


def sizes(networks: list[str], others: dict[str, Any], **options: Any) -> list[int]:
    """Return the number of nodes at each point, and issue the warnings that come before the runs."""
    plan = build_plan("averaging", {"network": networks, **others}, 1, 0, (), **options)
    warn_of_settings(plan)
    return [plan.scenario(point).count_parties() for point in range(len(plan.design))]


def test_the_size_reaches_grids_and_changing_networks_and_is_a_column() -> None:
    networks = ["ring", "grid", "small-world", "scale-free", "failing(of=torus)", "adaptive(of=ring)"]
    runs = sweep("averaging", {"network": networks, "network.n": [12, 15], "max_steps": 1}).runs
    assert runs["nodes"].tolist() == runs["network.n"].tolist() == [12, 15] * 6


@pytest.mark.parametrize(
    ("network", "kept", "reason"),
    [
        ("grid(rows=4, columns=5)", [20], "already has a size"),
        ("grid(rows=10, columns=10)", [100], "already has a size"),
        ("star(n=10)", [10], "already has a size"),
        ("failing(of=ring(n=7))", [7], "already has a size"),
        ("karate", [34], "karate has a fixed size"),
        ("torus", [12, 100], "cannot have 14 nodes.*use n=12 or n=15"),
        ("hypercube", [16], "a power of two"),
    ],
)
def test_a_network_that_keeps_its_size_is_named(network: str, kept: list[int], reason: str) -> None:
    with pytest.warns(
        SettingWarning, match=f"network.n does not apply to .* its {kept[-1]} nodes: .*{reason}"
    ):
        assert sizes(["ring", network], {"network.n": [12, 14]}) == [12, 14, *kept]


def test_a_network_that_already_has_the_size_needs_no_warning() -> None:
    assert sizes(["ring", "petersen", "grid(rows=2, columns=5)", "star(n=10)"], {"network.n": 10}) == [10] * 4


def test_the_control_gets_the_size_or_a_warning() -> None:
    assert sizes(["ring"], {"network.n": 12}, control={"network": "grid"}) == [12, 12]
    with pytest.warns(SettingWarning, match="grid, which keeps its 100 nodes: it is the control"):
        sizes(["ring", "petersen"], {"network.n": 10}, control={"network": "grid"})


@pytest.mark.parametrize("networks", [["torus"], ["torus", "hypercube"], ["karate", "torus"]])
def test_a_size_that_no_network_can_have_is_refused(networks: list[str]) -> None:
    with pytest.raises(InputError, match="torus cannot have 14 nodes"):
        sizes(networks, {"network.n": [16, 14]})


def test_the_size_fills_the_dimensions_that_other_factors_leave() -> None:
    scenario = Averaging.Scenario(
        **{"network": topologies.choose("grid"), "network.n": 24, "network.rows": 8}
    )
    assert str(scenario.network) == "grid(rows=8, columns=3)"
    assert str(PriceLedger.Scenario(**{"network.n": 20}).network) == "torus(rows=4, columns=5)"


def test_different_default_sizes_give_a_warning_and_stated_sizes_none() -> None:
    with pytest.warns(SettingWarning, match=r"\(ring 20, grid 100, complete 10\).*network\.n="):
        sizes(["ring", "failing(of=grid)", "complete"], {})
    with pytest.warns(SettingWarning, match="grid has its default of 100 nodes, but ring has 64"):
        sizes(["ring(n=64)", "grid"], {})
    assert sizes(["ring(n=20)", "grid(rows=10, columns=10)"], {}) == [20, 100]
    assert sizes(["ring(n=10)", "star", "star(n=5)", "complete", "karate"], {}) == [10, 10, 5, 10, 34]


def test_a_note_names_the_levels_that_another_factor_misses(caplog: pytest.LogCaptureFixture) -> None:
    sweep("averaging", {"rule": ["linear", "w-msr", "trimmed-mean(f=3)"], "rule.f": 2, "max_steps": 1})
    assert (
        "rule.f does not apply to linear (it has no f), trimmed-mean(f=3) (it has its own f)" in caplog.text
    )


def test_conditions_accept_synonyms() -> None:
    assert sizes(["ring(n=5)", "small-world(n=9)"], {}, where="network == 'small-world(n=9)'") == [9]


WRAPPERS = [
    *(f"{name}(of={{}})" for name in ("shuffled", "delayed", "failing", "switching", "adaptive")),
    "failing(of=delayed(of=shuffled(of={})))",
]


def count_nodes(factors: dict[str, Any]) -> list[int]:
    plan = build_plan("averaging", factors, 1, 1, ())
    return [plan.start(run).network.n for run in range(len(plan.design))]


@pytest.fixture
def split_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    """A file with six nodes, of which four form the largest component."""
    monkeypatch.chdir(tmp_path)
    Path("links.csv").write_text("source,target\na,b\nb,c\nc,a\nc,d\nx,y\n")
    return "links.csv"


def test_connected_reaches_a_file_inside_each_wrapper_beside_plain_levels(split_file: str) -> None:
    networks = [split_file, *(wrapper.format(split_file) for wrapper in WRAPPERS), "shuffled(of=ring(n=5))"]
    assert count_nodes({"network": networks, "network.connected": ["giant", "any"]}) == [4, 6] * 7 + [5]


def test_connected_gives_a_generator_the_same_size_inside_each_wrapper() -> None:
    sparse = "erdos-renyi(n=30, p=0.05)"
    networks = [sparse, *(wrapper.format(sparse) for wrapper in WRAPPERS)]
    plain, *wrapped = count_nodes({"network": networks, "network.connected": "giant"})
    assert plain < 30
    assert wrapped == [plain] * 6


def test_a_wrapped_network_keeps_its_own_connected(split_file: str, caplog: pytest.LogCaptureFixture) -> None:
    networks = [split_file, f"shuffled(of=file(path={split_file}, connected=any))"]
    runs = sweep("averaging", {"network": networks, "network.connected": "giant"}, max_steps=1).runs
    assert runs["nodes"].tolist() == [4, 6]
    assert "(it has its own connected)" in caplog.text


def test_connected_follows_the_inner_networks_of_a_factor(split_file: str) -> None:
    inner = {"network.of": [split_file, "ring(n=5)"], "network.connected": ["giant", "any"]}
    assert count_nodes({"network": [split_file, "shuffled"], **inner}) == [4, 6, 4, 6, 5]
    wrappers = ["shuffled", "delayed"]
    assert count_nodes({"network": wrappers, "network.of": split_file, "network.connected": "giant"}) == [
        4,
        4,
    ]
