"""Read the sizes of network files from the summaries in a manifest that lacks `network_sizes`."""

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final

from ..designs.plan_inputs import NetworkSize

__all__ = ["read_network_sizes"]

_SIZE: Final = re.compile(r": (\d+) nodes?, (?:directed, )?(\d+) (edge|arc)")
_WEIGHTS_OVER_TIME: Final = "weights over time read as parallel edges"


def read_network_sizes(plan: Mapping[str, Any]) -> list[NetworkSize]:
    """Return the sizes of the network files in the `plan` of a manifest of any version.

    >>> (size,) = read_network_sizes({"networks": ["a.csv: 2 parties", "b.csv: 4 nodes, directed, 3 arcs"]})
    >>> size["line"], size["file"], size["nodes"], size["links"], size["directed"]
    (1, 'b.csv', 4, 3, True)
    """
    if "network_sizes" in plan:
        return list(plan["network_sizes"])
    summaries = enumerate(plan.get("networks", ()))
    return [size for line, summary in summaries for size in _parse_summary(line, summary)]


def _parse_summary(line: int, summary: str) -> Iterator[NetworkSize]:
    """Yield the size at the beginning of a summary, unless this describes a table or a domain."""
    if match := _SIZE.search(summary):
        yield {
            "line": line,
            "file": summary[: match.start()],
            "nodes": int(match[1]),
            "links": int(match[2]),
            "directed": match[3] == "arc",
            "has_weights_over_time": _WEIGHTS_OVER_TIME in summary,
        }
