"""The call settings of `bargain`: their record, and the wider price range that `Result.robustness` tries."""

from collections.abc import Sequence
from typing import Any, NamedTuple

import mesa

from .call_settings import DEADLINE, ESCROW, PRICES, STEPS, find_call_log

__all__ = ["GivenSettings", "note_bargain", "widen_zone"]


class GivenSettings(NamedTuple):
    """The settings of a call as they were passed. An omitted one is a `Default`."""

    prices: Any
    steps: Any
    deadline: Any
    escrow: Any


def widen_zone(value: float, cost: float) -> tuple[float, float] | None:
    """Return the price range for which `WIDER_ZONE` stands; None if there is no zone."""
    width = value - cost
    return (cost - width, value + width) if width > 0 else None


def note_bargain(
    pair: Sequence[mesa.Agent],
    given: GivenSettings,
    prices: tuple[float, float] | None,
    steps: int,
    deadline: int,
    escrow: bool,
) -> None:
    """Record the settings of a call in a society."""
    buyer, seller = pair
    log = find_call_log(buyer.model)
    if log is None:
        return
    log.note_setting(PRICES.name, given.prices, prices)
    log.note_setting(STEPS.name, given.steps, int(steps))
    log.note_setting(DEADLINE.name, given.deadline, int(deadline))
    if _can_notice_escrow(buyer) or _can_notice_escrow(seller):
        log.note_setting(ESCROW.name, given.escrow, bool(escrow))


def _can_notice_escrow(agent: mesa.Agent) -> bool:
    """Return whether an agent learns what a breach is worth. Escrow changes nothing else in a bargain."""
    return hasattr(agent, "honours") or hasattr(agent, "remember_deal")
