"""Forwarding: what traders hear if they forward the messages of others, and some of them lie.

Every trader forwards all messages, so that all traders hear each other on any connected network. A trader that lies in
its messages forwards nothing that is true. Honest traders still hear each other if they are connected without it.

Signatures prevent that anybody changes a message. Without them, a trader believes the first copy of each message that
it hears. A lying trader on the shortest path can then put its own lie in place of the message.

A lying trader can tell each listener something else, also if the listener is not its neighbour. This is the worst case:
the liars send every message so late that listeners can compare what they heard only after they have used it.
"""

import numpy as np
from numpy.typing import NDArray
from scipy.sparse.csgraph import shortest_path

from ...agents.conducts import Conduct
from ...agents.conducts._crashes import changes_quotes
from ...agents.conducts._several import map_nodes_to_conducts
from ..deals.quotes import quoted
from ..networks.network import Network

__all__ = ["Forwarding"]

Values = NDArray[np.float64]
Nodes = NDArray[np.intp]
Mask = NDArray[np.bool_]


class Forwarding:
    """The messages of traders on a network, each of which reaches all traders that it can reach.

    If the conduct does not change quotes, traitors send and forward the truth, as they also do until a crash.
    `believed` has the lowest and the highest credible number. A number outside this range counts as the nearer end.
    With `signed`, traders check signatures.

    Attributes
    ----------
    liars : (k,)
        Nodes of the traitors that lie in their messages, as of the latest step.
    camp : (n,)
        Number of the group of traders to which each trader belongs. Honest traders in the same group can compare what
        they heard. There is only one group if the honest traders are connected. Liars belong to the group -1.
    direct : bool
        Whether all traders are neighbours, so that they need not forward messages.
    copies : int
        How often a message is sent until all traders have it: once to each other trader if it is sent directly, and
        otherwise once over each link in each direction.
    """

    def __init__(
        self,
        network: Network,
        traitors: Nodes,
        conduct: Conduct,
        believed: tuple[float, float],
        luck: np.random.Generator,
        signed: bool,
    ) -> None:
        self._conduct = conduct
        self._believed = believed
        self._luck = luck
        self.signed = signed
        self._network = network
        self._conducts = map_nodes_to_conducts(conduct, traitors)
        self._honest = np.delete(np.arange(network.n), traitors)
        self.direct = network.m == network.n * (network.n - 1) // 2
        self.copies = network.n - 1 if self.direct else 2 * network.m
        self._set_liars(self._find_liars(step=1))

    def _find_liars(self, step: int) -> Nodes:
        """Return the traitors that may send false numbers in a step, or may be silent."""
        liars = [node for node, conduct in self._conducts.items() if changes_quotes(conduct, step)]
        return np.array(liars, dtype=np.intp)

    def _set_liars(self, liars: Nodes) -> None:
        """Store who lies now, and work out the camps and the routes of messages that follow from this."""
        network = self._network
        is_liar = np.isin(np.arange(network.n), liars)

        # The origin of a message is the trader whose words reach the listener in the speaker's name: the speaker
        # itself, a liar that has replaced the message, or -1 if nothing arrives. `_origins` has a matrix
        # (speaker, listener) of origins for each copy of a message, in the order in which listeners try the copies.
        self._origins: list[Nodes]
        if self.direct or not len(liars):
            components = np.zeros(network.n, dtype=np.intp)
            self._origins = []  # no liar stands between two traders, so all messages arrive unchanged
        else:
            components = _find_honest_components(network, is_liar)
            true_copy = _trace_true_copies(network, is_liar, components)
            if self.signed:
                self._origins = [true_copy]
            else:
                first_copy = _trace_first_copies(network, is_liar)
                self._origins = [first_copy, true_copy]

        self.liars = liars
        self.camp = _number_camps(components, is_liar)

    def heard(self, step: int, said: Values, opening: Values) -> Values:
        """Return what each trader hears, (speaker, listener); NaN is silence.

        Steps count from 1. `said` and `opening` have the number that each trader would say if it were honest, now and
        at the start.
        """
        # A traitor that crashes is honest until then. Afterwards it is silent and forwards nothing, so it joins the
        # liars, and the routes change.
        liars = self._find_liars(step)
        if len(liars) != len(self.liars):
            self._set_liars(liars)

        n = len(said)
        shape = len(self.liars), n
        # Entry (speaker, listener) is what the speaker tells the listener. Only the rows of liars vary.
        told = np.repeat(said[:, None], n, axis=1)
        if len(self.liars):
            lies = quoted(
                self._conduct,
                self._luck,
                step,
                speakers=self.liars[:, None],
                own=np.broadcast_to(said[self.liars, None], shape),
                opening=np.broadcast_to(opening[self.liars, None], shape),
                listener=np.broadcast_to(said, shape),
                believed=self._believed,
                honest=said[self._honest],
                turn=np.broadcast_to(np.linspace(0, 1, n), shape),  # each listener's rank, from 0 to 1
            )
            told[self.liars] = np.clip(lies, *self._believed)
        if not self._origins:
            return told

        # A listener believes the first copy that is not silence.
        heard = np.full((n, n), np.nan)
        listeners = np.arange(n)
        for origin in self._origins:
            told_by_origin = told[origin, listeners]  # (speaker, listener)
            fills_silence = np.isnan(heard) & (origin >= 0)
            heard = np.where(fills_silence, told_by_origin, heard)
        return heard


