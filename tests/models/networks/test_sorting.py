import numpy as np
from accord.models.networks.sorting import stable_order


def test_equal_values_stay_in_their_order() -> None:
    for end in (100, 2**62):  # large values have no room for their places
        values = np.array([end - 1, 5, end - 1, 0, 5])
        assert stable_order(values, end).tolist() == [3, 1, 4, 0, 2]
