"""Tactics: rules by which a negotiator chooses its offers. Each file defines one tactic.

A tactic gets the information that its negotiator has. It returns a bid, which is the offer that the negotiator would
make next. The acceptance condition decides whether the negotiator accepts the rival's latest offer instead. Only
a tactic that speaks, such as a language model, can offer or accept an outcome below its reservation value.

A tactic can define `respond` instead of `bid`, and then decides about acceptance and offer at once. `begin_session` and
`end_session` tell it with whom it deals, how the session ended, and what it gained.

The parameters of a tactic never change, but its private attributes can. Each party has its own copy of its tactic in
each session, so these attributes store the state of one party between rounds.

Some tactics have an aspiration, which is the utility that the negotiator wants now. They offer the outcome with the
lowest utility that reaches the aspiration. With a `trade_off`, they consider all outcomes whose utility exceeds the
aspiration by at most `trade_off`. Of these outcomes, they offer the one that the rival seems to like best. The opponent
model estimates this from the rival's offers.
"""

from ....core.catalogue import Catalogue
from ._base import Aspiring, Tactic, frontier

__all__ = ["Aspiring", "Tactic", "frontier", "tactics"]


tactics: Catalogue[type[Tactic]] = Catalogue(__name__, "tactic", unlisted=("attribute",))
