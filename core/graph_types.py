"""Names for the types of networkx, for hints. As with `frame_types`, only type checkers understand their brackets."""

from collections.abc import Hashable
from typing import Any

lazy import networkx as nx

__all__ = ["AnyGraph", "DiGraphOf"]

type AnyGraph = nx.Graph[Any]
type DiGraphOf[Node: Hashable] = nx.DiGraph[Node]
