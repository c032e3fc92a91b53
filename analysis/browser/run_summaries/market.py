"""What has happened in a run of `market`: the deals and their price."""

from ....models.catalogue.market import Market
from ...labels import number
from ...run_plots.diagrams.accusations import Accusations, has_accusations
from .wording import RunSummary, state_counts

__all__ = ["summarise_market"]


def summarise_market(model: Market) -> RunSummary:
    """Return the counts of the deals, and the accusations or the mean price."""
    remark = Accusations.of(model).story if has_accusations(model) else ""
    remark = remark or model.verdict.event
    price = number(model.outcome()["price"], short=True)
    if price and not remark:
        remark = f"The mean price of the kept deals is {price}."
    return RunSummary(state_counts(model, str(model.count_deals())), remark)
