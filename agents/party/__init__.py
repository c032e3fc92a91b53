"""Parties: what all Mesa agents of a model share, and what lets a user's class act.

A class that the user derives from `Negotiator`, `Server`, `Client`, `General` or `Traitor` acts with its own `step`.
`Party.step` has an example, and `acting.py` has what such an agent can read and do. In markets and negotiations, the
model calls the hooks of `dealing.py`. Built-in parties are views: the model stores the state of all parties, and
creates the agents only when they are used.
"""

from ...core.lazy import attach
lazy from ..negotiator import Bargainer as Bargainer
lazy from ..negotiator import Holder as Holder
lazy from ..negotiator import Legislator as Legislator
lazy from ..negotiator import Negotiator as Negotiator
lazy from ..server import Client as Client
lazy from ..server import Country as Country
lazy from ..server import General as General
lazy from ..server import Server as Server
lazy from ..trader import Buyer as Buyer
lazy from ..trader import Dealer as Dealer
lazy from ..trader import Seller as Seller
lazy from ..traitor import Traitor as Traitor
lazy from .base import Party as Party
lazy from .parts import build_part_from_classes as build_part_from_classes

__all__ = [
    "Bargainer",
    "Buyer",
    "Client",
    "Country",
    "Dealer",
    "General",
    "Holder",
    "Legislator",
    "Negotiator",
    "Party",
    "Seller",
    "Server",
    "Traitor",
]

__getattr__, __dir__ = attach(__name__)
