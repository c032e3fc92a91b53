"""Settlement: the bids and the price, the servers' votes, the chain of blocks, and the proof of one transfer."""

from typing import TYPE_CHECKING, Any

import numpy as np

from ...labels import number, party_name, plural, shortened
from ...styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from . import diagram
from .sketch import Sketch, Stroke, Text
from .traced_run import first_of

if TYPE_CHECKING:
    from ....models.catalogue.settlement import Settlement

__all__ = ["settled_blocks"]

_PERIODS, _SERVERS, _BIDS = 4, 7, 40  # largest numbers that are drawn; bids for each side
_LEFT, _RIGHT, _TOP = 0.2, 0.72, 0.07  # the frame of the bids
_PALE = "#c8c8c8"


@diagram("From bids to blocks", model="settlement", place=0, main=True)
def settled_blocks(model: "Settlement") -> Sketch:
    """Bids give a price, servers vote on a block with the deals, and a proof shows that a deal is in the block."""
    outcome = model.outcome()
    title = f"Period {model.clock}: {plural(outcome['trades'], 'deal')} settled"
    if outcome["lies"]:
        title += f", {outcome['lies_caught']:,} of {plural(outcome['lies'], 'lie')} caught"
    sketch = Sketch([f"{title}.", _harm(model, outcome)], scale=(1.2, 1.55))
    # if all servers are honest and agree, one row is enough, and the bids get the room
    has_rows = bool(outcome["faulty"] or outcome["missed_blocks"])
    _bids(sketch, model, 0.33 if has_rows else 0.62)
    _ledger(sketch, model, has_rows=has_rows)
    sketch.texts.append(Text((0, 0.98), f"4. {_proof(model)}", "left"))
    return sketch


def _harm(model: "Settlement", outcome: dict[str, Any]) -> str:
    """Return a sentence about the worst thing that went wrong; empty if nothing did."""
    if outcome["stolen"]:
        return f"Traitors have stolen {plural(outcome['stolen'], 'unit')}."
    if outcome["missed_blocks"]:
        failed = f"{plural(outcome['missed_blocks'], 'block')} failed"
        servers = model.committee.servers
        n = servers.network.n
        f = servers.party_setup.f
        voters = int(np.count_nonzero(servers.simulation.sent[:n]))
        if model.committee.votes and voters < n - f and not servers.scenario.protocol.unproven(n, f):
            return f"{failed} with {plural(voters, 'vote')}; {n - f} would be enough."
        return f"{failed}."
    if model.clock and abs(outcome["price_bias"]) >= 0.005:
        return f"The price is {model.price:.2f}, but the true price is {model.equilibrium.price:.2f}."
    return ""


def _list_bids(model: "Settlement", *, of_buyers: bool) -> list[tuple[int, int, float, float]]:
    """Return the node, the unit, and the least and the greatest price of each bid of one side, the best bid first.

    Before the first period, the bids are the true values or costs.
    """
    bids: list[tuple[int, int, float, float]] = []
    if model.clock:
        bids += model.search.heard
    else:
        for node, worths in enumerate(model.endowments.worths):
            bids += [(node, unit, worth, worth) for unit, worth in enumerate(worths)]
    of_side = [bid for bid in bids if model.endowments.buys[bid[0]] == of_buyers]
    return sorted(of_side, key=lambda bid: bid[2], reverse=of_buyers)


