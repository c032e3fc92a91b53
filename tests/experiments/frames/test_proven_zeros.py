"""`false_share` has no interval where the settings prove that it is 0."""

import accord
import pytest
from accord.agents.mechanisms import merkle
from accord.analysis.figures.ledger_entries import ledger_entries
from accord.analysis.sweep_plots.estimates import over_time
from accord.experiments import compare

SMALL = {"network": "complete(n=7)", "pairs": 1}


class Merkle(merkle.Merkle):
    """A user's class with the name of a built-in one."""


def mark_intervals(result, name="false_share", **options):
    return (result.summary(name, **options)[f"{name}_high"] > 0).tolist()


@pytest.mark.heavy_except("settings0-expected0")
@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"mechanism": "merkle"}, [False, False]),
        ({}, [False, True]),
        ({"mechanism": "quorum(size=3)"}, [False, True]),
        ({"mechanism": "signed-quorum"}, [False, True]),
        ({"mechanism": "signed-median"}, [False, True]),
        ({"mechanism": "averaging"}, [True, True]),
        ({"mechanism": Merkle()}, [True, True]),
    ],
)
def test_only_proven_zeros_lack_an_interval(settings, expected):
    result = accord.sweep("price-ledger", SMALL | settings, traitors=[0, 1], replicates=3, seed=1)
    assert mark_intervals(result) == expected
    assert mark_intervals(result, against={"traitors": 0}) == [any(expected)]
    assert mark_intervals(result, "missing_share") == [True, True]

    curves = over_time(result, "false_share", ["traitors"])
    assert (curves.numbers["high"] > 0).groupby(curves.levels["traitors"]).any().tolist() == expected


@pytest.mark.heavy
def test_the_figure_does_not_trust_the_name_of_a_class():
    result = accord.sweep("price-ledger", SMALL, mechanism=Merkle(), traitors=[0, 1], replicates=10, seed=1)
    (band,) = ledger_entries.page(result).axes[-1].collections
    assert band.get_paths()[0].get_extents().height == pytest.approx(0.2667, abs=1e-4)


@pytest.mark.heavy
def test_an_attack_keeps_its_intervals():
    settings = {**SMALL, "traitors": 3, "mechanism": ["merkle", "quorum"]}
    found = accord.attack(
        "price-ledger", settings, response="false_share", smallest=True, budget=2, replicates=2, checks=4
    )
    assert found.table["mechanism"][0] == "merkle"
    assert found.table["mean_high"][0] > 0


@pytest.mark.heavy
def test_a_comparison_keeps_its_intervals():
    results = [
        accord.sweep(
            "price-ledger", SMALL, mechanism=name, traitors=3, conduct="forging", replicates=4, seed=1
        )
        for name in ("merkle", "quorum")
    ]
    row = compare(*results).set_index("column").loc["false_share"]
    assert row["low"] < row["high"]


def test_a_paper_says_why_the_interval_is_missing():
    result = accord.sweep("price-ledger", SMALL, traitors=[0, 1], replicates=3, seed=1)
    text = " ".join(result.latex("false_share").split())
    assert "settings rule out a false price" in text
    assert "the same value" not in text
