"""Labels show what differs between the levels of a factor."""

from typing import Any

import pytest
from accord import sweep
from accord.analysis.vocabulary.factor_labels import factor_labels
from accord.core.errors import InputError


@pytest.mark.parametrize(
    ("factors", "labels"),
    [
        (
            {"network": ["complete(n=10)", "ring(n=10)", "star(n=10)"]},
            ["complete(n=10)", "ring(n=10)", "star(n=10)"],
        ),
        ({"network": ["harary(k=2, n=12)", "harary(n=12)"]}, ["harary(k=2, n=12)", "harary(k=3, n=12)"]),
        ({"network": ["complete", "star"], "network.n": [4, 5]}, ["complete", "star"]),
        ({"tolerance": [0.5, 1.0]}, ["0.5", "1"]),
        ({"tolerance": [0.100001, 0.100002]}, ["0.100001", "0.100002"]),
    ],
)
def test_known_labels(factors: dict[str, Any], labels: list[str]) -> None:
    result, factor = sweep("averaging", {**factors, "max_steps": 1}), next(iter(factors))
    assert factor_labels(result, factor) == dict(zip(result.runs[factor].unique(), labels, strict=True))


def test_an_unknown_factor_is_refused() -> None:
    with pytest.raises(InputError, match="did you mean 'max_steps'"):
        factor_labels(sweep("averaging", {"max_steps": 1}), "max_step")
