"""Settlement: the bids and the price, the servers' votes, the chain of blocks, and the proof of one transfer."""

from math import ceil
from typing import Any, NamedTuple

import numpy as np

from ...labels import number, party_name, plural, shortened
from ...styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from . import diagram
from .sketch import Sketch, Stroke, Text
from .traced_run import first_of
lazy from ....models.catalogue.settlement import Settlement

__all__ = ["settled_blocks"]

# The largest numbers that are drawn. The limit for bids applies to buyers and to sellers separately.
_MAX_PERIODS, _MAX_SERVERS, _MAX_BIDS = 4, 7, 40
# The coordinates of a sketch run from 0 to 1, from left to right and from top to bottom.
_LEFT, _RIGHT, _TOP = 0.2, 0.72, 0.07  # the frame of the bids
_LEDGER_Y = 0.88  # the middle of the row of blocks
_PALE = "#c8c8c8"


@diagram("From bids to blocks", model="settlement", place=0, main=True)
def settled_blocks(model: Settlement) -> Sketch:
    """Bids give a price, servers vote on a block with the deals, and a proof shows that a deal is in the block."""
    outcome = model.outcome()
    title = f"Period {model.clock}: {plural(outcome['trades'], 'deal')} settled"
    if outcome["lies"]:
        title += f", {outcome['lies_caught']:,} of {plural(outcome['lies'], 'lie')} caught"
    sketch = Sketch([f"{title}.", _describe_harm(model, outcome)], scale=(1.2, 1.55))
    # if all servers are honest and agree, one row is enough, and the bids get the room
    has_server_rows = bool(outcome["faulty"] or outcome["missed_blocks"])
    _draw_bids(sketch, model, bottom=0.33 if has_server_rows else 0.62)
    _draw_ledger(sketch, model, has_server_rows=has_server_rows)
    sketch.texts.append(Text((0, 0.98), f"4. {_describe_proof(model)}", "left"))
    return sketch


def _describe_harm(model: Settlement, outcome: dict[str, Any]) -> str:
    """Return a sentence about the worst thing that went wrong; empty if nothing did."""
    if outcome["stolen"]:
        return f"Traitors have stolen {plural(outcome['stolen'], 'unit')}."
    if outcome["missed_blocks"]:
        failed = f"{plural(outcome['missed_blocks'], 'block')} failed"
        servers = model.committee.servers
        n = servers.network.n
        f = servers.party_setup.f  # the number of faulty servers that the protocol is set to tolerate
        voters = int(np.count_nonzero(servers.simulation.sent[:n]))  # servers that have sent any message
        has_too_few_votes = model.committee.votes and voters < n - f
        # The number n - f is stated only if the protocol's thresholds are the proven ones.
        if has_too_few_votes and not servers.scenario.protocol.unproven(n, f):
            return f"{failed} with {plural(voters, 'vote')}; {n - f} would be enough."
        return f"{failed}."
    if model.clock and abs(outcome["price_bias"]) >= 0.005:  # half of the last printed digit
        return f"The price is {model.price:.2f}, but the true price is {model.equilibrium.price:.2f}."
    return ""


class _Bid(NamedTuple):
    """The least and the greatest price that a trader has bid for one of its units."""

    node: int
    unit: int
    least: float
    greatest: float


def _list_bids(model: Settlement, *, of_buyers: bool) -> list[_Bid]:
    """Return the bids of one side, the best bid first. Before the first period, they are the true values or costs."""
    bids: list[_Bid] = []
    if model.clock:
        bids += [_Bid(*bid) for bid in model.search.heard]
    else:
        for node, worths in enumerate(model.endowments.worths):
            bids += [_Bid(node, unit, worth, worth) for unit, worth in enumerate(worths)]
    side_bids = [bid for bid in bids if model.endowments.buys[bid.node] == of_buyers]
    return sorted(side_bids, key=lambda bid: bid.least, reverse=of_buyers)


