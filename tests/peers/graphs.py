"""Small irregular networks for the comparisons."""

import networkx as nx


def draw_connected_graph(random, n, directed):
    """Return a random graph in which every node can reach every other."""
    while True:
        graph = nx.gnp_random_graph(n, random.uniform(0.2, 0.5), seed=random, directed=directed)
        if nx.is_strongly_connected(graph.to_directed()):
            return graph
