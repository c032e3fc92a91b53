"""The numbers that scenes with an unusual seed give for other runs."""

from collections.abc import Callable
from typing import Any, NamedTuple


class Usual(NamedTuple):
    """The median of what `read` finds in a run's results, or the share of runs if it returns a truth value."""

    value: float
    read: Callable[[Any], Any]
    side: str = "side"


USUAL_RESULTS = {
    "true-and-false-price": [Usual(0.1, lambda run: run["false_share"])],
    "one-liar-averaging": [Usual(0.35, lambda run: run["false_share"])],
    "too-few-witnesses": [Usual(0.65, lambda run: run["missing_share"])],
    "defaulting-neighbours": [Usual(0.74, lambda run: run["efficiency"], "counterpart")],
    "liar-loses": [Usual(2, lambda run: round(run["traitor_gain"], 6), "counterpart")],
    "two-jobs": [
        Usual(47_500, lambda run: run.filter(like="salary").item()),
        Usual(48_500, lambda run: run.filter(like="salary").item(), "counterpart"),
    ],
    "lost-disk": [Usual(0.25, lambda run: run["linearizability"] == "violated")],
    "silent-generals": [
        Usual(0.75, lambda run: run["decided"] == 0),
        Usual(0.3, lambda run: run["decided"] == 0, "counterpart"),
    ],
    "slanderers-ban": [Usual(0.5, lambda run: run["banned_honest"] == 0)],
    "handover-alone": [Usual(0.3, lambda run: run["ended"] == "inconsistent")],
}
