"""Notes below the tiles of a run with deals. They explain numbers that seem to contradict what has happened."""

from ...models.agreement import AgreementModel
from ...models.catalogue.market import Market
from ...models.catalogue.settlement import Settlement
from ...models.catalogue.treaty import Treaty

__all__ = ["explain_deal_tiles"]

_STOLEN_UNITS = "For the efficiency, a stolen unit counts as traded. This is why {defence} can lower it."
_ESCROW = (
    "With escrow, a broken deal moves neither good nor money. Without it, a stolen unit would count as traded, so the "
    "efficiency could be higher."
)
_RIVAL_TREATIES = "Nobody gains anything while different treaties are in force."


def explain_deal_tiles(model: AgreementModel) -> str:
    """Return the note on the tiles of a run so far; empty if they need none."""
    counts = model.count_deals()
    if counts is None:
        return ""
    if isinstance(model, Market) and counts.broken:
        return _ESCROW if model.scenario.escrow else _STOLEN_UNITS.format(defence="escrow")
    if isinstance(model, Settlement) and any(model.clearing.stolen):
        return _STOLEN_UNITS.format(defence="proofs")
    if isinstance(model, Treaty) and counts.kept > 1:
        return _RIVAL_TREATIES
    return ""
