"""Trades: the links of a market on which deals were kept, and those on which a deal was broken."""

import numpy as np

from ....models.deals.deal import Ending
from ...labels import number, plural
from ...styles.node_link import layout
from . import diagram
from .dealings import KINDS, UNUSED, is_small, on_network
from .plots import Plot
lazy from ....models.catalogue.market import Market

__all__ = ["trades"]


def _fits(model: Market) -> bool:
    return model.scenario.network is not None and is_small(model)


@diagram("Who trades with whom", model="market", fits=_fits, place=1)
def trades(model: Market) -> Plot:
    """Thick links show all deals so far, dashed if one was broken. Signed numbers are the net gains of traitors, and of
    traders who have lost overall. They do not add up to the stolen amount.
    """  # noqa: D205 (the first paragraph is the caption)
    links = np.column_stack(model.network.edge_list[:2]).tolist()
    kinds = {tuple(sorted(link)): UNUSED for link in links}
    for ending in (Ending.AGREED, Ending.BREACHED):
        kinds |= {tuple(sorted(deal.parties)): KINDS[ending] for deal in model.deals if deal.ending is ending}

    ends = np.array(list(kinds), dtype=np.intp).reshape(-1, 2)
    kept = len(model.deals) - model.breached
    title = f"After {plural(model.clock, 'period')}: {plural(kept, 'deal')} kept, {model.breached:,} broken"
    where = layout(model.network)
    gains = _describe_gains(model)
    return on_network(model, title, where, ends, list(kinds.values()), terms=[], notes={}, below=gains)


def _describe_gains(model: Market) -> list[str]:
    """Return a text for each trader. It is empty unless the trader has made a loss, or is a traitor."""
    texts = []
    for node, gain in enumerate(model.gains().round(9).tolist()):
        if gain < 0:
            texts.append(f"\N{MINUS SIGN}{number(-gain, short=True)}")
        elif node in model.traitors:
            texts.append(f"+{number(gain, short=True)}")
        else:
            texts.append("")
    return texts
