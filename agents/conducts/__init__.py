"""Conducts: the ways in which a traitor departs from its rule or protocol. Each file defines one conduct.

A traitor is a party that lies or fails, and its conduct defines how it does this. A conduct works in one or more of
three settings:

- Parties quote opinions. The traitor updates its own opinion by the rule, like an honest party. The conduct chooses the
  opinion that the traitor *quotes* to each neighbour.
- Parties send messages. The traitor runs a faulty machine (a `Puppet`). This machine wraps the honest state machine and
  changes its effects, such as the messages that it sends.
- Parties make deals. The conduct chooses the values that the traitor *claims* and the prices that it *quotes*. It also
  decides whether the traitor *honours* the deals that it signed. In a market, it can also *plan* with whom it
  deals, and *accuse* other traders.

The code of a conduct does not depend on any rule, protocol, tactic or institution, and none of these depends on a
conduct.
"""

from collections.abc import Mapping
from typing import Any

from ...core.catalogue import Catalogue
from ...core.standard_attacks import BYZANTINE
from ...core.text_form import text_to_value
from ...core.user_classes import own_class
from ._base import SCHEMING, Claims, Conduct, Joined, QuotePattern, View
lazy from .named import Named

__all__ = ["SCHEMING", "Claims", "Conduct", "Joined", "QuotePattern", "View", "conducts"]


class _Conducts(Catalogue[type[Conduct]]):
    def choose(self, choice: Any) -> Any:
        """Return the conduct that a choice stands for. A mapping can name parties or roles, and their conducts."""
        is_text = isinstance(choice, str) and choice.lstrip().startswith("{")
        given = text_to_value(choice) if is_text else choice
        is_named = is_text or (isinstance(given, Mapping) and given.get("name", "conduct") == "conduct")
        # with a class for "*", the mapping divides the traitors among classes, and does not choose them
        if not is_named or (isinstance(given, Mapping) and isinstance(own_class(given.get("*")), type)):
            return super().choose(choice)
        return Named.given(choice)


conducts: Catalogue[type[Conduct]] = _Conducts(
    __name__, "conduct", unlisted=("attribute", "named"), shorthands=(BYZANTINE,)
)
