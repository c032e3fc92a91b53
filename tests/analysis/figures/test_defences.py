import pandas as pd
import pytest
from accord import sweep
from accord.agents import SettingWarning
from accord.analysis.figures.defences import defences
from matplotlib.figure import Figure

RUNS = pd.DataFrame(
    {
        "model": "settlement",
        "rule": "w-msr",
        "quorum": True,
        "proofs": [True, True, False, False],
        "traitors": [0, 11, 0, 11],
        "nodes": 22,
        "efficiency": [1.0, 0.9, 1.0, 0.4],
    }
)


def test_each_set_of_defences_has_a_line() -> None:
    ax = defences(RUNS, ax=Figure(layout="constrained").add_subplot())
    assert {line.get_label(): line.get_ydata().tolist() for line in ax.lines} == {
        "Trimmed averaging": [1.0, 0.9],
        "Trimmed averaging, no proofs": [1.0, 0.4],
    }


def test_a_line_shows_the_ratio_of_means() -> None:
    runs = RUNS.assign(traitors=11, part=[1.0, 2.0, 0.0, 0.0], whole=[2.0, 8.0, 1.0, 1.0])
    ax = defences(runs, ax=Figure(layout="constrained").add_subplot())
    assert [line.get_ydata().tolist() for line in ax.lines] == [[pytest.approx(0.3)], [0.0]]


@pytest.mark.parametrize("choice", ["conduct", "placement"])
def test_a_point_shows_the_most_harmful_attack(choice: str) -> None:
    runs = RUNS.assign(**{choice: ["a", "a", "b", "b"]}, proofs=True, traitors=11)
    ax = defences(runs, ax=Figure(layout="constrained").add_subplot())
    assert [line.get_ydata().tolist() for line in ax.lines] == [[pytest.approx(0.7)]]


FACTORS = {"traitors": [0, 6], "conduct": ["extreme", "equivocating"], "periods": 1}


def test_the_page_compares_random_with_chosen_places() -> None:
    chosen = "given(nodes=['seller 1', 'seller 2', 'seller 3', 'buyer 9', 'buyer 10', 'buyer 11'])"
    factors = {**FACTORS, "rule": "w-msr(f=21)", "placement": ["random", chosen], "faulty_servers": [0, 2]}
    result = sweep("settlement", factors, control={"conduct": "honest"}, seed=1, record=())
    page = defences.page(result)
    assert [ax.get_title() for ax in page.axes] == ["Liars have random places", "Liars choose their places"]
    (line,) = page.axes[1].lines
    assert (line.get_label(), line.get_ydata().tolist()) == ("No averaging", pytest.approx([1, 1 / 6]))
    assert "faulty servers = 0" in page.get_suptitle()


@pytest.mark.heavy
def test_of_many_sets_of_defences_the_page_shows_those_near_the_first() -> None:
    factors = {**FACTORS, "rule": ["w-msr", "linear"], "quorum": [True, False], "proofs": [True, False]}
    with pytest.warns(SettingWarning, match="1 of 4 servers faulty"):
        result = sweep("settlement", factors, control={"conduct": "honest"}, seed=1, record=())
    (ax,) = defences.page(result).axes
    assert [line.get_label() for line in ax.lines] == [
        "Trimmed averaging",
        "Trimmed averaging, no proofs",
        "Trimmed averaging, no quorum",
        "Plain averaging",
    ]
    assert ax.get_xlabel() == "Lying traders among 22 (servers lie too)"


def test_the_page_of_an_earlier_version_shows_the_gains() -> None:
    with pytest.warns(SettingWarning, match="1 of 4 servers faulty"):
        result = sweep("settlement", FACTORS, control={"conduct": "honest"}, seed=1, record=())
    result.runs = result.runs.drop(columns=["price_range", "imbalance", "imbalance_bound", "balance"])
    assert defences.page(result).axes[0].lines[0].get_ydata()[0] == 1


def test_the_interval_of_the_efficiency_allows_for_a_collapse() -> None:
    runs = RUNS.iloc[[0] * 10].reset_index(drop=True)
    ax = defences(runs, ax=Figure().add_subplot())

    (bar,) = ax.collections[0].get_segments()
    assert bar[:, 1].tolist() == pytest.approx([(11 - 2.201) / 12, 1], abs=1e-4)
