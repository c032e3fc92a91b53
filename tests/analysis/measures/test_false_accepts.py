"""Accepted false blocks, compared with the probability in theory."""

from typing import Any

import pandas as pd
import pytest
from accord.analysis.measures.false_accepts import false_accepts
from accord.core.errors import InputError


def runs(protocol: str, believed: int, of: int, keys: int = 64, **more: Any) -> list[dict[str, Any]]:
    row = {"protocol": protocol, "keys": keys, "claims": 1, "lies": 1, "hashes": 7.0, **more}
    return [{**row, "accepted_false": int(number < believed)} for number in range(of)]


ROOT, ALL = "merkle-disk(bits=4, cut=root)", "merkle-disk(bits=4)"


def test_shares_and_theory() -> None:
    table = false_accepts(
        pd.DataFrame(runs(ROOT, 6, 100) + runs(ALL, 36, 100) + runs(ALL, 9, 10, keys=4096)).assign(
            model="disks"
        )
    )
    assert table[["cut", "keys", "bits", "runs", "believed"]].to_numpy().tolist() == [
        ["root", 64, 4, 100, 0.06],
        ["every-level", 64, 4, 100, 0.36],
        ["every-level", 4096, 4, 10, 0.9],
    ]
    assert table["law"].round(4).tolist() == [0.0625, 0.3635, 0.3635]  # from the number of hashes in the runs
    assert table["within"].tolist() == [True, True, False]
    assert false_accepts.digest(table)["bits=4"].tolist()[:2] == [0.06, 0.0625]


def test_the_law_is_only_an_upper_bound_if_all_hashes_have_two_bits() -> None:
    few = runs("merkle-disk(bits=2)", 50, 100) + runs(ALL, 5, 100)
    table = false_accepts(pd.DataFrame(few).assign(model="disks"))
    assert not table["within"].any()
    assert false_accepts.check is not None
    assert false_accepts.check(table).tolist() == [False, True]


def test_runs_of_other_kinds_are_left_out_or_refused() -> None:
    others = runs("merkle-disk", 0, 5) + runs(ALL, 0, 5, lies=3) + runs("my-own", 0, 5)
    assert false_accepts(pd.DataFrame(others + runs(ROOT, 1, 10)).assign(model="disks"))["runs"].tolist() == [
        10
    ]
    with pytest.raises(InputError, match="runs with one lie and truncated hashes"):
        false_accepts(pd.DataFrame(others).assign(model="disks"))
