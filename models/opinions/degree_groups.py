"""Degree groups: apply a user's rule with `takes_arrays`, so that each party hears one entry for each neighbour."""

from collections.abc import Callable, Mapping

import numpy as np

from ...core.array_types import Indices, Values
from .single_calls import explain_failure

__all__ = ["DegreeGroups"]


class DegreeGroups:
    """The nodes with neighbours, grouped by their number. The rule is called once for each group.

    `degrees` has the number of links on which each node listens. The links are numbered listener by listener.

    Attributes
    ----------
    links : (e,)
        The links in the order in which `apply_rule` needs their opinions and weights. Some occur twice.

    Examples
    --------
    The ends of a path of three nodes form one group, and the middle node another.

    >>> DegreeGroups(np.array([1, 2, 1])).links.tolist()
    [0, 3, 1, 1, 2, 2]
    """

    def __init__(self, degrees: Indices) -> None:
        first_links = np.cumsum(degrees) - degrees
        hearers = [np.zeros(0, dtype=np.intp)]
        links = [np.zeros(0, dtype=np.intp)]
        # the degree, and the parts of `_hearers` and `links`
        self._groups: list[tuple[int, slice, slice]] = []

        hearer_count = link_count = 0
        for degree in np.unique(degrees[degrees > 0]).tolist():
            nodes = np.flatnonzero(degrees == degree)
            if len(nodes) == 1:  # numpy sums a single column in a different order, so add a copy of it
                nodes = nodes.repeat(2)
            hearers.append(nodes)
            links.append((first_links[nodes] + np.arange(degree)[:, None]).ravel())

            of_hearers = slice(hearer_count, hearer_count + len(nodes))
            of_links = slice(link_count, link_count + degree * len(nodes))
            self._groups.append((degree, of_hearers, of_links))
            hearer_count = of_hearers.stop
            link_count = of_links.stop

        self.links: Indices = np.concatenate(links)
        self._hearers = np.concatenate(hearers)
        self._nodes, self._places_of_nodes = np.unique(self._hearers, return_index=True)

    def find_places(self, links: Indices) -> Indices:
        """Return the first place of each of these links in the attribute `links`."""
        if not len(links):
            return links
        _, places = np.unique(self.links, return_index=True)
        return places[links]

    def apply_rule(
        self,
        update: Callable[..., Values],
        before: Values,
        heard: Values,
        weights: Values,
        extras: Mapping[str, Values],
    ) -> Values:
        """Return the next opinions of all nodes, (n, ...). Those without neighbours keep their opinions `before`.

        `update` takes the arguments of a rule. `heard` and `weights` have one row for each entry of `links`, and the
        `extras` have one row for each node.
        """
        own = before.take(self._hearers, axis=0)
        moved = np.empty_like(own)
        for degree, of_hearers, of_links in self._groups:
            size = of_hearers.stop - of_hearers.start
            heard_here = heard[of_links].reshape(degree, size, *heard.shape[1:])
            weights_here = weights[of_links].reshape(degree, size, *weights.shape[1:])
            more = {name: values[self._hearers[of_hearers]] for name, values in extras.items()}
            try:
                opinions = update(own[of_hearers], heard_here, weights_here, **more)
            except (IndexError, ValueError) as error:
                explain_failure(error, degree)
                raise
            # the slice fails for a single number, which a rule returns if it forgets `axis=0`
            moved[of_hearers] = opinions[:size]

        after = before.copy()
        after[self._nodes] = moved.take(self._places_of_nodes, axis=0)
        return after