def _find_honest_components(network: Network, is_liar: Mask) -> Nodes:
    """Return the number of each trader's component in the network without the links of liars. Each liar is alone."""
    sources, targets, _ = network.edge_list
    touches_liar = is_liar[sources] | is_liar[targets]
    return network.with_links(~touches_liar).components.astype(np.intp)


def _number_camps(components: Nodes, is_liar: Mask) -> Nodes:
    """Return each trader's camp. The components of honest traders are numbered 0, 1, 2, ..., and liars get -1."""
    _, honest_camps = np.unique(components[~is_liar], return_inverse=True)
    camps = np.full(len(components), -1, dtype=np.intp)
    camps[~is_liar] = honest_camps
    return camps


def _trace_true_copies(network: Network, is_liar: Mask, components: Nodes) -> Nodes:
    """Return the origins of the copies that no liar has changed: the speaker if such a copy arrives, and else -1."""
    # A speaker reaches its own component and those of its neighbours, whose members then pass the message on.
    nodes = np.arange(network.n)
    reaches_component = np.zeros((network.n, components.max() + 1), dtype=bool)  # (speaker, component)
    reaches_component[nodes, components] = True
    speakers, neighbours = network.rows, network.indices  # each link appears once in each direction
    reaches_component[speakers, components[neighbours]] = True

    reaches_listener = reaches_component[:, components]  # (speaker, listener)
    reaches_listener[:, is_liar] = True  # the liars tell each other everything
    return np.where(reaches_listener, nodes[:, None], -1)


def _trace_first_copies(network: Network, is_liar: Mask) -> Nodes:
    """Return the origins of the copies that take a shortest path: the last liar on the way, or else the speaker."""
    distances, predecessors = shortest_path(
        network.adjacency, directed=False, unweighted=True, return_predecessors=True
    )

    # Neighbours hear the speaker itself. Each more distant listener hears the trader before it on the path.
    origins = np.repeat(np.arange(network.n)[:, None], network.n, axis=1)
    for distance in range(2, int(distances.max()) + 1):
        speakers, listeners = np.nonzero(distances == distance)
        forwarders = predecessors[speakers, listeners]
        origins_at_forwarders = origins[speakers, forwarders]
        origins[speakers, listeners] = np.where(is_liar[forwarders], forwarders, origins_at_forwarders)
    return origins
