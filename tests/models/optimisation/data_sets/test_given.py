import pytest
from accord.core.errors import InputError
from accord.models.networks import network
from accord.models.optimisation.data_sets.given import Given


def test_parties_get_samples_in_turn() -> None:
    features, _, owners = Given(targets=[1, 2, 3], features=[[4], [5], [6]]).samples(
        network("ring", n=3), None
    )
    assert features.tolist() == [[1, 4], [1, 5], [1, 6]]
    assert owners.tolist() == [0, 1, 2]


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"targets": [1, 2], "features": [[1]]}, "features has 1 rows, but there are 2 targets"),
        ({"targets": [1, 2], "features": [[1], [1, 2]]}, "different lengths"),
        ({"targets": [1, float("nan")]}, "finite number"),
        ({"targets": [1, 1e60]}, "targets has 1e\\+60; use finite numbers from"),
        ({"targets": []}, "must have at least 1"),
    ],
)
def test_wrong_numbers_are_refused(parameters: dict[str, object], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Given(**parameters)
