"""The study of flocks: noise destroys the common direction."""

import pytest
from accord.analysis.measures.flock_order import flock_order
from accord.experiments.studies import studies


@pytest.mark.slow
def test_its_small_size_shows_the_answer() -> None:
    result = studies["flocks"].at_small_size().run()
    assert set(result.runs["status"]) == {"ok"}
    table = flock_order.of(result)
    calm, wild = (table[table["noise"] == noise]["order"] for noise in (0, 6))
    assert calm.min() > wild.max()
