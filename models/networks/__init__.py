"""Build networks from topologies, real data or files, and compute their matrices, spectra and optimal weights.

>>> from accord.models.networks import network, spectrum, weights
>>> network("ring(n=10)")
<Network ring(n=10): 10 nodes, 10 edges>
"""

from collections.abc import Mapping
from os import PathLike
from typing import Any

import numpy as np

from ...agents.errors import InputError
from .built import build
from .network import Network
from .spectrum import spectrum
from .topologies import Topology, topologies
from .weights import weights

# Most of these objects have the same name as their module. When Python first loads a module, it assigns the module to
# this name in the package. A later first load would therefore replace the object. To prevent this, all modules are
# loaded here, before the objects get their names.
__all__ = ["Network", "build", "network", "spectrum", "topologies", "weights"]


def network(choice: Any, *, rng: "int | np.random.Generator | None" = None, **parameters: Any) -> Network:
    """Build a network from a topology, a file, a graph, a matrix or a list of edges.

    Parameters
    ----------
    choice
        The source of the network. A topology can be given as a name (``"karate"``), as a text with parameters
        (``"ring(n=20)"``) or as an object. Other sources are the path of a file, a networkx graph, an adjacency matrix
        and a list of edges. A `Network` is returned unchanged if it is connected. The result is directed if the graph
        or file is. With ``directed=True``, a matrix or a list of edges has directions, too.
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
    elif not isinstance(choice, str | PathLike | Mapping | Topology):
        given: Any = topologies["given"]
        topology = given(choice, **parameters)  # `directed` says how to read a matrix
    else:
        topology = topologies.choose(choice)
        if parameters:
            topology = topology.but(**parameters)
    try:
        generator = np.random.default_rng(rng)
    except (TypeError, ValueError):
        raise InputError(
            f"rng={rng!r:.80} is not valid; use an integer >= 0, a numpy Generator, or None"
        ) from None
    built: Network = topology.build(generator)
    return built
