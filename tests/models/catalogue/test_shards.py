"""Shards: sizes, throughput and liars."""

from typing import Any

import numpy as np
import pytest
from accord.analysis.theory.shards import throughput
from accord.core.errors import InputError
from accord.models import Shards


def test_shards_are_as_equal_as_possible() -> None:
    model = Shards(nodes=11, shards=3, traitors=2, max_steps=5, rng=1)
    assert model.sizes.tolist() == [4, 4, 3]
    assert model.tolerated.tolist() == [1, 1, 0]
    while model.running:
        before = model.places
        model.step()
        assert np.bincount(model.places).tolist() == [4, 4, 3]
        assert model.places.tolist() != before.tolist()


def test_more_shards_process_more() -> None:
    for shards in (1, 10):
        found = Shards(shards=shards, capacity=1000, rng=1).run().outcome()["throughput"]
        assert found == pytest.approx(throughput(shards, 1000), rel=0.01)


def test_liars_can_take_over_a_shard() -> None:
    model = Shards(nodes=40, shards=10, traitors=15, rng=1).run()
    assert model.verdict.violated == ("agreement", "validity")
    witnesses = model.verdict["agreement"].witnesses
    assert len(witnesses) >= 2
    assert max(witnesses) < 15
    assert model.outcome()["any_unsafe"] > 0.9
    # without a majority of liars in any shard, its honest nodes are safe
    assert not Shards(nodes=40, shards=10, traitors=1, rng=1).run().verdict.violated


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"nodes": 5, "shards": 6}, "some shards would be empty.*use shards <= 5, or more nodes"),
        ({"nodes": 5, "shards": 1, "traitors": 5}, "use traitors <= 4"),
    ],
)
def test_empty_shards_are_refused(parameters: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Shards(**parameters)