def _draw_bids(sketch: Sketch, model: Settlement, bottom: float) -> None:
    """Add the bids of buyers in falling order, those of sellers in rising order, the price and the true price."""
    low, high = model.schedules.low, model.schedules.high
    liars = set(model.liars.tolist())
    worths = model.endowments.worths

    def y(price: float) -> float:
        """Return the vertical position of a price. Prices outside the range lie on the edge of the frame."""
        share_of_range = np.clip((price - low) / ((high - low) or 1), 0, 1)
        return float(bottom - (bottom - _TOP) * share_of_range)

    buyers = _list_bids(model, of_buyers=True)
    sellers = _list_bids(model, of_buyers=False)
    longer_side = max(len(buyers), len(sellers), 1)
    stride = ceil(longer_side / _MAX_BIDS)
    # Each rank has a column. The shift is the position within it, so that buyers stand to the left of sellers.
    for bids, colour, meaning, shift in ((buyers, BLUE, "buyer", 0.4), (sellers, ORANGE, "seller", 0.6)):
        sketch.key[meaning] = colour
        for rank, (node, unit, least, greatest) in list(enumerate(bids))[::stride]:
            x = _LEFT + (_RIGHT - _LEFT) * (rank + shift) / longer_side
            for price in {least, greatest}:
                sketch.dot((x, y(price)), colour, 7, is_traitor=node in liars)
                if node in liars:  # a red line leads from the true value or cost to the false bid
                    truth = worths[node][min(unit, len(worths[node]) - 1)]
                    if price != truth:
                        sketch.strokes.append(Stroke((x, y(truth)), (x, y(price)), VERMILION, 1.5))
                        sketch.key["lie"] = VERMILION

    sketch.strokes.append(Stroke((_LEFT, _TOP), (_LEFT, bottom)))
    sketch.texts += [Text((_LEFT - 0.01, y(end)), number(end), "right", size=10) for end in (low, high)]
    heading = "Bids, one for each unit" if model.clock else "True values and costs, before the first bid"
    convicted = len(liars.intersection(model.evidence))  # the liars against whom there is evidence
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
    # The text of the higher line moves up, and the other one down. If the prices are equal, the names decide.
    highest_line = max(((price, name) for name, price, _ in lines), default=None)
    for name, price, colour in lines:
        sketch.strokes.append(Stroke((_LEFT, y(price)), (_RIGHT, y(price)), colour, 2))
        offset = -0.02 if (price, name) == highest_line else 0.02
        sketch.texts.append(Text((_RIGHT + 0.01, y(price) + offset), f"{name} {price:.2f}", "left"))


