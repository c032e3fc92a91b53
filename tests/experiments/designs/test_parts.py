"""Parts: they cover the sweep without overlap, and take about the same time."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.experiments.designs.parts import Part


@pytest.mark.parametrize(("points", "replicates", "total"), [(40, 3, 10), (5, 20, 40), (1, 7, 3), (9, 1, 1)])
def test_each_run_belongs_to_one_part(points: int, replicates: int, total: int) -> None:
    parts = np.array([Part(number, total).runs(points, replicates) for number in range(1, total + 1)])
    assert parts.shape == (total, points * replicates)
    assert (parts.sum(axis=0) == 1).all()
    assert np.ptp(parts.sum(axis=1)) <= (1 if points < 4 * total else replicates)


def test_a_part_has_all_replicates_of_its_points_if_there_are_many() -> None:
    assert Part(2, 3).runs(12, 2).reshape(12, 2).all(axis=1).nonzero()[0].tolist() == [1, 4, 7, 10]


@pytest.mark.parametrize("given", ["0/4", "5/4", "3", "a/b", "3/4/5", (1, 0), 3])
def test_other_parts_are_refused(given: object) -> None:
    with pytest.raises(InputError, match=r"part=.*; (write|use) "):
        Part.of(given)
