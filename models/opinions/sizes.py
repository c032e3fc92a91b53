"""The sizes of a run in which parties exchange opinions."""

from typing import Any

from ...agents.opinions.rules import Contact, Coordinates, Rule
from ..limits import HEARD, HEARING_ALL, MET, OPINIONS, PAST, QUOTES, SEARCHED, Sizes
from ..networks.built import count_nodes_and_edges
from ..networks.wrappers import list_delay_wrappers

__all__ = ["estimate_run_sizes"]


def estimate_run_sizes(topology: Any, rule: Rule, traitors: int, copies: int) -> Sizes:
    """Return the sizes of a run in which each party has `copies` opinions, such as one for each dimension."""
    nodes, edges = count_nodes_and_edges(topology)
    degree, liars = 2 * edges / max(nodes, 1), min(traitors, nodes)
    sizes: Sizes = {
        OPINIONS: nodes * copies,
        PAST: nodes * copies * _find_longest_delay(topology),
        QUOTES: liars * degree * (1 - liars / max(nodes, 1)) * copies,
    }

    if rule.contact is not Contact.ALL:
        meetings = getattr(rule, "meetings", None) or int(nodes)
        heard = round(degree) if rule.contact is Contact.BROADCAST else rule.partners
        return {**sizes, MET: meetings * heard * copies}

    has_fast_form = type(rule).on_complete_network is not Rule.on_complete_network and not traitors
    heard_all = SEARCHED if rule.coordinates is Coordinates.TOGETHER else HEARD
    is_complete = degree >= nodes - 1
    return {
        **sizes,
        HEARING_ALL: nodes if is_complete and not has_fast_form else 0,
        heard_all: edges * copies,
    }


def _find_longest_delay(topology: Any) -> int:
    wrappers = list_delay_wrappers(topology)
    return wrappers[0].high if wrappers else 0