def _draw_ledger(sketch: Sketch, model: Settlement, *, has_server_rows: bool) -> None:
    """Add a column for each of a few periods, with what each server entered, and below it the committed block."""
    committee = model.committee
    servers = committee.servers
    n = servers.network.n
    faulty = set(servers.traitors.tolist())
    # If not all servers fit, those of the earlier groups are preferred.
    max_rows = _MAX_SERVERS if has_server_rows else 1
    shown = first_of(max_rows, sorted(faulty)[:3], servers.honest_servers, range(n))

    top = 0.47 if has_server_rows else 0.76
    width = (1 - _LEFT) / _MAX_PERIODS
    height = (0.81 - top) / len(shown)
    y_by_server = {server: top + height * (index + 0.5) for index, server in enumerate(shown)}
    selection = f"{len(shown)} of the {n} servers" if has_server_rows and len(shown) < n else "the servers"
    sketch.texts += [
        Text((0, top - 0.08), f"2. Did {selection} agree on the traders' block?", "left"),
        Text((_LEFT - 0.04, _LEDGER_Y), "3. Ledger", "right"),
    ]

    entered_hashes = {}  # for each server, the hash that it entered for each period, counted from 0
    for server, y in y_by_server.items():
        name = shortened(party_name(servers.label(server), "server"), 12) if has_server_rows else "servers"
        sketch.name((_LEFT - 0.02, y), name, is_traitor=server in faulty)
        entered_hashes[server] = {
            entry.number: entry.value for entry in servers.ledger(server) if entry is not None
        }

    stolen = [0, *model.clearing.stolen]  # periods are counted from 1
    missed_periods = model.clearing.missing
    # Prefer the present period, then those with thefts, and then the latest ones.
    latest_first = range(model.clock, 0, -1)
    theft_periods = [period for period in latest_first if stolen[period]]
    periods = first_of(_MAX_PERIODS, latest_first[:1], theft_periods, latest_first)
    for column, period in enumerate(periods):
        x = _LEFT + (column + 0.5) * width
        # the hash of the traders' block, and the server that committed it without a vote, if there is one
        proposed_hash, sole_committer = committee.proposals[period - 1]
        sketch.texts.append(Text((x, top - 0.025), f"period {period}", size=10))
        for server, y in y_by_server.items():
            block_hash = entered_hashes[server].get(period - 1)
            if server == sole_committer or not has_server_rows:
                block_hash = proposed_hash

            # `committee.votes` is true if the servers vote on blocks. Otherwise, one server commits each block.
            has_a_say = committee.votes or server == sole_committer
            if committee.votes and server in faulty and not servers.simulation.sent[server]:
                colour, text = VERMILION, "no vote"
            elif server in committee.liars and has_a_say:
                colour, text = VERMILION, "lies"
            elif block_hash is None:
                is_waiting = period in missed_periods and server not in faulty
                colour, text = _PALE, ("waits" if is_waiting else "–")
            elif block_hash == proposed_hash:
                colour, text = GREEN, "yes"
            else:
                colour, text = VERMILION, "other"
            sketch.box((x, y), (0.84 * width, 0.88 * height), colour, text)

        if period in missed_periods:
            sketch.box((x, _LEDGER_Y), (0.84 * width, 0.1), _PALE, "no block")
            continue
        _draw_block(sketch, model, period, x, width)
        if period - 1 in periods:  # an arrow leads to the column of the period before
            ends = (x - 0.42 * width, _LEDGER_Y), (x - 0.58 * width, _LEDGER_Y)
            sketch.strokes.append(Stroke(*ends, GREY, 1.5, is_arrow=True))


def _draw_block(sketch: Sketch, model: Settlement, period: int, x: float, width: float) -> None:
    """Add the block that was committed in a period, in the column with the centre `x`."""
    # `missing` lists the periods whose block failed. They have no entry in `blocks`.
    earlier_failures = sum(missed_period < period for missed_period in model.clearing.missing)
    header = model.book.blocks[period - 1 - earlier_failures].header
    # A believed lie that names no traders means that the servers committed another block than the proposed one.
    is_false = any(lie_period == period and not traders for lie_period, traders, _ in model.lies.believed)
    colour, meaning = (VERMILION, "false block") if is_false else (PURPLE, "block")
    sketch.box((x, _LEDGER_Y), (0.84 * width, 0.1), colour, meaning=meaning)

    stolen = model.clearing.stolen[period - 1]
    content = f"{stolen} stolen" if stolen else plural(header.size, "transfer")
    for y, text in ((0.855, f"block {header.height}"), (0.905, content)):
        sketch.texts.append(Text((x, y), text, colour=BLACK, size=10))


def _describe_proof(model: Settlement) -> str:
    """Check the receipt for the first transfer of the latest block that has one, and return the result."""
    block = next((block for block in reversed(model.book.blocks) if len(block.transfers)), None)
    if not model.scenario.proofs:
        return "Traders check no proofs."
    if block is None:
        return "No transfer has been settled."
    result = "rejected" if block.receipt(0).failure(block.header) else "✓ accepted"
    return f"Proof of a transfer in block {block.header.height}: {result}"
