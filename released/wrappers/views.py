"""The views that had a module of their own, and are diagrams today."""

from typing import Any

from ...analysis.browser.views import views

globals().update({name.replace("-", "_"): view for name, view in views.items()})


def first_opinions(kind: Any, scenario: Any, seed: Any) -> Any:
    """Return the first two coordinates of the initial opinions, (n, 2)."""
    return kind(scenario, rng=seed).opinions[:, :2]
