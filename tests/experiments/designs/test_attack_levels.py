"""`drift` is a standard attack on opinions, but it keeps its own row if the user lists it."""

import accord
import pytest

pytestmark = pytest.mark.usefixtures("few_replicates")

FACTORS = {
    "network": "complete(n=8)",
    "rule": "hegselmann-krause(epsilon=0.3)",
    "traitors": [0, 2],
    "conduct": "byzantine",
    "max_steps": 200,
}


def sweep(**changes):
    return accord.sweep("averaging", FACTORS | changes, seed=1)


def test_a_listed_drift_keeps_its_row():
    result = sweep(conduct=["byzantine", "drift"])
    assert result.tolerance()["conduct"].tolist() == ["byzantine", "drift"]
    pooled = set(result.select(conduct="byzantine").runs["conduct"])
    assert pooled == {"silent", "extreme", "equivocating", "colluding"}


def test_nested_attacks_include_the_drift():
    outer = {factor: levels for factor, levels in FACTORS.items() if factor != "conduct"}
    result = accord.sweep("averaging", outer, nested={"traitors > 0": {"conduct": "byzantine"}}, seed=1)
    assert result.tolerance()["attack"].tolist() == ["drift"]


def test_the_five_names_give_the_table_of_the_word():
    """A bundle repeats its sweep with these names."""
    result = sweep()
    assert sweep(conduct=result.factors["conduct"]).tolerance().equals(result.tolerance())


@pytest.mark.parametrize(
    ("model", "factors", "is_advised"),
    [
        ("averaging", {}, False),
        ("vectors", {"conduct": "drift(rate=0, swing=1)"}, False),
        ("price-ledger", {"mechanism": "averaging"}, False),
        ("price-ledger", {"mechanism": "quorum"}, True),
        ("averaging", {"traitors": [0, 1]}, True),
        ("averaging", {"conduct": "drift(rate=0)"}, True),
        ("averaging", {"conduct.rate": [0, 0.1]}, True),
        ("averaging", {"rule": "w-msr", "max_steps": 100}, True),
        ("averaging", {"rule": "hegselmann-krause"}, True),
        ("averaging", {"rule": "median", "max_steps": 100}, False),
    ],
)
def test_more_steps_are_not_advised_against_a_drift(model, factors, is_advised):
    result = accord.sweep(model, {"traitors": 1, "conduct": "drift", "max_steps": 2} | factors, seed=1)
    assert ("raise max_steps" in " ".join(result.cautions)) == is_advised
