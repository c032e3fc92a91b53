"""Nested factors: levels that only some points have."""

from typing import Any

import pytest
from accord import sweep
from accord.core.errors import InputError, SettingWarning
from accord.experiments.designs.nesting import expand_nested_factors
from accord.models import Averaging


def points(factors: Any, inner: Any) -> list[tuple[str, ...]]:
    return [
        tuple(map(str, each))
        for each in zip(*expand_nested_factors(Averaging, factors, inner).values(), strict=True)
    ]


def test_a_nested_size_becomes_part_of_the_network() -> None:
    found = points(
        {"network": ["karate", "ring", "grid"], "traitors": [0, 1]},
        {"network == 'ring'": {"network.n": [8, 16]}, "network == 'grid'": {"network.rows": 3}},
    )
    networks = ["karate", "ring(n=8)", "ring(n=16)", "grid(rows=3)"]
    assert sorted(found) == sorted((network, traitors) for network in networks for traitors in "01")


def test_other_points_have_the_default_and_conditions_see_the_factors_above() -> None:
    found = points(
        {"traitors": [0, 1]},
        {
            "traitors > 0": {"conduct": ["silent", "random"]},
            "conduct == 'silent'": {"placement": ["first", "last"]},
        },
    )
    assert found == [
        ("0", "stubborn", "random"),
        ("1", "silent", "first"),
        ("1", "silent", "last"),
        ("1", "random", "random"),
    ]


@pytest.mark.parametrize(
    ("inner", "complaint"),
    [
        ({"traitors > 5": {"conduct": "silent"}}, "excludes all 2 points"),
        ({"trators > 0": {"conduct": "silent"}}, "'trators' is not defined"),
        (
            {"traitors > 0": {"condct": "silent"}},
            "unknown factor of averaging 'condct'; did you mean 'conduct'",
        ),
        (
            {"traitors > 0": {"traitors": 3}},
            "traitors under 'traitors > 0' already has a level at traitors=1",
        ),
        ({"traitors > 0": {"network.n": 3}}, "karate has a fixed size; omit n"),
    ],
)
def test_an_invalid_nested_factor_is_reported_in_one_line(inner: Any, complaint: str) -> None:
    with pytest.raises(InputError, match=complaint):
        expand_nested_factors(Averaging, {"traitors": [0, 1]}, inner)


def test_a_factor_with_a_dot_also_varies_levels_with_other_parameters():
    networks = ["karate", "ring", "watts-strogatz(k=2)", "star(n=5)"]
    with pytest.warns(SettingWarning, match=r"not apply to (karate|star\(n=5\)), which keeps"):
        result = sweep("averaging", {"network": networks, "network.n": [8, 12], "max_steps": 1}, workers=1)
    assert result.runs["nodes"].tolist() == [34, 8, 12, 8, 12, 5]


def test_a_parameter_in_the_only_level_and_in_a_factor_is_refused():
    factors = {"traitors": 1, "conduct": "bluff(share=0.4)", "conduct.share": [0.2, 0.4]}
    with pytest.raises(InputError, match="also set in a level of conduct"):
        sweep("market", factors, control={"conduct": "honest"})