def _bids(sketch: Sketch, model: "Settlement", bottom: float) -> None:
    """Add the bids of buyers in falling order, those of sellers in rising order, the price and the true price."""
    low, high = model.schedules.low, model.schedules.high
    liars = set(model.liars.tolist())
    worths = model.endowments.worths

    def y(price: float) -> float:
        return float(bottom - (bottom - _TOP) * np.clip((price - low) / (high - low or 1), 0, 1))

    buyers = _list_bids(model, of_buyers=True)
    sellers = _list_bids(model, of_buyers=False)
    most = max(len(buyers), len(sellers), 1)
    for side, colour, meaning, shift in ((buyers, BLUE, "buyer", 0.4), (sellers, ORANGE, "seller", 0.6)):
        sketch.key[meaning] = colour
        for place, (node, unit, least, greatest) in list(enumerate(side))[:: -(-most // _BIDS)]:
            x = _LEFT + (_RIGHT - _LEFT) * (place + shift) / most
            for price in {least, greatest}:
                sketch.dot((x, y(price)), colour, 7, is_traitor=node in liars)
                if node in liars:
                    truth = worths[node][min(unit, len(worths[node]) - 1)]
                    if price != truth:
                        sketch.strokes.append(Stroke((x, y(truth)), (x, y(price)), VERMILION, 1.5))
                        sketch.key["lie"] = VERMILION

    sketch.strokes.append(Stroke((_LEFT, _TOP), (_LEFT, bottom)))
    sketch.texts += [Text((_LEFT - 0.01, y(end)), number(end), "right", size=10) for end in (low, high)]
    heading = "Bids, one for each unit" if model.clock else "True values and costs, before the first bid"
    convicted = len(liars.intersection(model.evidence))
    if convicted:
        heading = f"Bids; those of {plural(convicted, 'convicted trader')} count no more"
    sketch.texts += [
        Text((0, 0.02), f"1. {heading}", "left"),
        Text((_LEFT - 0.04, y((low + high) / 2)), "money", "right"),
    ]

    lines = [("true price", model.equilibrium.price, GREEN)]
    if model.clock:
        lines.append(("price", model.price, PURPLE))
    lines = [(name, price, colour) for name, price, colour in lines if np.isfinite(price)]
    for name, price, colour in lines:
        sketch.strokes.append(Stroke((_LEFT, y(price)), (_RIGHT, y(price)), colour, 2))
        is_lower = (price, name) < max((other_price, other_name) for other_name, other_price, _ in lines)
        away = 0.02 if is_lower else -0.02  # from the other text
        sketch.texts.append(Text((_RIGHT + 0.01, y(price) + away), f"{name} {price:.2f}", "left"))


def _ledger(sketch: Sketch, model: "Settlement", *, has_rows: bool) -> None:
    """Add a column for the latest periods, or those with thefts: what each server entered, and the block."""
    committee = model.committee
    servers = committee.servers
    n = servers.network.n
    faulty = set(servers.traitors.tolist())
    shown = first_of(_SERVERS if has_rows else 1, sorted(faulty)[:3], servers.honest_servers, range(n))

    top = 0.47 if has_rows else 0.76
    width = (1 - _LEFT) / _PERIODS
    height = (0.81 - top) / len(shown)
    rows = {server: top + height * (place + 0.5) for place, server in enumerate(shown)}
    which = f"{len(shown)} of the {n} servers" if has_rows and len(shown) < n else "the servers"
    sketch.texts += [
        Text((0, top - 0.08), f"2. Did {which} agree on the traders' block?", "left"),
        Text((_LEFT - 0.04, 0.88), "3. Ledger", "right"),
    ]

    entered = {}
    for server, y in rows.items():
        name = shortened(party_name(servers.label(server), "server"), 12) if has_rows else "servers"
        sketch.name((_LEFT - 0.02, y), name, is_traitor=server in faulty)
        entered[server] = {entry.number: entry.value for entry in servers.ledger(server) if entry is not None}

    stolen = [0, *model.clearing.stolen]
    missing = model.clearing.missing
    latest = range(model.clock, 0, -1)
    periods = first_of(_PERIODS, latest[:1], (period for period in latest if stolen[period]), latest)
    for column, period in enumerate(periods):
        x = _LEFT + (column + 0.5) * width
        proposed, alone = committee.proposals[period - 1]
        sketch.texts.append(Text((x, top - 0.025), f"period {period}", size=10))
        for server, y in rows.items():
            value = proposed if server == alone or not has_rows else entered[server].get(period - 1)
            colour, text = (GREEN, "yes") if value == proposed else (VERMILION, "other")
            if committee.votes and server in faulty and not servers.simulation.sent[server]:
                colour, text = VERMILION, "no vote"
            elif server in committee.liars and (committee.votes or server == alone):
                colour, text = VERMILION, "lies"
            elif value is None:
                colour, text = _PALE, "waits" if period in missing and server not in faulty else "–"
            sketch.box((x, y), (0.84 * width, 0.88 * height), colour, text)

        if period in missing:
            sketch.box((x, 0.88), (0.84 * width, 0.1), _PALE, "no block")
            continue
        earlier_gaps = sum(gap < period for gap in missing)
        header = model.book.blocks[period - 1 - earlier_gaps].header
        is_false = any(when == period and not nodes for when, nodes, _ in model.lies.believed)
        colour, meaning = (VERMILION, "false block") if is_false else (PURPLE, "block")
        sketch.box((x, 0.88), (0.84 * width, 0.1), colour, meaning=meaning)
        content = f"{stolen[period]} stolen" if stolen[period] else plural(header.size, "transfer")
        for y, text in ((0.855, f"block {header.height}"), (0.905, content)):
            sketch.texts.append(Text((x, y), text, colour=BLACK, size=10))
        if period - 1 in periods:
            ends = (x - 0.42 * width, 0.88), (x - 0.58 * width, 0.88)
            sketch.strokes.append(Stroke(*ends, GREY, 1.5, is_arrow=True))


def _proof(model: "Settlement") -> str:
    """Check the receipt for the first transfer of the latest block that has one, and return the result."""
    block = next((block for block in reversed(model.book.blocks) if len(block.transfers)), None)
    if block is None or not model.scenario.proofs:
        return "No transfer has been settled." if model.scenario.proofs else "Traders check no proofs."
    result = "rejected" if block.receipt(0).failure(block.header) else "✓ accepted"
    return f"Proof of a transfer in block {block.header.height}: {result}"
