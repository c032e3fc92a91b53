"""What an attack needs to rank strategies by the loss of the same parties.

The lowest `honest_gain` is often reached by making the best earner a traitor, whatever this party then does.
`honest_change` does not have this fault, but it needs runs without traitors in each sweep of the search.
"""

from collections.abc import Sequence

from ...experiments.frames.gain_changes import list_free_factors
from ...experiments.user_code.loading import get_model_address
from ...models.deals.party_gains import CHANGES
from ...models.shares import SHARE, has_traitor_share
from .response import Response
from .strategies import Strategies, Strategy

__all__ = ["MARKET_RANKING", "add_points_without_traitors"]

MARKET_RANKING = Response("honest_change", CHANGES["honest_change"].unit)
"""The result that ranks the strategies in a market by default."""


def add_points_without_traitors(strategies: Sequence[Strategy], space: Strategies) -> list[Strategy]:
    """Return the strategies with their number of traitors, followed by the points without traitors that they need.

    In a built-in model, strategies that differ only in their conduct and placement share such a point.
    """
    counts = {"traitors": space.settings["traitors"]}
    if SHARE in space.settings and has_traitor_share(space.model.Scenario):
        counts[SHARE] = space.settings[SHARE]

    address = get_model_address(space.model)
    baselines: dict[tuple[int, ...], Strategy] = {}
    for strategy in strategies:
        free_factors = list_free_factors(strategy, address)
        # all strategies take their other levels from the same objects, which need not be hashable
        others = tuple(id(level) for factor, level in strategy.items() if factor not in free_factors)
        baselines.setdefault(others, {**strategy, **dict.fromkeys(counts, 0)})
    return [*({**strategy, **counts} for strategy in strategies), *baselines.values()]
