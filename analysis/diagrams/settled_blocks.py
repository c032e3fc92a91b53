"""Settlement: the bids and the price, the servers' votes, the chain of blocks, and the proof of one transfer."""

from typing import Any

import numpy as np

from ..drawing.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from ..labels import number, party_name, plural, shortened
from . import diagram
from .sketch import Sketch, Stroke, Text
from .traced_run import first_of

__all__ = ["settled_blocks"]

_PERIODS, _SERVERS, _BIDS = 4, 7, 40  # largest numbers that are drawn; bids for each side
_LEFT, _TOP, _BOTTOM = 0.2, 0.07, 0.33  # the frame of the bids
_PALE = "#c8c8c8"


@diagram("From bids to blocks", model="settlement", place=0, main=True)
def settled_blocks(model: Any) -> Sketch:
    """Bids give a price, servers vote on a block with the deals, and a proof shows that a deal is in the block."""
    outcome = model.outcome()
    sketch = Sketch(
        [f"Period {model.clock}: {plural(outcome['trades'], 'deal')} settled so far."], scale=(1.2, 1.55)
    )
    if outcome["lies"]:
        lies, stolen = plural(outcome["lies"], "lie"), plural(outcome["stolen"], "unit")
        sketch.title.append(f"{outcome['lies_caught']:,} of {lies} caught, and {stolen} stolen.")
    _bids(sketch, model)
    _ledger(sketch, model)
    _proof(sketch, model)
    return sketch


