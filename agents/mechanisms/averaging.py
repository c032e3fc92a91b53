"""Start from a guess, and average it with the neighbours' opinions in every round.

**Rule.** A witness announces the price and never changes its mind. Every other server starts from its private guess. In
each round, it takes the mean of its own opinion and the latest opinion of each neighbour that has spoken.
**Guarantee.** None, unless honest witnesses block every path from a traitor. Each opinion converges to a weighted mean
of the true price and the lies, where the weight of a lie is the probability that a random walk from the server meets
that traitor before it meets an honest witness. A server that no witness can reach never learns the price.
**Cost.** One message in each direction for each link, deal and round, and many rounds.
**Names.** DeGroot learning with stubborn agents, linear consensus with leaders.

References
----------
.. [1] D. Acemoglu, G. Como, F. Fagnani, A. Ozdaglar, "Opinion fluctuations and disagreement in social
       networks", Mathematics of Operations Research 38 (2013) 1-27, doi:10.1287/moor.1120.0570.
"""

from collections.abc import Collection, Sequence
from typing import ClassVar

from ..messages.mail import Mail
from . import Entry, Mechanism

__all__ = ["Averaging"]


class Averaging(Mechanism):
    """Average a guess with the neighbours' opinions."""

    converges: ClassVar[bool] = True

    def learn(self, entry: Entry, inbox: Sequence[Mail]) -> None:
        """Move to the mean of the server's own opinion and its neighbours' opinions, and tell them the result."""
        for mail in inbox:
            entry.memory[mail.sender] = mail.value

        if entry.price is None:
            entry.price = entry.guess
        else:
            entry.previous = entry.price
            opinions = self.trusted(entry.price, entry.memory.values())
            total = 0.0
            for opinion in opinions:  # `sum` would round differently from the loops on arrays
                total += opinion
            entry.price = (entry.price + total) / (1 + len(opinions))

        entry.say(entry.price)

    def trusted(self, own: float, opinions: Collection[float]) -> Collection[float]:
        """Return the neighbours' opinions that enter the mean, which here are all of them."""
        return opinions
