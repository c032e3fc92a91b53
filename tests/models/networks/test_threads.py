import numpy as np
import pytest
from accord.models.networks import threads
from accord.models.networks.merging import merged_links
from accord.models.networks.threads import in_blocks, in_threads


def test_results_are_in_the_order_of_the_parts() -> None:
    for length in (0, 1, 2, 7):
        assert in_threads(lambda part: part**2, range(length)) == [part**2 for part in range(length)]


def test_errors_reach_the_caller() -> None:
    with pytest.raises(ZeroDivisionError):
        in_threads(lambda part: 1 // part, [1, 1, 1, 0])


def test_results_do_not_depend_on_the_blocks(monkeypatch: pytest.MonkeyPatch) -> None:
    rng = np.random.default_rng(1)
    ids, weights = rng.integers(9, size=100), rng.random(100)

    def computed() -> list[bytes]:
        links = merged_links(90, ids, ids[::-1], weights, directed=False)
        return [array.tobytes() for array in links if array is not None]

    whole = computed()
    monkeypatch.setattr(threads, "_BLOCK", 7)
    assert in_blocks(lambda block: (block.start, block.stop), 15) == [(0, 7), (7, 14), (14, 15)]
    assert computed() == whole
