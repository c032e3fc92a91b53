"""The study of flocks: noise destroys the common direction."""

from accord.analysis.measures.flock_order import flock_order


def test_its_small_size_shows_the_answer(small) -> None:
    result = small("flocks")
    assert set(result.runs["status"]) == {"ok"}
    table = flock_order.of(result)
    calm, wild = (table[table["noise"] == noise]["order"] for noise in (0, 6))
    assert calm.min() > wild.max()
