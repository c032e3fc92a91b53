"""Price spread: which servers have recorded the true price and which a false one, and their shares over time."""

import numpy as np
from numpy.typing import NDArray

from ....models.networks.topologies.circulant import Circulant
from ....models.networks.topologies.ring import Ring
from ....models.networks.topologies.torus import Torus
from ....models.networks.topologies.watts_strogatz import WattsStrogatz
from ...labels import plural, shortened
from ...styles.node_link import layout
from ...styles.style import BLUE, GREY, ORANGE, PURPLE, VERMILION
from ...subjects.ledger_reasons import Reasons, Vote
from . import diagram
from .entry_shares import MAX_DRAWN_SERVERS, entry_shares
from .plots import Axis, Kind, Mark, Plot, choose_link_size, ways
lazy from ....models.catalogue.price_ledger import PriceLedger

__all__ = ["price_spread"]

_LINKS = 5_000  # largest number that is drawn
_MAX_LABELLED_SERVERS = 64
_MAX_LINKS_WITH_VOTES = 250
_UNDER_WAY = 0.6  # a vote that has not yet arrived ends at this share of its link
_NEAR = 0.1  # while servers average, false prices with at most this relative error have their own mark
_STUB = 0.45  # length of each end of a link that wraps around a torus, in rows
_STOP = 0.65  # a failed claim ends at this share of its link
_BAR = 0.022  # half the length of the bar at that end, as a share of the picture
_PALE = "#b4b4b4"
_TRANSPARENT = "#00000000"
_TRUE, _FALSE, _CLOSE, _NONE = "True price", "False price", "False by at most 10 %", "No price yet"
_TRAITOR = "Traitor"
_LOOKS: dict[str, tuple[Kind, str, float]] = {  # the shapes differ too, for a page that is printed in grey
    _TRUE: ("dot", BLUE, 1.0),
    _FALSE: ("triangle", ORANGE, 1.2),
    _CLOSE: ("diamond", ORANGE, 0.8),
    _NONE: ("dot", _PALE, 0.6),
    _TRAITOR: ("ring", VERMILION, 0.9),
}


@diagram("Spreading prices", model="price-ledger", place=0, main=True)
def price_spread(model: PriceLedger) -> list[Plot]:
    """Each mark shows a server's worst entry among all deals.

    In small networks, dashed arrows are the prices that arrive in the next step. Solid arrows are the votes that a
    server has counted under `quorum`, or the proof that it has accepted under `merkle`.
    """
    shares = entry_shares(model)
    return [_network(model), shares] if model.network.n <= MAX_DRAWN_SERVERS else [shares]


def _network(model: PriceLedger) -> Plot:
    network, states = model.network, _states(model)
    where, links = _drawing(model)
    size = float(np.clip(9 / np.sqrt(network.n), 0.25, 1.5))
    are_numbered = all(str(label).isdigit() for label in network.node_labels)
    has_names = network.n <= _MAX_LABELLED_SERVERS and not are_numbered
    reasons = Reasons(model)

    marks = [Mark("line", "", GREY, links, size=choose_link_size(network.m))]
    marks.append(Mark("dot", "", GREY, where[model.traitors], (), 0.8 * size, "tooltip"))
    if model.prices and network.m <= _LINKS:
        marks += _mark_failed_claims(model, reasons, where, size)
    if network.m <= _MAX_LINKS_WITH_VOTES:
        marks += _mark_votes(model, reasons.find_counted_votes(), where, size, are_counted=True)
        marks += _mark_votes(model, reasons.find_arriving_votes(), where, size, are_counted=False)
    if network.n <= _MAX_LABELLED_SERVERS:
        names = [shortened(model.label(node), 16) for node in range(network.n)]
        marks.append(Mark("text", "", "", where, names, size, "around"))
    for state, (shape, colour, factor) in _LOOKS.items():
        nodes = np.flatnonzero(states == state).tolist()
        texts = [reasons.explain_server(node) for node in nodes]
        marks.append(Mark(shape, state, colour, where[nodes], texts, factor * size, "tooltip"))
    witnesses = where[sorted(model.witness_nodes)]
    marks.append(Mark("square", "Witness", _TRANSPARENT, witnesses, (), 1.9 * size, "tooltip", edge=GREY))

    title = f"Step {model.counted_steps}: the ledgers of {network.n:,} servers"
    if not model.prices:
        title = f"Step {model.counted_steps}: {'no negotiation ended with a deal' if model.clock else 'no deal yet'}"
    if network.m > _LINKS:
        title += f"\n{network.m:,} links, too many to draw"
    elif reasons.omits_claims:
        title += "\nToo many messages to show failed claims"
    elif reasons.unsigned:
        title += f"\n{plural(len(reasons.unsigned), 'traitor')} cannot sign a claim"
    room = 0.1 if isinstance(model.scenario.topology, Torus) else 0.08  # a torus has links beyond its border
    if has_names:
        room = 0.16
    x, y = (Axis.around("", coordinate, room, room) for coordinate in where.T)
    return Plot(title, x, y, marks, scale=(1.0, 1.3), nodes=where, fills_view=True)


