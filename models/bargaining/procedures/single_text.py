"""A mediator proposes changes to a single text, and makes each change that all parties accept.

**Procedure.** A text has one value for each issue. The mediator starts with a random text. In each round, it changes a
random issue of the current text to another random value. The new text replaces the current one if all parties vote for
the change. The negotiation ends at the deadline, or after `patience` successive changes have been rejected. The current
text then becomes the deal if it gives every party at least its reservation value. Nobody is asked again, so even a
silent party, which votes against every change, signs such a text.
**Guarantee.** Parties reveal only which of two texts they prefer. A hill climber rejects every change by which
it would lose, and accepts all other changes. If all parties are hill climbers and `patience` is great enough, they
reach a text that no single change improves for all parties. This text may lie below the Pareto frontier, because all
parties may gain only if several issues change together.
**Cost.** One text in each round, and one vote of each party.
**Names.** Single negotiating text, mediated single text; the method of the Camp David accords.

References
----------
.. [1] M. Klein, P. Faratin, H. Sayama, Y. Bar-Yam, "Negotiating complex contracts", Group Decision and Negotiation 12
       (2003) 111-125, doi:10.1023/A:1023068821218.
"""

from typing import NamedTuple

import numpy as np
from pydantic import Field

from ....agents.bargaining.outcomes import Space
from ...deals.deal import Ending
from ..session import Table
from . import Stepwise

__all__ = ["SingleText"]

MEDIATOR = -1


class _State(NamedTuple):
    """The number of the next round, the current text, and the number of successive rejected changes."""

    round: int
    text: int
    refused: int


class SingleText(Stepwise):
    """Mediation with a single negotiating text."""

    patience: int = Field(
        200,
        ge=1,
        title="Mediator's patience (rejections)",
        description="number of successive rejected changes after which the mediator stops",
    )

    def play(self, table: Table) -> None:
        """Play one round. The session ends if too many successive changes are rejected, or no further round follows."""
        space, state = table.space, table.state
        if not isinstance(state, _State):
            state = _State(round=0, text=int(table.luck() * space.size), refused=0)
        number, text, refused = state

        change = _change_issue(space, text, table.luck(), table.luck())
        table.offered(number, MEDIATOR, change)
        votes = [table.approves(seat, change, text, number) for seat in table.seats]
        if all(votes):
            text = change
            refused = 0
        else:
            refused += 1

        if refused < self.patience and table.goes_on(number):
            table.state = _State(number + 1, text, refused)
        elif table.ending is not Ending.BROKEN_OFF:
            # At the deadline, `goes_on` has closed the session. The decision about the text replaces that result.
            agreed = all(table.pays(seat, text, number) for seat in table.seats)
            table.closed(Ending.AGREED if agreed else Ending.STUCK, number, text if agreed else None)


def _change_issue(space: Space, text: int, which: float, how: float) -> int:
    """Return a text in which one issue has a different value.

    The uniform random numbers `which` and `how` choose the issue and its new value.
    """
    levels = list(space.levels(text))
    open_to_change = [issue for issue, size in enumerate(space.shape) if size > 1]
    if open_to_change:
        issue = open_to_change[int(which * len(open_to_change))]
        other = int(how * (space.shape[issue] - 1))
        levels[issue] = other if other < levels[issue] else other + 1  # skips the present value
    return int(np.ravel_multi_index(levels, space.shape))
