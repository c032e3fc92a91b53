"""The largest networks."""

import pytest
from accord.core.errors import InputError
from accord.models.networks.room import MAX_EDGES, MAX_NODES, require_room
from accord.models.networks.topologies import topologies


def test_networks_up_to_the_limits_are_allowed() -> None:
    require_room("large", MAX_NODES, MAX_EDGES)
    with pytest.raises(InputError, match="about 3e\\+08 edges exceed the limit of 1e\\+08"):
        require_room("larger", 10, 3e8)
    with pytest.raises(InputError, match="nodes exceed"):
        require_room("larger", MAX_NODES + 1, 0)


@pytest.mark.parametrize(
    "topology",
    [
        "balanced-tree(r=2, h=25)",
        "barabasi-albert(n=60000000, m=1)",
        "barbell(m1=11000)",
        "circulant(n=60000000, offsets=[1])",
        "complete(n=60000000)",
        "complete-bipartite(a=11000, b=11000)",
        "erdos-renyi(n=60000000, p=0)",
        "gnm(n=10000000, m=110000000)",
        "grid(rows=8000, columns=8000)",
        "harary(k=2, n=60000000)",
        "hypercube(d=24)",
        "path(n=60000000)",
        "random-geometric(n=1000000, radius=0.1)",
        "random-regular(n=60000000, d=2)",
        "ring(n=60000000)",
        "star(n=60000000)",
        "stochastic-block(sizes=[30000000, 30000000])",
        "torus(rows=8000, columns=8000)",
        "watts-strogatz(n=60000000, k=2)",
        "wheel(n=60000000)",
    ],
)
def test_every_topology_refuses_a_network_that_is_too_large(topology: str) -> None:
    with pytest.raises(InputError, match=r"(nodes|edges) exceed the limit"):
        topologies.choose(topology)