def _mark_votes(
    model: PriceLedger, votes: list[Vote], where: NDArray[np.float64], size: float, *, are_counted: bool
) -> list[Mark]:
    """Return arrows for true and false votes. Those of counted votes touch their listeners."""
    noun = "opinion" if model.scenario.mechanism.converges else "vote"
    marks = []
    for is_true, word, colour in ((True, "True", BLUE), (False, "False", ORANGE)):
        links = [(vote.sender, vote.listener) for vote in votes if vote.is_true == is_true]
        if not links:
            continue
        starts, ends = where[np.transpose(links)]
        if isinstance(model.scenario.topology, Torus):
            wraps = np.abs(ends - starts).max(axis=1) > 1
            starts[wraps] = ends[wraps] + _STUB * np.sign(ends - starts)[wraps]

        if are_counted:
            mark = Mark("line", f"{word} {noun}, counted", colour, ways(starts, ends), arrows_to=1.4 * size)
        else:
            stops = starts + _UNDER_WAY * (ends - starts)
            mark = Mark("dashed", f"{word} {noun}, under way", colour, ways(starts, stops), arrows_to=0.1)
        marks.append(mark._replace(size=0.7 * size, is_transient=True))
    return marks


def _mark_failed_claims(
    model: PriceLedger, reasons: Reasons, where: NDArray[np.float64], size: float
) -> list[Mark]:
    """Return lines that lead from the senders of failed claims to a bar in front of their listeners."""
    failures = [
        ("Outvoted claim", PURPLE, reasons.find_outvoted_claims()),
        ("Rejected claim", VERMILION, reasons.find_rejections()),
    ]
    half_bar = _BAR * min(size, 1) * np.ptp(where, axis=0).max()
    marks = []
    for name, colour, links in failures:
        if not links:
            continue
        starts, ends = where[np.transpose(links)]
        along = _STOP * (ends - starts)
        if isinstance(model.scenario.topology, Torus):
            wraps = np.abs(ends - starts).max(axis=1) > 1
            along[wraps] = -_STUB * np.sign(along[wraps])

        stops = starts + along
        angles = np.arctan2(along[:, 1], along[:, 0])
        across = half_bar * np.column_stack([-np.sin(angles), np.cos(angles)])
        points = np.concatenate([ways(starts, stops), ways(stops - across, stops + across)])
        marks.append(Mark("line", name, colour, points, size=0.7 * min(size, 1.2), is_transient=True))
    return marks


def _states(model: PriceLedger) -> NDArray[np.object_]:
    """Return the state of each server, (n,). One false entry makes a ledger false, and a true ledger is complete."""
    states, audit = np.full(model.network.n, _NONE, dtype=object), model.audit
    if model.prices:
        learners, is_false = np.array(audit.learners, dtype=int), audit.is_false.any(axis=1)
        states[list(model.witness_nodes)] = _TRUE
        states[learners[audit.is_true.all(axis=1)]] = _TRUE
        states[learners[is_false]] = _FALSE
        if model.scenario.mechanism.converges:
            states[learners[is_false & (audit.errors <= _NEAR * audit.prices).all(axis=1)]] = _CLOSE
    states[model.traitors] = _TRAITOR
    return states


def _drawing(model: PriceLedger) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """Return the positions of the servers, (n, 2), and the points of a line with all links.

    A torus is a grid, whose links between opposite borders are two short ends. A ring lattice is a circle.
    """
    network, topology = model.network, model.scenario.topology
    nodes = np.arange(network.n)
    if isinstance(topology, Torus):
        where = np.column_stack([nodes % topology.columns, -(nodes // topology.columns)]).astype(float)
    elif isinstance(topology, Ring | Circulant | WattsStrogatz):
        # on a single circle, the links to the second neighbours would hide behind the first neighbours
        radii = 1 - 0.2 * (nodes % 2) if network.m > network.n else 1
        angles = 2 * np.pi * nodes / network.n
        where = np.column_stack([radii * np.sin(angles), radii * np.cos(angles)])
    else:
        where = layout(network)
    sources, targets = network.edge_list[:2] if network.m <= _LINKS else (nodes[:0], nodes[:0])
    starts, ends = where[sources], where[targets]
    if not isinstance(topology, Torus):
        return where, ways(starts, ends)
    wraps = np.abs(ends - starts).max(axis=1) > 1
    outwards = _STUB * np.sign(ends - starts)[wraps]
    stubs = ways(starts[wraps], starts[wraps] - outwards), ways(ends[wraps], ends[wraps] + outwards)
    return where, np.concatenate([ways(starts[~wraps], ends[~wraps]), *stubs])
