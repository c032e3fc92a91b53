"""Entry shares: how many entries of a price ledger are true, false or missing at each step."""

import numpy as np

from ...styles.style import BLUE, GREY, ORANGE
from . import diagram
from .plots import Axis, Kind, Mark, Plot
from .shares import by_step
lazy from ....models.catalogue.price_ledger import PriceLedger

__all__ = ["entry_shares"]

MAX_DRAWN_SERVERS = 2_000  # with more servers, `price_spread` shows the shares in place of the network
_SHARES: dict[str, tuple[Kind, str]] = {
    "true": ("line", BLUE),
    "false": ("dashed", ORANGE),
    "missing": ("dotted", GREY),
}


def _fits(model: PriceLedger) -> bool:
    return model.network.n <= MAX_DRAWN_SERVERS


@diagram("Shares of entries", model="price-ledger", fits=_fits, place=1)
def entry_shares(model: PriceLedger) -> Plot:
    """Only the honest servers that are not witnesses count."""
    columns = model.step_columns()
    percents = {kind: 100 * columns[f"{kind}_share"] for kind in _SHARES}
    marks = [
        Mark(line, f"{kind.capitalize()} prices", colour, by_step(percents[kind]))
        for kind, (line, colour) in _SHARES.items()
    ]
    now = [f"{share[-1]:.0f} % {kind}" for kind, share in percents.items() if np.isfinite(share[-1])]
    steps = Axis(model.step_noun.capitalize(), 0, 1.03 * max(model.counted_steps, 10), counts=True)
    return Plot(", ".join(now) or "No entries to learn", steps, Axis("Share of prices (%)", -3, 105), marks)
