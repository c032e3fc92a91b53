"""Checksums of values: they follow the content, and nothing else."""

import os
import subprocess
import sys
from argparse import Namespace
from collections import Counter, OrderedDict, defaultdict, deque
from dataclasses import dataclass
from fractions import Fraction
from functools import cached_property, partial
from threading import Lock
from types import MappingProxyType, SimpleNamespace
from typing import Any

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.experiments.user_code.origins import INCOMPLETE
from accord.experiments.user_code.value_checksums import compute_value_checksum
from pydantic import BaseModel
from scipy import sparse, stats


@dataclass(slots=True)
class Slotted:
    rate: Any


class Settings(BaseModel):
    rate: int


@dataclass
class Network:
    rate: Any

    @cached_property
    def twice(self) -> Any:
        return 2 * self.rate


KINDS: list[Any] = [
    Slotted,
    Network,
    Fraction,
    np.float32,
    np.random.default_rng,
    nx.path_graph,
    stats.norm,
    lambda k: Settings(rate=k),
    lambda k: Namespace(rate=k),
    lambda k: SimpleNamespace(inner={"a": [{"x", "y", k}]}),
    lambda k: MappingProxyType({"a": k}),
    lambda k: Counter(a=k),
    lambda k: OrderedDict(a=k),
    lambda k: defaultdict(list, a=[k]),
    lambda k: deque([k]),
    lambda k: np.r_[np.zeros(2000), k, np.zeros(2000)],
    lambda k: np.ma.array([0, 0], mask=[k == 1, False]),
    lambda k: pd.DataFrame({"name": ["a", "b"], "rate": [0, k]}),
    lambda k: pd.DataFrame({"rate": [0]}, index=[k]),
    lambda k: pd.Series([k], dtype="category"),
    lambda k: sparse.csr_array([[0, k]]),
    lambda k: partial(max, k),
    lambda k: lambda: k,
    lambda k: lambda rate=k: rate,
    lambda k: Network(k).__repr__,
    lambda k: {"a": k}.get,
]


@pytest.mark.parametrize("made", KINDS)
def test_a_checksum_follows_the_content(made: Any) -> None:
    first, same, other = (compute_value_checksum(made(k)) for k in (1, 1, 2))
    assert first == same != other
    assert INCOMPLETE not in first


def test_caches_and_the_global_random_numbers_do_not_count() -> None:
    graph, network, normal = nx.path_graph(3), Network(1), stats.norm()
    before = compute_value_checksum([graph, network, normal])
    assert (graph.degree[0], network.twice, normal.rvs() < 99) == (1, 2, True)
    assert compute_value_checksum([graph, network, normal]) == before


def test_the_rest_of_an_object_with_a_lock_counts() -> None:
    first, other = (compute_value_checksum(Network([k, Lock()])) for k in (1, 2))
    assert first != other
    assert first.endswith(INCOMPLETE)


@pytest.mark.heavy
def test_the_order_of_sets_does_not_count() -> None:
    code = (
        "from accord.experiments.user_code.value_checksums import compute_value_checksum\n"
        "print(compute_value_checksum([{'a': {*'abcdef', frozenset('xyz')}}, lambda x: x in {'a', 'b', 'c', 'd'}]))"
    )
    first, second = (
        subprocess.check_output([sys.executable, "-c", code], env={**os.environ, "PYTHONHASHSEED": seed})
        for seed in "12"
    )
    assert first == second