def _bids(sketch: Sketch, model: Any) -> None:
    """Add the bids of buyers in falling order, those of sellers in rising order, and the price."""
    low, high, liars = model.schedules.low, model.schedules.high, set(model.liars.tolist())
    worths, buys = model.endowments.worths, model.endowments.buys
    bids = (
        model.search.heard
        if model.clock
        else [(node, unit, each, each) for node, own in enumerate(worths) for unit, each in enumerate(own)]
    )

    def y(price: float) -> float:
        return float(_BOTTOM - (_BOTTOM - _TOP) * np.clip((price - low) / (high - low or 1), 0, 1))

    sides = [
        sorted((each for each in bids if buys[each[0]] == side), key=lambda each: each[2], reverse=side)
        for side in (True, False)
    ]
    most = max(*map(len, sides), 1)
    for side, colour, meaning, shift in zip(
        sides, (BLUE, ORANGE), ("buyer", "seller"), (0.4, 0.6), strict=True
    ):
        sketch.key[meaning] = colour
        for place, (node, unit, least, greatest) in list(enumerate(side))[:: -(-most // _BIDS)]:
            x = _LEFT + (0.82 - _LEFT) * (place + shift) / most
            for price in {least, greatest}:
                sketch.dot((x, y(price)), colour, 7, is_traitor=node in liars)
                if node in liars and price != (truth := worths[node][min(unit, len(worths[node]) - 1)]):
                    sketch.strokes.append(Stroke((x, y(truth)), (x, y(price)), VERMILION, 1.5))
                    sketch.key["lie"] = VERMILION
    sketch.strokes.append(Stroke((_LEFT, _TOP), (_LEFT, _BOTTOM)))
    sketch.texts += [Text((_LEFT - 0.01, y(each)), number(each), "right", size=10) for each in (low, high)]
    heading = "Bids, one for each unit" if model.clock else "True values and costs, before the first bid"
    if convicted := len(liars.intersection(model.evidence)):
        heading = f"Bids; those of {plural(convicted, 'convicted trader')} count no more"
    sketch.texts += [
        Text((0, 0.02), f"1. {heading}", "left"),
        Text((_LEFT - 0.04, y((low + high) / 2)), "money", "right"),
    ]
    if model.clock:
        sketch.strokes.append(Stroke((_LEFT, y(model.price)), (0.82, y(model.price))))
        sketch.texts.append(Text((0.83, y(model.price)), f"price {model.price:.3g}", "left"))


def _ledger(sketch: Sketch, model: Any) -> None:
    """Add a column for each of the latest periods: what each server entered, and the block."""
    committee, servers = model.committee, model.committee.servers
    n, faulty = servers.network.n, set(servers.traitors.tolist())
    shown = first_of(_SERVERS, sorted(faulty)[:3], servers.honest_servers, range(n))
    height, width = 0.26 / len(shown), (1 - _LEFT) / _PERIODS
    rows = {server: 0.47 + height * (place + 0.5) for place, server in enumerate(shown)}
    some = f"{len(shown)} of the {n} servers" if len(shown) < n else "the servers"
    sketch.texts += [
        Text((0, 0.39), f"2. Did {some} agree on the traders' block?", "left"),
        Text((_LEFT - 0.04, 0.8), "3. Ledger", "right"),
    ]
    entered = {}
    for server, y in rows.items():
        name = shortened(party_name(servers.label(server), "server"), 12)
        sketch.name((_LEFT - 0.02, y), name, is_traitor=server in faulty)
        entered[server] = {each.number: each.value for each in servers.ledger(server) if each is not None}
    missing = model.clearing.missing
    for column, period in enumerate(range(max(model.clock - _PERIODS, 0) + 1, model.clock + 1)):
        x, (proposed, alone) = _LEFT + (column + 0.5) * width, committee.proposals[period - 1]
        sketch.texts.append(Text((x, 0.445), f"period {period}", size=10))
        for server, y in rows.items():
            value = proposed if server == alone else entered[server].get(period - 1)
            if server in committee.liars and (committee.votes or server == alone):
                colour, text = VERMILION, "lies"
            else:
                colour, text = (
                    (_PALE, "–")
                    if value is None
                    else (GREEN, "yes")
                    if value == proposed
                    else (VERMILION, "other")
                )
            sketch.box((x, y), (0.84 * width, 0.88 * height), colour, text)
        if period in missing:
            sketch.box((x, 0.8), (0.84 * width, 0.1), _PALE, "no block")
            continue
        header = model.book.blocks[period - 1 - sum(each < period for each in missing)].header
        is_false = any(when == period and not nodes for when, nodes, _ in model.lies.believed)
        sketch.box(
            (x, 0.8),
            (0.84 * width, 0.1),
            VERMILION if is_false else PURPLE,
            meaning="false block" if is_false else "block",
        )
        sketch.texts += [
            Text((x, y), text, colour=BLACK, size=9)
            for y, text in ((0.78, f"block {header.height}"), (0.82, plural(header.size, "transfer")))
        ]
        if column:
            sketch.strokes.append(
                Stroke((x - 0.42 * width, 0.8), (x - 0.58 * width, 0.8), GREY, 1.5, is_arrow=True)
            )


def _proof(sketch: Sketch, model: Any) -> None:
    """Check the receipt for the first transfer of the latest block that has one, and add the result."""
    block = next((each for each in reversed(model.book.blocks) if len(each.transfers)), None)
    if block is None or not model.scenario.proofs:
        text = "No transfer has been settled." if model.scenario.proofs else "Traders check no proofs."
        sketch.texts.append(Text((0, 0.9), f"4. {text}", "left"))
        return
    receipt, header = block.receipt(0), block.header
    payer, payee = (
        shortened(party_name(model.label(each), "trader"), 12) for each in block.transfers[0, :2].tolist()
    )
    sketch.texts.append(
        Text((0, 0.9), f"4. Proof that block {header.height} has a transfer from {payer} to {payee}", "left")
    )
    fails = receipt.failure(header)
    steps = (
        "transfer",
        f"hashes: {len(receipt.proof.audit_path)}",
        f"root {header.root.hex()[:6]}",
        "rejected" if fails else "✓ accepted",
    )
    for place, text in enumerate(steps):
        x = 0.125 + 0.25 * place
        sketch.box((x, 0.965), (0.22, 0.06), _PALE if place < 3 else VERMILION if fails else GREEN, text)
        if place:
            sketch.strokes.append(Stroke((x - 0.14, 0.965), (x - 0.11, 0.965), GREY, 1.5, is_arrow=True))
