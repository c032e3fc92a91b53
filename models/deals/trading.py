"""TradingScenario: the default traitors of `Market` and `Negotiation`, whose parties can be buyers and sellers."""

from abc import abstractmethod
from collections import Counter
from typing import Annotated, ClassVar, Self

from pydantic import model_validator

from ...agents.conducts import Conduct, conducts
from ...agents.trader import Buyer, Seller
from ..placements import Placement, placements
from ..placements.random import Random
from .base import DealingConduct, DealingScenario

__all__ = ["TradingScenario"]

_CLASS_OF_OTHER_SIDE = {"buyer": Seller, "seller": Buyer}


class TradingScenario(DealingScenario):
    """Parameters of a model whose parties can be buyers and sellers."""

    conduct: DealingConduct = conducts.option("bluff", "behaviour of the traitors", "Conduct of traitors")
    placement: Annotated[Placement, *placements.choice] = placements.option(
        "random",
        "choice of the traitors' nodes; if there is only one seller or one buyer, the default draws them from the "
        "other side",
        "Placement of traitors",
    )

    has_buyers_and_sellers: ClassVar[bool] = True

    @abstractmethod
    def _count_roles(self) -> Counter[str]:
        """Return the number of parties with each role, such as "buyer"."""

    @model_validator(mode="after")
    def _keep_lone_party_honest(self) -> Self:
        """Draw the traitors from the larger side, because a ring with the only seller would be another game.

        Other conducts follow the same rule, so that they have the same traitors in each replicate. This default
        does not limit who can be a traitor, and gives way to `corruptible`.
        """
        is_open = "placement" not in self.model_fields_set and type(self.placement) is Random
        if not (self.traitors and is_open) or self.__dict__["corruptible"] is not None:
            return self

        counts = self._count_roles()
        lone, other = sorted(("buyer", "seller"), key=counts.__getitem__)
        if counts[lone] != 1 or counts[other] == 1:
            return self
        for role in (other, lone):
            if self.traitors <= counts[role] and _can_role_play(role, self.conduct):
                self._set_default("placement", placements.choose(role))
                break
        return self


def _can_role_play(role: str, conduct: Conduct) -> bool:
    """Return False if the conduct has a class of agents that is only for the other side."""
    classes = (getattr(type(single), "agent_class", object) for single in conduct.singles)
    return not any(issubclass(kind, _CLASS_OF_OTHER_SIDE[role]) for kind in classes)
