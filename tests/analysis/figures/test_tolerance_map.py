"""The tolerance map: cells show shares of runs."""

from typing import Any

import pandas as pd
import pytest
from accord import Result, sweep
from accord.agents.conducts import Conduct, View
from accord.analysis.figures.tolerance_map import tolerance_map
from matplotlib.axes import Axes
from matplotlib.figure import Figure

RUNS = pd.DataFrame(
    {
        "network": ["karate", "karate", "karate", "ring(n=9)", "ring(n=9)"],
        "traitors": [0, 1, 1, 0, 0],
        "agreement": ["held", "held", "held", "violated", "held"],
        "validity": ["held", "violated", "held", "held", "held"],
    }
).assign(model="averaging")


def test_cells_show_shares_in_percent() -> None:
    ax = tolerance_map(RUNS, ax=Figure().add_subplot())
    assert [text.get_text() for text in ax.texts] == ["100", "50", "50"]
    assert [label.get_text() for label in ax.get_yticklabels()] == ["Karate club", "Ring"]
    assert [label.get_text() for label in ax.get_xticklabels()] == ["0", "1"]
    assert ax.get_xlabel() == "Number of traitors\n(stored runs only)"


def test_only_all_runs_are_100_percent() -> None:
    runs = pd.concat([RUNS[:1]] * 299 + [RUNS[1:2].assign(traitors=0)])
    (text,) = tolerance_map(runs, ax=Figure().add_subplot()).texts
    assert text.get_text() == "99"


def test_cells_that_were_not_run_are_hatched() -> None:
    ax = tolerance_map(RUNS, ax=Figure().add_subplot())
    assert [each.get_hatch() for each in ax.collections].count("////") == 1


def test_large_maps_have_no_numbers() -> None:
    runs = pd.concat([RUNS[:1].assign(traitors=count) for count in range(121)])
    assert not tolerance_map(runs, ax=Figure().add_subplot()).texts


def run_sweep(model: str, **factors: Any) -> Result:
    return sweep(model, factors, replicates=1, seed=1, workers=1, progress=False)


def read_texts(ax: Axes) -> list[str]:
    return [text.get_text() for text in ax.texts]


@pytest.fixture(scope="module")
def ring() -> Result:
    """On a ring, one silent traitor stalls a quorum of two, but a proof takes the other way round."""
    mechanisms = ["averaging", "quorum(size=2)", "merkle"]
    return run_sweep(
        "price-ledger", network="ring(n=8)", mechanism=mechanisms, traitors=1, conduct="byzantine"
    )


def test_each_mechanism_has_a_panel_with_its_worst_conduct(ring: Result) -> None:
    *panels, bar = tolerance_map.page(ring).axes
    assert [ax.get_title() for ax in panels] == ["Averaging", "Quorum (size = 2)", "Merkle proofs"]
    assert [read_texts(ax) for ax in panels] == [["0"], ["0"], ["100"]]
    assert bar.get_ylabel() == "Traitors tolerated (share of runs)"


def test_a_stall_is_a_failure(ring: Result) -> None:
    stalled = ring.select(mechanism="quorum(size=2)", conduct="silent")
    assert stalled.tolerance(stored_only=True)["failure"].tolist() == ["unfinished"]
    assert read_texts(tolerance_map(stalled.runs, ax=Figure().add_subplot())) == ["0"]


def test_given_axes_show_the_first_mechanism_and_name_it(ring: Result) -> None:
    for source in (ring, ring.runs):
        ax = tolerance_map(source, ax=Figure().add_subplot())
        assert read_texts(ax) == ["0"]
        assert ax.get_title(loc="left").startswith("Shown: mechanism = Averaging (1 of 3\nlevels).")


