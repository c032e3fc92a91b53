"""Consensus on vectors."""

import numpy as np
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models import Averaging, Vectors


def test_the_coordinate_wise_median_stays_in_the_box_of_honest_opinions() -> None:
    model = Vectors(network="complete(n=9)", dimensions=3, traitors=4, conduct="stubborn(value=9)", rng=1)
    first = np.delete(model.opinions, model.traitors, axis=0)
    model.run()
    last = np.delete(model.opinions, model.traitors, axis=0)
    assert model.verdict.agreement == model.verdict.validity == "held"
    assert (last >= first.min(axis=0)).all()
    assert (last <= first.max(axis=0)).all()


def test_a_mean_leaves_the_box() -> None:
    model = Vectors(rule="linear", traitors=1, conduct="stubborn(value=9)", max_steps=50, rng=1).run()
    assert model.verdict.validity == "violated"
    assert model.outcome()["shift"] > 0


def test_one_coordinate_is_the_model_averaging() -> None:
    settings = {"network": "petersen", "rule": "w-msr", "traitors": 1, "rng": 3}
    one, other = Vectors(dimensions=1, **settings).run(), Averaging(**settings).run()
    assert np.array_equal(one.opinions[:, 0], other.opinions)
    assert [each.status for each in one.verdict.values()] == [each.status for each in other.verdict.values()]


def test_copied_vectors_stay_whole() -> None:
    model = Vectors(network="complete(n=8)", rule="voter", dimensions=3, rng=1)
    first = {tuple(each) for each in model.opinions.tolist()}
    assert len(first) == 8
    while model.running:
        assert {tuple(each) for each in model.opinions.tolist()} <= first
        model.step()
    assert len({tuple(each) for each in model.opinions.tolist()}) == 1


def test_the_geometric_median_rotates_with_the_opinions() -> None:
    model = Vectors(network="complete(n=7)", rule="geometric-median", rng=2)
    model.step()
    assert len(np.unique(model.opinions.round(9), axis=0)) == 1  # all parties heard the same opinions
    model.run()
    assert model.verdict.agreement == "held"


@pytest.mark.parametrize("network", ["karate", "ring(n=8)", "path(n=4)", "complete(n=6)"])
@pytest.mark.parametrize("initial", ["uniform", "ramp", "halves"])
def test_the_geometric_median_exists_whatever_coincides(network: str, initial: str) -> None:
    model = Vectors(network=network, initial=initial, rule="geometric-median", max_steps=15, rng=3)
    first = model.opinions
    last = model.run().opinions
    assert ((last >= first.min(axis=0)) & (last <= first.max(axis=0))).all()


def test_the_run_ends_when_all_coordinates_have_settled() -> None:
    model = Vectors(network="ring(n=8)", rule="linear", dimensions=4, rng=1).run()
    assert model.verdict.agreement == "held"
    steps = model.recorded().steps
    assert steps["range"][-1] <= 1e-6 < steps["range"][-2]
    assert model.recorded().run["final_range"] == steps["range"][-1]


def test_the_worst_placement_does_most_harm() -> None:
    settings = {
        "network": "star(n=5)",
        "traitors": 1,
        "conduct": "stubborn(value=9)",
        "max_steps": 30,
        "rng": 1,
    }
    assert Vectors(placement="worst(draws=5)", **settings).run().verdict.violated


def test_rules_that_do_not_fit_are_refused() -> None:
    with pytest.raises(
        InputError, match="rule=deffuant works only for opinions that are numbers; use one of"
    ):
        Vectors(rule="deffuant", rng=1)


def test_a_rule_for_vectors_treats_numbers_as_vectors_with_one_coordinate() -> None:
    settings = {"network": "complete(n=8)", "traitors": 2, "conduct": "random", "rng": 1}
    geometric, median = (Averaging(rule=rule, **settings) for rule in ("geometric-median", "median"))
    for model in (geometric, median):
        model.step()
    # on a line, the geometric median of different points is their median
    assert geometric.opinions == pytest.approx(median.opinions, abs=1e-12)
    assert len(set(geometric.opinions)) > 1


@pytest.mark.parametrize(
    "setting",
    [
        {"network": "failing(of=petersen, p=0.5)", "rule": "linear"},
        {"network": "switching", "rule": "median"},
        {"network": "adaptive(p=0.5)", "rule": "linear"},
        {"weights": [[0.9, 0.1, 0], [0.01, 0.5, 0.49], [0, 0.2, 0.8]], "rule": "pairwise-gossip"},
    ],
)
def test_the_first_coordinate_has_the_links_and_weights_of_averaging(setting: dict[str, object]) -> None:
    vectors, numbers = (model(**setting, max_steps=6, rng=1).run() for model in (Vectors, Averaging))
    assert vectors.opinions[:, 0] == pytest.approx(numbers.opinions, abs=1e-12)


@pytest.mark.parametrize("rule", ["linear", "geometric-median"])
def test_all_coordinates_share_the_changing_links(rule: str) -> None:
    model = Vectors(
        network="failing(of=petersen, p=0.5)", rule=rule, initial="ramp", max_steps=3, rng=1
    ).run()
    assert model.opinions[:, 0].tolist() == model.opinions[:, 1].tolist()


def test_each_coordinate_can_have_its_own_column() -> None:
    people = pd.DataFrame({"name": [*"abc"], "x": [1, 2, 3], "y": [4, 5, 6], "z": [7, 8, 9]})
    model = Vectors(parties=people, initial="attribute(name=[x, y, z])")
    assert model.opinions.tolist() == [[1, 4, 7], [2, 5, 8], [3, 6, 9]]
    assert model.run().opinions[0].tolist() == pytest.approx([2, 5, 8], abs=1e-3)
    with pytest.raises(InputError, match="has 3 columns; omit dimensions"):
        Vectors(parties=people, initial="attribute(name=[x, y, z])", dimensions=2)


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"rule": "momentum", "network": "path(n=4)"}, "held"),
        ({"rule": "momentum", "network": "path(n=4)", "weights": "uniform"}, "inconclusive"),
        ({"rule": "linear", "network": "failing(of=path(n=4))"}, "held"),
        ({"rule": "linear", "network": "failing(of=path(n=4))", "traitors": 1}, "violated"),
        ({"rule": "linear", "network": "failing(of=path(n=4))", "weights": "uniform"}, "inconclusive"),
    ],
)
def test_the_mean_of_vectors_is_judged_like_that_of_numbers(
    settings: dict[str, object], expected: str
) -> None:
    for model in (Averaging, Vectors):
        assert model(**settings, max_steps=5, rng=1).run().verdict.average == expected


@pytest.mark.parametrize(
    ("high", "traitors", "expected"), [(0, 0, "held"), (0, 1, "violated"), (3, 0, "inconclusive")]
)
def test_only_real_delays_leave_the_mean_unjudged(high: int, traitors: int, expected: str) -> None:
    network = f"delayed(of=path(n=4), high={high})"
    for model in (Averaging, Vectors):
        run = model(network=network, rule="linear", traitors=traitors, max_steps=5, rng=1).run()
        assert run.verdict.average == expected
