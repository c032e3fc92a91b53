"""A rectangular matrix of scores is refused, and the advice works."""

import re
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.networks import network

POINTS = (np.arange(30)[:, None] * 7 + np.arange(4) * 13) % 5 + 1


@pytest.mark.parametrize("entries", [POINTS, POINTS / 8])
@pytest.mark.parametrize("rows", [range(1, 31), [f"p{row}" for row in range(30)]])
@pytest.mark.parametrize("has_header", [True, False])
def test_scores_are_no_nodes(tmp_path: Path, entries, rows, has_header: bool) -> None:
    scores = pd.DataFrame(entries, index=pd.Index(rows, name="applicant/post"), columns=range(1, 5))
    scores.to_csv(tmp_path / "scores.csv", header=has_header)
    for given in (tmp_path / "scores.csv", scores.reset_index()):
        with pytest.raises(InputError, match="a matrix of scores") as caught:
            network(given, connected="any")
    links = eval(re.search(r"(scores\.add_prefix.*?'weight'\))", str(caught.value))[1])
    found = network(links)
    assert (found.n, found.m, found.edge_list[2].sum()) == (34, 120, entries.sum())


@pytest.mark.parametrize("shape", [(6, 4), (8, 6), (10, 5)])
def test_small_matrices_with_named_rows_are_refused(tmp_path: Path, shape) -> None:
    entries = np.random.default_rng(1).integers(1, 6, shape)
    scores = pd.DataFrame(entries, index=[*"abcdefghij"[: shape[0]]]).add_prefix("post ")
    scores.to_csv(tmp_path / "scores.csv")
    for given in (tmp_path / "scores.csv", scores):
        with pytest.raises(InputError, match="for a network with two modes"):
            network(given, connected="any")