@pytest.mark.heavy_except("generals-factors1")
@pytest.mark.parametrize(
    ("model", "factors"),
    [
        ("vectors", {"network": "complete(n=7)", "conduct": ["silent", "equivocating"]}),
        ("generals", {"network": "complete(n=4)", "protocol": "bracha", "conduct": "silent"}),
        ("registers", {"conduct": ["silent", "forging"]}),
        ("treaty", {"conduct": "silent"}),
    ],
)
def test_the_first_cell_below_100_is_where_the_table_fails(model: str, factors: dict[str, Any]) -> None:
    inputs = {"initial": "bits"} if model == "generals" else {}
    result = run_sweep(model, traitors=[0, 1, 2], placement="random", **inputs, **factors)
    (fails_at,) = result.tolerance(stored_only=True)["fails_at"]
    cells = read_texts(tolerance_map.page(result).axes[0])
    assert cells[: fails_at + 1] == ["100"] * fails_at + ["0"]


def test_the_ends_of_a_range_can_come_from_different_conducts() -> None:
    """Under one conduct, three of four runs reach the limit. Under the other, one run comes to rest apart."""
    runs = pd.DataFrame(
        {
            "conduct": ["silent"] * 4 + ["colluding"] * 4,
            "agreement": ["inconclusive"] * 3 + ["held"] * 4 + ["violated"],
            "termination": ["inconclusive"] * 3 + ["held"] * 5,
        }
    ).assign(model="averaging", network="karate", traitors=1, validity="held")
    ax = tolerance_map(runs, ax=Figure().add_subplot())
    assert read_texts(ax) == ["25–\n75", "3 of 8 runs undecided"]


@pytest.mark.parametrize(
    ("model", "factor", "levels", "cell"),
    [("generals", "initial", ["bits", "bits(p=1)"], "0"), ("market", "conduct", ["silent", "breach"], "100")],
)
def test_only_models_with_standard_attacks_show_the_worst_level(
    model: str, factor: str, levels: list[str], cell: str
) -> None:
    runs = RUNS[:2].assign(model=model, traitors=1, **{factor: levels})
    assert read_texts(tolerance_map(runs, ax=Figure().add_subplot())) == [cell]


class Broken(Conduct):
    """Raise an error in place of a quote."""

    def quote(self, view: View) -> Any:
        raise ArithmeticError("no quote")


def test_a_run_with_an_error_is_a_failure() -> None:
    result = run_sweep("averaging", network="complete(n=4)", traitors=[0, 1], conduct=["silent", Broken()])
    assert read_texts(tolerance_map.page(result).axes[0]) == ["100", "0"]


@pytest.mark.heavy
def test_the_weak_spots_share_a_panel_that_shows_the_worst_of_them() -> None:
    """Two silent witnesses are all that there are, whereas `local` finds no room for two traitors."""
    settings = {
        "network": "complete(n=7)",
        "mechanism": "merkle",
        "witnesses": 2,
        "pairs": 1,
        "conduct": "silent",
    }
    result = run_sweep("price-ledger", **settings, traitors=[1, 2], placement=["weak-spots", "local"])
    *panels, _ = tolerance_map.page(result).axes
    assert [ax.get_title() for ax in panels] == ["Weak spots placement", "Local placement"]
    assert [read_texts(ax)[:2] for ax in panels] == [["100", "0"], ["100", "?"]]

    weak_spots = result.select(placement="weak-spots")
    assert set(weak_spots.select(traitors=2).runs["termination"]) > {"held"}
    for source in (weak_spots, weak_spots.runs):
        assert read_texts(tolerance_map(source, ax=Figure().add_subplot())) == ["100", "0"]


def test_rows_have_parameters_only_to_tell_networks_apart():
    networks = ["ring(n=5)", "ring(n=6)", "watts-strogatz(n=8, k=4, p=0.3)"]
    result = sweep("averaging", network=networks, traitors=[0, 1], max_steps=2, seed=1)
    labels = tolerance_map.page(result).axes[0].get_yticklabels()
    assert [label.get_text() for label in labels] == ["Ring\n(n = 5)", "Ring\n(n = 6)", "Watts-Strogatz"]
