"""Tell the other party of a negotiation about a rival offer that does not exist.

**Lie.** The traitor tells of a better outside option than it has. `share` determines the size of the lie: 0 is the
truth, and 1 is the best outcome of the session. The traitor's tactic uses the true option.
**Effect.** With `rival_offers=told`, the other party tries to beat the invented offer. It finds such an offer from the
traitor's utilities, even with private information, so the lie can raise the efficiency. But the lie can also lose deals
against `micro`, `tit-for-tat` and `zeuthen`, which react to earlier offers. With `rival_offers=signed`, only true
offers count, and the traitor is caught because it has no proof.
**Names.** Phantom offer, fictitious competitor, lying about one's best alternative (BATNA).
"""

from pydantic import Field

from ...core.fields import Proportion
from . import Conduct

__all__ = ["Inventing"]


class Inventing(Conduct):
    """Tell of a better rival offer than the true one."""

    share: Proportion = Field(
        0.5,
        title="Size of the lie (share of maximum)",
        description="position of the told offer, from 0 (the truth) to 1 (the best outcome)",
    )

    def tells(self, true: float, best: float) -> float:
        """Return the gain that the traitor tells of, given that of its outside option and of its best outcome."""
        return true + self.share * max(best - true, 0.0)

    def check_dealing(self) -> None:
        """Raise InputError, because most models with deals have no rival offers."""
        raise self._unable("invents rival offers, which only the model negotiation has", "deals")
