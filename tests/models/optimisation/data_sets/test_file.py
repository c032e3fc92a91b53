"""Data sets from files: columns, parties, and messages about wrong lines."""

from pathlib import Path

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Optimisation
from accord.models.networks import network
from accord.models.optimisation.data_sets.file import File

HOUSES = Path(__file__).parent / "houses.csv"


def test_columns_become_features_targets_and_parties() -> None:
    features, targets, owners = File(str(HOUSES)).samples(network("ring", n=4), np.random.default_rng())
    assert features[0].tolist() == [1, 1, 5]
    assert targets.tolist() == [3.1, 5.2, 6.9, 9.3, 10.8, 13.2]
    assert owners.tolist() == [0, 0, 1, 2, 2, 3]


def test_the_optimum_is_the_least_squares_fit_to_all_lines() -> None:
    model = Optimisation(data=f"file(path={HOUSES}, standardise=true)", network="ring(n=4)", rng=1).run()
    features, targets, _ = model.losses.samples
    assert model.best.coefficients == pytest.approx(np.linalg.lstsq(features, targets)[0], abs=1e-9)
    assert features[:, 1:].std(axis=0) == pytest.approx([1, 1])
    assert model.verdict.optimality == "held"


def test_without_parties_lines_are_dealt_in_turn(tmp_path: Path) -> None:
    path = tmp_path / "plain.csv"
    path.write_text("price;size\n1;2\n3;4\n5;6\n7;8\n")
    _, targets, owners = File(str(path), target="price").samples(
        network("ring", n=3), np.random.default_rng()
    )
    assert (targets.tolist(), owners.tolist()) == ([1, 3, 5, 7], [0, 1, 2, 0])


def test_the_numbers_of_rows_are_no_feature(tmp_path: Path) -> None:
    path = tmp_path / "frame.csv"
    path.write_text(",party,size,target\n0,1.0,2.5,3\n1,0.0,4,5\n")  # as pandas saves a data frame
    features, _, owners = File(str(path)).samples(network("ring", n=3), np.random.default_rng())
    assert features.tolist() == [[1, 2.5], [1, 4]]
    assert owners is not None
    assert owners.tolist() == [1, 0]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("target,size\n1,2\n3,many\n", "line 3: size='many' is not a finite number; correct it"),
        ("target,size\n1,2\n3,\n", "line 3: size='' is not a finite number"),
        ("target,size\n1,inf\n", "the column size has inf; use finite numbers"),
        ("\ntarget,size\n\n1,x\n", "line 4: size='x'"),
        ("target,target\n1,1\n", "the column 'target' occurs twice"),
        ("price,size\n1,2\n", "unknown column 'target'; known: price, size"),
        ("target,party\n1,0\n2,9\n", "line 3: ring.* has no party '9'; use the names of its nodes"),
        ("target\n", "the table has no samples; add a line for each sample"),
        ("target\n1\n2,3,4\n", "line 3: the line has 3 entries, but the header has 1"),
    ],
)
def test_wrong_files_are_refused(tmp_path: Path, text: str, message: str) -> None:
    path = tmp_path / "wrong.csv"
    path.write_text(text)
    with pytest.raises(InputError, match=message):
        Optimisation(data=str(path), network="ring(n=4)")
