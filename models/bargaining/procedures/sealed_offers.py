"""Both parties submit sealed prices, and trade at a price between them if the bid is at least the ask.

**Procedure.** There is one round and one issue, such as a price. Each party names a value of the issue without seeing
the other party's value. There is a deal only if neither party prefers its own value to the other party's value. The
agreed value is then k times the first party's value plus (1 - k) times the second party's value, rounded to the nearest
possible value.
**Guarantee.** For prices, a deal gives each party at least the utility of the price that it named. A party can gain
more if it asks for a better price than its true value. Some profitable trades therefore fail. If participation is
voluntary and there is no subsidy, no procedure can avoid this loss.
**Tactics.** If the issue is a price, both parties play `chatterjee-samuelson` by default. Other issues need a chosen
tactic. A tactic that haggles submits its opening demand, and so usually gets no deal.
**Cost.** One round with two offers.
**Names.** Sealed-bid k-double auction, split the difference (k = 1/2). With k = 1 or k = 0, one party alone sets the
price.

References
----------
.. [1] K. Chatterjee, W. Samuelson, "Bargaining under incomplete information", Operations Research 31 (1983) 835-851,
       doi:10.1287/opre.31.5.835.
"""

from pydantic import Field

from ....agents.bargaining.outcomes import Space
from ....agents.bargaining.price_scale import PriceScale
from ....agents.bargaining.transcript import ONE_ROUND
from ....agents.bargaining.view import Answer
from ....core.errors import InputError
from ....core.fields import Proportion
from ...deals.deal import Ending
from ..session import Table
from . import Stepwise

__all__ = ["SealedOffers"]


class SealedOffers(Stepwise):
    """The sealed-bid k-double auction."""

    k: Proportion = Field(
        0.5,
        title="First party's price weight k",
        description="weight of the first party's price in the price of the deal",
    )

    @property
    def rules(self) -> str:
        """The rules in words that address a party."""
        return (
            f"{ONE_ROUND} Both parties make an offer without seeing the other offer. There is a deal if "
            "each party gets at least as many points from the other offer as from its own. The deal is the possible "
            f"value nearest to {self.k:g} times the value of the first party plus {1 - self.k:g} times the value of "
            "the second party. If a party leaves, there is no deal."
        )

    def check(self, parties: int) -> None:
        """Raise InputError unless there are two parties."""
        if parties != 2:
            raise InputError(
                f"procedure={self} is for two parties, but the domain has {parties}",
                "use procedure=alternating-offers",
                changes=[("procedure", "alternating-offers")],
            )

    def check_speaker(self, who: str, space: Space) -> None:
        """Raise InputError if there are several issues, because no answer could then lead to a deal."""
        if len(space.issues) > 1:
            raise InputError(
                f"{who} cannot reach a deal, because procedure={self} is for one issue, but the domain has "
                f"{len(space.issues)}",
                "use domain=trade, or procedure=alternating-offers",
                changes=[("domain", "trade"), ("procedure", "alternating-offers")],
            )

    def play(self, table: Table) -> None:
        """Play the only round."""
        self.settle(table)

    def settle(self, table: Table) -> bool:
        """Play the only round. If there are several issues, the parties leave without a deal."""
        acts = [table.respond(seat, None, 0) for seat in table.seats]
        if any(isinstance(act, Answer) for act in acts) or len(table.space.shape) > 1:
            table.closed(Ending.LEFT, 0)
            return True

        first_offer, second_offer = (int(act) for act in acts if isinstance(act, int))
        table.offered(0, 0, first_offer)
        table.offered(0, 1, second_offer)

        price = self._find_price(table, first_offer, second_offer)
        table.closed(Ending.STUCK if price is None else Ending.AGREED, 0, price)
        return True

    def _find_price(self, table: Table, first_offer: int, second_offer: int) -> int | None:
        """Return the outcome between the two offers on which the parties agree; None if there is no deal."""
        first_agrees = table.worth(0, second_offer) >= table.worth(0, first_offer)
        second_agrees = table.worth(1, first_offer) >= table.worth(1, second_offer)
        if not (first_agrees and second_agrees):
            return None

        scale = PriceScale(table.space.issues[0])
        first, second = scale.level_to_position(first_offer), scale.level_to_position(second_offer)
        price = round(scale.position_to_level(self.k * first + (1 - self.k) * second))

        # If a party accepts two prices, it accepts every price between them. For other issues, this can be false, so
        # check the agreed value, too. A party that speaks is bound by its offer, even if it loses.
        is_acceptable = all(table.speaks[seat] or table.pays(seat, price, 0) for seat in table.seats)
        return price if is_acceptable else None
