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
from scipy.sparse import csr_array
from scipy.sparse.csgraph import connected_components, shortest_path

from ...agents.conducts import Conduct
from ...agents.conducts._crashes import changes_quotes
from ...agents.conducts._several import map_nodes_to_conducts
from ..deals.quotes import quoted
from ..networks.network import Network

__all__ = ["Forwarding"]

Values = NDArray[np.float64]
Nodes = NDArray[np.intp]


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
        liars = [node for node, conduct in self._conducts.items() if changes_quotes(conduct, step)]
        return np.array(liars, dtype=np.intp)

    def _set_liars(self, liars: Nodes) -> None:
        """Store who lies now, and work out the camps and the routes of messages that follow from this."""
        self.liars = liars
        self.camp = np.zeros(self._network.n, dtype=np.intp)
        # Entry (speaker, listener) of each matrix is the trader whose words reach the listener in the speaker's name,
        # or -1 for nobody. A later matrix counts only where the earlier ones give silence. Without any matrix, all
        # traders hear each other unchanged.
        self._origins: list[Nodes] = []
        if len(liars) and not self.direct:
            self._route_messages(self._network)
        # Number the camps of honest traders from 0, without gaps. `np.unique` gives the liars the number 0 if there are
        # any, so all numbers are then lowered by one.
        self.camp[self.liars] = -1
        _, self.camp = np.unique(self.camp, return_inverse=True)
        if len(self.liars):
            self.camp = self.camp - 1

    def _route_messages(self, network: Network) -> None:
        """Set `camp` and `_origins`: who hears whom, and whose words a trader believes without signatures."""
        nodes = np.arange(network.n)
        is_liar = np.isin(nodes, self.liars)
        ends = np.array([network.rows, network.indices])  # one column for each link, with its two nodes
        touches_liar = is_liar[ends].any(axis=0)
        honest_ends = ends[:, ~touches_liar]
        shape = network.n, network.n
        links = csr_array((np.ones(ends.shape[1]), ends), shape=shape)
        honest_links = csr_array((np.ones(honest_ends.shape[1]), honest_ends), shape=shape)
        _, components = connected_components(honest_links, directed=False)
        self.camp = components.astype(np.intp)

        # A listener hears a speaker if the speaker is an honest member of its camp, or a neighbour of such a member.
        is_member = np.zeros((network.n, self.camp.max() + 1))  # (trader, camp)
        is_member[nodes, self.camp] = ~is_liar
        n_member_neighbours = links @ is_member  # (speaker, camp)
        reaches_camp = (n_member_neighbours + is_member) > 0
        hears = reaches_camp[:, self.camp]  # (speaker, listener)
        hears[:, is_liar] = True  # the liars tell each other everything
        self._origins = [np.where(hears, nodes[:, None], -1)]
        if self.signed:
            return

        # The first copy of a message takes a shortest path. It has the words of the last liar that forwarded it, if
        # there is one, and otherwise those of the speaker.
        distances, predecessors = shortest_path(
            links, directed=False, unweighted=True, return_predecessors=True
        )
        first_origin = np.repeat(nodes[:, None], network.n, axis=1)
        # Neighbours hear the speaker itself. Each more distant listener hears the trader before it on the path.
        for distance in range(2, int(distances.max()) + 1):
            speakers, listeners = np.nonzero(distances == distance)
            forwarder = predecessors[speakers, listeners]
            first_origin[speakers, listeners] = np.where(
                is_liar[forwarder], forwarder, first_origin[speakers, forwarder]
            )
        self._origins.insert(0, first_origin)

    def heard(self, step: int, said: Values, opening: Values) -> Values:
        """Return what each trader hears, (speaker, listener); NaN is silence.

        Steps count from 1. `said` and `opening` have the number that each trader would say if it were honest, now and
        at the start.
        """
        liars = self._find_liars(step)
        if len(liars) != len(self.liars):  # some traitors have crashed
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

        heard = np.full((n, n), np.nan)
        for origin in self._origins:
            told_by_origin = told[origin, np.arange(n)]  # (speaker, listener)
            fills_silence = np.isnan(heard) & (origin >= 0)
            heard = np.where(fills_silence, told_by_origin, heard)
        return heard
