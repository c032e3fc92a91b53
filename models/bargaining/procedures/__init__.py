"""Procedures: the rules for offers and agreements in a bargaining session. Each file defines one procedure.

A procedure's method `rounds` is a generator that runs a bargaining session (a `Table`). It asks the parties' tactics
for offers, records the offers, and yields after each round until it closes the session. Python cannot copy a generator.
The built-in procedures therefore derive from `Stepwise`, and keep their state in the session.
"""

from ....core.catalogue import Catalogue
from ._base import Procedure, Stepwise

__all__ = ["Procedure", "Stepwise", "procedures"]


procedures: Catalogue[type[Procedure]] = Catalogue(__name__, "procedure")
