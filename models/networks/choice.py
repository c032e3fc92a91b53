"""Build the network that a name, a topology, a file or a graph stands for."""

from collections.abc import Mapping
from dataclasses import replace
from os import PathLike
from typing import Any

import numpy as np

from ...core.errors import InputError
from .network import Network
from .standstill import note_built
from .topologies import Topology, topologies
from .topologies._function import is_function

__all__ = ["network"]


def network(choice: Any, *, rng: int | np.random.Generator | None = None, **parameters: Any) -> Network:
    """Build a network from a topology, a file, a graph, a matrix or a list of edges.

    If the links change, as with ``"failing(of=karate)"``, `Network.advanced` returns the network of the next step. A
    Mesa model that never calls this method gets a `NoEffectWarning`.

    Parameters
    ----------
    choice
        The source of the network. A topology can be given as a name (``"karate"``), as a text with parameters
        (``"ring(n=20)"``) or as an object. Other sources are the path of a file, a networkx graph, an adjacency matrix
        and a list of edges. A connected `Network` is returned as it was before its first step. The result is directed
        if the graph or file is. With ``directed=True``, a matrix or a list of edges has directions, too.
    rng
        Seed or generator for a random topology. The same seed gives the same network. None means a new random seed.
    **parameters
        Parameters of the topology. They take precedence over the parameters in `choice`.

    Raises
    ------
    InputError
        If the topology or the file does not exist, a parameter is unknown or out of bounds, or the network is not
        connected. With ``connected="any"``, the network need not be connected.

    Examples
    --------
    >>> network("watts-strogatz", n=100, k=4, p=0.1, rng=1)
    <Network watts-strogatz: 100 nodes, 200 edges>
    >>> network([("Ada", "Bob"), ("Bob", "Cleo")]).degrees.tolist()
    [1, 2, 1]
    >>> network([("Ada", "Bob"), ("Bob", "Cleo")], directed=True)
    <Network given: 3 nodes, 2 arcs>
    """
    if isinstance(choice, str) and choice in topologies:
        topology = topologies[choice](**parameters)
    elif not isinstance(choice, str | PathLike | Mapping | Topology) and not is_function(choice):
        given: Any = topologies["given"]
        topology = given(choice, **parameters)  # `directed` says how to read a matrix
    else:
        topology = topologies.choose(choice)
        if parameters:
            topology = topology.but(**parameters)
    try:
        generator = np.random.default_rng(rng)
    except TypeError, ValueError:
        raise InputError(
            f"rng={rng!r:.80} is not valid", "use an integer >= 0, a numpy Generator, or None"
        ) from None
    built: Network = topology.build(generator)
    if built.changes is None:
        return built
    note_built(built.name)
    return replace(built, initial=built)
