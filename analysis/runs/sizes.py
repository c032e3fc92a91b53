"""The number of parties of each run, as a column of its own.

The text of a network includes its size, as in "ring(n=5)". To draw one curve for all rings against their size, a figure
needs "ring" and 5 in separate columns. The functions need a frame from `scenarios.described`, which writes out the
network of each run, even if it is the default.
"""

import re

import pandas as pd

from ...core.frame_types import IntSeries, TextSeries
from .frames import number_groups

__all__ = ["count_parties", "number_networks", "read_network_kinds", "separate_sizes"]

_SIZE = re.compile(
    r"(?<=\()n=\d+(, )?"  # `n` as the first parameter, as in "ring(n=5)"
    r"|, n=\d+(?=[,)])"  # or as a later one, as in "harary(k=3, n=7)"
)


def count_parties(runs: pd.DataFrame) -> IntSeries:
    """Return the number of parties of each run. The frame must come from `described`.

    Failed runs do not record this number. For these runs, it is taken from another run on the same network, or is 0 if
    all runs on this network failed.
    """
    nodes = runs["nodes"].astype("Int64")  # if runs failed, the dtype of this column is object
    nodes_on_same_network = nodes.groupby(runs["network"]).transform("first")  # skips missing values
    return nodes.fillna(nodes_on_same_network).fillna(0).astype(int)


def number_networks(runs: pd.DataFrame) -> IntSeries:
    """Return a number for each run, which is equal for runs with the same network and the same number of parties."""
    return number_groups(runs, runs.columns.intersection(["network", "nodes"]))


def read_network_kinds(runs: pd.DataFrame) -> TextSeries:
    """Return the name of each run's network, without its parameters.

    >>> read_network_kinds(pd.DataFrame({"network": ["grid(rows=2, columns=3)", "karate"]})).tolist()
    ['grid', 'karate']
    """
    positions, texts = pd.factorize(runs["network"], use_na_sentinel=False)
    kinds = pd.Series([str(text).partition("(")[0] for text in texts])
    return kinds.take(positions).set_axis(runs.index)


def separate_sizes(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs with their number of parties in the column `nodes`, and not in the texts of their networks.

    Networks of one kind then have the same text. The frame must come from `described`.

    >>> runs = pd.DataFrame({"network": ["harary(k=3, n=7)", "harary(k=3, n=9)", "ring(n=5)"], "nodes": [7, 9, 5]})
    >>> separate_sizes(runs)["network"].tolist()
    ['harary(k=3)', 'harary(k=3)', 'ring']
    """
    texts = {text: _SIZE.sub("", str(text)).removesuffix("()") for text in runs["network"].unique()}
    return runs.assign(nodes=count_parties(runs), network=runs["network"].map(texts))
