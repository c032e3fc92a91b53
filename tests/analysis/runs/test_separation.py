import numpy as np
import pandas as pd
import pytest
from accord import Result, sweep
from accord.analysis.figures import figures
from accord.analysis.runs.separation import select_unmixed_runs
from accord.analysis.vocabulary.shown_levels import describe_shown_levels


def test_each_place_keeps_the_first_level_that_it_has() -> None:
    runs = pd.DataFrame(
        {"model": "generals", "nodes": [4, 4, 7, 7], "scheduler": ["random", "blind", "blind", "rushing"]}
    )
    chosen, thinned = select_unmixed_runs(runs, runs[["nodes"]])
    assert chosen["scheduler"].tolist() == ["random", "blind"]
    assert thinned == ["scheduler"]
    assert select_unmixed_runs(runs, runs[["nodes"]], ["scheduler"])[0] is runs


def test_a_missing_level_is_a_level() -> None:
    runs = pd.DataFrame({"model": "legislature", "deadline": [np.nan, 5.0, np.nan]})
    chosen, _ = select_unmixed_runs(runs, runs[[]])
    assert chosen.index.tolist() == [0, 2]
    assert describe_shown_levels(runs, chosen) == "Shown: deadline = None (1 of 2 levels)."


def test_the_conduct_counts_only_with_traitors() -> None:
    runs = pd.DataFrame(
        {"model": "averaging", "traitors": [0, 1, 1], "conduct": ["silent", "stubborn", "breach"]}
    )
    assert describe_shown_levels(runs, runs[:2]) == "Shown: conduct of traitors = Stubborn (1 of 2 levels)."


def test_levels_that_are_left_out_only_in_some_places_are_told() -> None:
    runs = pd.DataFrame({"model": "averaging", "traitors": [0, 0, 1], "rule": ["linear", "median", "median"]})
    chosen, thinned = select_unmixed_runs(runs, runs[["traitors"]])
    assert describe_shown_levels(runs, chosen, thinned=thinned) == "Shown: only one update rule in each mark."


def test_a_few_omitted_levels_are_named_instead_of_many_shown_ones() -> None:
    runs = pd.DataFrame({"model": "averaging", "traitors": range(7)})
    assert describe_shown_levels(runs, runs[:6]) == "Not shown: number of traitors = 6 (1 of 7 levels)."
    assert describe_shown_levels(runs, runs[:4]) == "Shown: number of traitors = 0, 1, 2, 3 (4 of 7 levels)."


def test_factors_of_an_unknown_model_are_settings_too() -> None:
    runs = pd.DataFrame(
        {"run": [0, 1], "model": "gone.py:Gone", "charm": [1, 2], "replicate": 0, "steps": [3, 4]}
    )
    assert select_unmixed_runs(runs, runs[[]])[0]["charm"].tolist() == [1]


def test_a_frame_with_several_rules_is_not_mixed(result: Result) -> None:
    ax = figures["tolerance-map"](result.runs)
    text = " ".join(ax.get_title(loc="left").split())
    assert (
        text == "Shown: update rule = Linear (1 of 3 levels); placement of traitors = Random (1 of 2 levels)."
    )
    alone = figures["tolerance-map"](result.select(rule="linear", placement="random").runs)
    assert not alone.get_title(loc="left")
    assert np.array_equal(ax.collections[0].get_array(), alone.collections[0].get_array())


def test_the_page_of_selected_levels_shows_them() -> None:
    result = sweep("averaging", {"network": "petersen", "weights": ["metropolis", "uniform"]})
    assert (
        figures["disagreement"].page(result).get_suptitle() == "Shown: weights = Metropolis (1 of 2 levels)."
    )
    assert not figures["disagreement"].page(result.select(weights="uniform")).get_suptitle()


@pytest.mark.parametrize("shouts", [[3600, 1800], [200, 200, 900, 900]])
def test_each_combined_market_keeps_its_first_number_of_shouts(
    shouts: list[int],
) -> None:
    valuations = ["gode-sunder", "gode-sunder(market=3)"] * (len(shouts) // 2)
    runs = pd.DataFrame({"model": "market", "traitors": 1, "valuation": valuations, "shouts": shouts})
    assert select_unmixed_runs(runs, runs[["traitors"]], mixed=["valuation"]).runs.index.tolist() == [0, 1]
