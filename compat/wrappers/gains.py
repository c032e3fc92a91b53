"""Released functions that read the gains from a whole model."""

from typing import TYPE_CHECKING, Any

import numpy as np

from ...models.deals.base import DealingModel, summarise_gains, tabulate_gains

if TYPE_CHECKING:
    from ...models.catalogue.treaty import Treaty


def run_gains(model: "DealingModel[Any] | Treaty") -> dict[str, Any]:
    """Call `summarise_gains` with the data of a model."""
    return summarise_gains(
        model.network,
        gains=model.gains(),
        dues=model.dues(),
        honest=np.asarray(model.honest, dtype=np.intp),
        traitors=model.traitors,
        traitor_names=model.format_party_names(model.traitors.tolist()),
    )


def party_gains(model: "DealingModel[Any] | Treaty") -> dict[str, Any]:
    """Call `tabulate_gains` with the data of a model."""
    return tabulate_gains(
        model.network,
        step=model.clock,
        gains=model.gains(),
        dues=model.dues(),
        traitors=model.traitors,
        caught=model.caught,
    )
