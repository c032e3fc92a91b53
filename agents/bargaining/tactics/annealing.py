"""Accept some losses at first, in order to find better deals later.

**Tactic.** A mediator proposes to replace the current text, which is a draft of the deal, by a new text. If the new
text reduces the party's utility by d, the party still agrees with probability ``exp(-d / T)``. The temperature T falls
from `heat` at the start to 0 at the deadline. Without a deadline, it stays at `heat`. If the party must make an offer
itself, it offers its best outcome.
**Effect.** Hill climbers are parties that accept no losses. If utilities are not additive, two parties with this tactic
escape local optima in which two hill climbers stay. However, a party with this tactic gets less than a hill climber if
they meet. The choice between the two tactics is therefore a prisoner's dilemma.
**Names.** Simulated annealing, Metropolis acceptance.

References
----------
.. [1] M. Klein, P. Faratin, H. Sayama, Y. Bar-Yam, "Negotiating complex contracts", Group Decision and Negotiation 12
       (2003) 111-125, doi:10.1023/A:1023068821218.
"""

from math import exp

from pydantic import Field, PositiveFloat

from ..view import View
from . import Tactic

__all__ = ["Annealing"]


class Annealing(Tactic):
    """Accept some losses at first, but no losses at the end."""

    heat: PositiveFloat = Field(
        0.1, title="Initial temperature (utility)", description="initial temperature, in units of utility"
    )

    def bid(self, view: View) -> int:
        """Return the party's best outcome."""
        return int(view.profile.order[0])

    def approves(self, view: View, text: int, standing: int) -> bool:
        """Return whether to accept the new text, which depends on the loss, the temperature and a random number."""
        utilities = view.profile.utilities
        loss = float(utilities[standing] - utilities[text])
        temperature = self.heat * (1 - view.time)
        return loss <= 0 or (temperature > 0 and view.luck < exp(-loss / temperature))
