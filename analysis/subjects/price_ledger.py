"""The runs of the model `price-ledger`: plain names for its mechanisms and topologies."""

import re
from collections import Counter
from collections.abc import Callable

from pandas import DataFrame

from ...agents.mechanisms.quorum import Quorum
from ...core.frame_types import TextSeries
from ..labels import plural
from ..vocabulary.text_forms import find_name, level_labels, panel_title

__all__ = ["mechanism_names", "topology_names"]


def mechanism_names(runs: DataFrame) -> TextSeries:
    """Return the name of each row's mechanism.

    >>> mechanism_names(DataFrame({"mechanism": ["averaging", "quorum(size=3)", "merkle"]})).tolist()
    ['Averaging', 'Quorum of 3 neighbours', 'Merkle proofs (trusted root)']
    """

    def plain(level: str) -> str | None:
        if quorum := re.fullmatch(r"quorum(?:\(size=(\d+)\))?", level):
            return f"Quorum of {plural(int(quorum[1] or Quorum().size), 'neighbour')}"
        return "Merkle proofs (trusted root)" if level == "merkle" else None

    return _names(runs["mechanism"], plain)


def topology_names(runs: DataFrame) -> TextSeries:
    """Return the name of each row's network, followed by the placement of the traitors unless it is random.

    >>> runs = DataFrame({"network": ["karate", "barabasi-albert"], "placement": ["random", "highest-degree"]})
    >>> topology_names(runs).tolist()
    ['Karate club', 'Barabási-Albert, hubs lie']
    """
    networks = _names(runs["network"], lambda _: None)
    placements = runs["placement"].astype(str)
    endings = {
        level: f", {panel_title('placement', label[:1].lower() + label[1:])}"
        for level, label in level_labels(placements).items()
    }
    hubs = [level for level in endings if level.partition("(")[0] == "highest-degree"]
    if len(hubs) == 1:  # two rules for ties need different names
        endings[hubs[0]] = ", hubs lie"
    return networks + placements.map(endings | {"random": ""})


def _names(column: TextSeries, plain: Callable[[str], str | None]) -> TextSeries:
    """Return the user's name of each level, its words in the figure of a result, its plain name or its usual label."""
    levels = column.astype(str)
    labels = level_labels(levels)
    names = {
        level: find_name(level) or find_name(level, "") or plain(level) or label
        for level, label in labels.items()
    }
    taken = Counter(names.values())
    return levels.map({level: name if taken[name] == 1 else labels[level] for level, name in names.items()})
