"""Quantities that combine several columns of a run. Those that are headline results become columns of the runs.

This module declares those that need only verdicts. It collects the others from the folders of the models.
"""

from importlib import import_module
from pathlib import Path

from ... import models
from ...core.columns import Quantity, combine_properties
from ...models.messages.quantities import JUDGED, SOLVED, is_solved

__all__ = [
    "COMBINED",
    "DECLARED",
    "JUDGED",
    "UNRESERVED",
    "Quantity",
    "combine_properties",
    "is_solved",
]


_OF_VERDICTS = {
    "tolerated": combine_properties("Agreed and stayed valid", "agreement", "validity")._replace(
        mean_title="Agreement and validity held (share of runs)",
        kind_of_runs="in which agreement and validity held",
    ),
    "solved": Quantity(
        "Solved",
        JUDGED,
        is_solved,
        properties=JUDGED,
        meaning="whether agreement, validity, integrity and termination held",
        mean_title="Problem solved (share of runs)",
        worse="lower",
        note=f"The problem is solved if {SOLVED} hold.",
        kind_of_runs="that solved the problem",
    ),
}


def _collect_quantities() -> dict[str, Quantity]:
    """Return all quantities in the order of menus: the main results, the combined verdicts, and the rest."""
    found = dict(_OF_VERDICTS)
    for file in sorted(Path(models.__file__).parent.glob("*/quantities.py")):
        found |= import_module(f"{models.__name__}.{file.parent.name}.quantities").QUANTITIES
    names = sorted(found, key=lambda name: (not found[name].yields_to_reporter, not found[name].properties))
    return {name: found[name] for name in names}


DECLARED = _collect_quantities()
"""All quantities, by name."""

COMBINED = {name: quantity for name, quantity in DECLARED.items() if not quantity.counts_from_stabilisation}
"""The quantities that need only the columns of a run, by name."""

UNRESERVED = frozenset(name for name, quantity in COMBINED.items() if quantity.yields_to_reporter)
"""The quantities that give way to a user's reporter with the same name."""
