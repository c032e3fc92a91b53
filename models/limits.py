"""Limits: the largest sizes of a run, in the browser and outside it.

A *size* is a number to which the memory of a run is proportional, such as parties times dimensions. Each scenario
states its sizes in `Scenario.limited_sizes`, and is refused before anything is built if a size is above its limit. Code
that learns a size only during the run calls `Limit.require` itself.

Outside the browser, a limit refuses only runs that need more than 16 GB or far too much time. In the browser, a run at
a limit needs less than about 1 GB. The table in ``docs/files.md`` has all limits.
"""

from dataclasses import dataclass
from math import inf
from typing import Final

from ..core.errors import InputError
from ..core.parameters import Parameters

__all__ = [
    "CONNECTIONS",
    "CONTINUATIONS",
    "DEALING_STEPS",
    "HEARD",
    "HEARING_ALL",
    "LEDGER_MESSAGES",
    "LINKS",
    "MARKET_LINKS",
    "MESSAGES",
    "MET",
    "OPINIONS",
    "PARTIES",
    "PAST",
    "PLACED",
    "PRODUCTS",
    "QUOTES",
    "RELAYED",
    "SEARCHED",
    "SEEN",
    "SETTLED",
    "STEPS",
    "TRADER_PAIRS",
    "UNITS",
    "UTILITIES",
    "LargeSize",
    "Limit",
    "Sizes",
]


class LargeSize(Parameters):
    """A size above the browser's limit. The browser's check of all new parameters refuses it."""

    refusal: str


@dataclass(frozen=True)
class Limit:
    """The limits of one size.

    Parameters
    ----------
    noun
        What the size counts, in the plural.
    fix
        How to make it smaller.
    in_browser, elsewhere
        The largest size.

    Examples
    --------
    >>> Limit("pebbles", "use fewer piles", 10, 100).require(250)
    Traceback (most recent call last):
    accord.core.errors.InputError: 250 pebbles are above the limit of 100; use fewer piles
    """

    noun: str
    fix: str
    in_browser: int
    elsewhere: float = inf

    def require(self, count: float) -> None:
        """Raise an InputError if a size is above the limit that applies now."""
        if count <= self.in_browser:
            return
        found = f"{round(count):,} {self.noun} are" if count < 1e18 else f"more than 1e18 {self.noun} are"
        if count > self.elsewhere:
            raise InputError(f"{found} above the limit of {self.elsewhere:,.0f}", self.fix)
        LargeSize(refusal=f"{found} above the browser's limit of {self.in_browser:,}; {self.fix}")


Sizes = dict[Limit, float]
"""The sizes of a run, by their limits."""

PARTIES: Final = Limit("parties", "use fewer parties", 100_000)
LINKS: Final = Limit("links", "use a network with fewer links", 250_000)
PLACED: Final = Limit("traitors in all tried placements", "use fewer traitors or draws", 1_000_000, 2e9)
OPINIONS: Final = Limit(
    "opinions (parties x dimensions x placements)", "use fewer parties, dimensions or draws", 2_000_000, 5e8
)
PAST: Final = Limit(
    "earlier opinions (opinions x longest delay)", "use fewer parties or shorter delays", 25_000_000, 2e9
)
HEARD: Final = Limit(
    "opinions on links (links x dimensions x placements)", "use fewer links, dimensions or draws", 10_000_000
)
SEARCHED: Final = Limit(
    "opinions on links for a geometric median", "use fewer links or dimensions, or rule=median", 500_000, 1e8
)
MET: Final = Limit(
    "opinions in the meetings of a step",
    "use fewer meetings, partners, parties or dimensions",
    2_000_000,
    1e9,
)
HEARING_ALL: Final = Limit(
    "parties that hear all others", "use fewer parties, or a rule such as voter", 100_000, 100_000
)
QUOTES: Final = Limit(
    "quotes of traitors in a step", "use fewer traitors, links or dimensions", 2_000_000, 2e8
)
SEEN: Final = Limit(
    "pairs of robots that see each other",
    "use fewer robots, a shorter sight or a larger side",
    4_500_000,
    3e8,
)
UNITS: Final = Limit(
    "units of all traders", "use fewer traders, units or periods with new values", 1_000_000, 4e8
)
SETTLED: Final = Limit("units in a settlement", "use fewer traders or units", 200_000)
# the traders' lists of their neighbours and partners need about 90 bytes for each link
MARKET_LINKS: Final = Limit(
    "links of a market", "use fewer traders, or omit network to let all deal with each other", 250_000, 2e8
)
TRADER_PAIRS: Final = Limit(
    "pairs of traders that hear each other", "use fewer traders, or a network", 2_000_000, 1e8
)
CONNECTIONS: Final = Limit(
    "pairs of a sender and a recipient", "use fewer parties, servers or clients", 500_000
)
RELAYED: Final = Limit(
    "pairs of parties that need a relay", "use fewer parties, or a complete network", 500_000, 1e8
)
MESSAGES: Final = Limit("messages in a round from all to all", "use fewer parties", 500_000, 1e9)
LEDGER_MESSAGES: Final = Limit(
    "messages about prices (links x deals x signed votes)",
    "use fewer servers, pairs or witnesses",
    2_000_000,
    1e9,
)
UTILITIES: Final = Limit(
    "utilities (outcomes x parties x sessions)", "use fewer issues, levels, parties or links", 5_000_000, 2e9
)
CONTINUATIONS: Final = Limit(
    "continuation values (members x deadline)", "use fewer members or an earlier deadline", 20_000_000
)
STEPS: Final = Limit("steps", "show an earlier step", 1_000_000)
DEALING_STEPS: Final = Limit(
    "records of deals (parties x steps)", "show an earlier step, or use fewer parties", 30_000_000
)
PRODUCTS: Final = Limit(
    "products of features (rows x coefficients²)", "use fewer rows, features or parties", 20_000_000, 2e9
)
