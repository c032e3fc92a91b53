"""The abatement game: what countries do and earn if some of them are members of a treaty.

Country i abates q_i units of pollution, which costs it ``c_i q_i^2 / 2``. It gains ``b_i`` from each unit that any
country abates. A country outside the treaty maximises its own payoff, and abates ``b_i / c_i``. Members maximise the
sum of their payoffs, so each of them abates ``B / c_i``, where B is the sum of their benefits b [1]_. Members make no
payments to each other.

All numbers are fractions, because the result depends on exact ties: among equal countries, the third member earns
exactly as much as it would earn outside.

References
----------
.. [1] S. Barrett, "Self-enforcing international environmental agreements", Oxford Economic Papers 46 (1994) 878-894,
       doi:10.1093/oep/46.Supplement_1.878.
"""

from collections.abc import Collection, Sequence
from fractions import Fraction
from typing import Literal

__all__ = ["Abatement", "Indifferent"]

Indifferent = Literal["stay", "leave"]


class Abatement:
    """The game of some countries.

    Parameters
    ----------
    benefits, costs
        The positive numbers b and c of each country. They count as they are written, so 0.1 is exactly 1/10.
    minimum
        Number of members with which the treaty is in force. With fewer members, each country acts alone.
    indifferent
        Choice of a country that earns the same inside and outside a treaty in force. With ``stay``, it stays or joins.
        With ``leave``, it leaves or stays outside. All countries sign a treaty that would still not be in force,
        because this costs nothing.

    Examples
    --------
    >>> game = Abatement([1] * 4, [1] * 4)
    >>> [float(payoff) for payoff in game.payoffs({0, 1})], game.incentives({0, 1})[2]
    ([4.0, 4.0, 5.5, 5.5], Fraction(0, 1))
    """

    def __init__(
        self,
        benefits: Sequence[float],
        costs: Sequence[float],
        minimum: int = 2,
        indifferent: Indifferent = "stay",
    ) -> None:
        self.benefits = [Fraction(str(benefit)) for benefit in benefits]
        self.costs = [Fraction(str(cost)) for cost in costs]
        self.n = len(benefits)
        self.minimum = minimum
        self.indifferent = indifferent

    def abatements(self, members: Collection[int]) -> list[Fraction]:
        """Return the abatement of each country."""
        cooperating = members if len(members) >= self.minimum else ()
        joint_benefit = sum(self.benefits[member] for member in cooperating)
        considered_benefits = [
            joint_benefit if country in cooperating else self.benefits[country] for country in range(self.n)
        ]
        return [benefit / self.costs[country] for country, benefit in enumerate(considered_benefits)]

    def payoffs(self, members: Collection[int]) -> list[Fraction]:
        """Return the benefit minus the cost of each country."""
        abated = self.abatements(members)
        total = sum(abated)
        return [b * total - c * q * q / 2 for b, c, q in zip(self.benefits, self.costs, abated, strict=True)]

    def incentives(self, members: Collection[int]) -> list[Fraction]:
        """Return each country's payoff as a member minus its payoff outside, if the others keep their choice."""
        # The members together abate `benefit_sum * inverse_cost_sum` if they cooperate, and `solo_abatement` if each
        # acts alone.
        benefit_sum = sum(self.benefits[member] for member in members)
        inverse_cost_sum = sum(1 / self.costs[member] for member in members)
        solo_abatement = sum(self.benefits[member] / self.costs[member] for member in members)

        gains = []
        for country, (b, c) in enumerate(zip(self.benefits, self.costs, strict=True)):
            # The same sums over the members other than this country.
            n_others = len(members)
            others_benefit = benefit_sum
            others_inverse_cost = inverse_cost_sum
            others_solo_abatement = solo_abatement
            if country in members:
                n_others -= 1
                others_benefit -= b
                others_inverse_cost -= 1 / c
                others_solo_abatement -= b / c

            if n_others + 1 < self.minimum:  # the treaty is not in force, even with this country
                gains.append(Fraction(0))
                continue

            # If the country joins, each other member j abates b / c_j more, and the country gains b from each unit.
            gain_from_others = b * b * others_inverse_cost
            # The country itself abates others_benefit / c more than is best for it. An excess of x costs c x^2 / 2.
            own_loss = others_benefit * others_benefit / (2 * c)
            gain = gain_from_others - own_loss
            if n_others + 1 == self.minimum:
                # Without this country, the others would not even cooperate with each other.
                gain += b * (others_benefit * others_inverse_cost - others_solo_abatement)
            gains.append(gain)
        return gains

    def movers(self, members: Collection[int]) -> list[int]:
        """Return the members that want to leave and the other countries that want to join, ascending."""
        movers = []
        for country, gain in enumerate(self.incentives(members)):
            is_member = country in members
            size_with_it = len(members) if is_member else len(members) + 1
            signs_at_tie = size_with_it < self.minimum or self.indifferent == "stay"
            wants_in = gain > 0 or (gain == 0 and signs_at_tie)
            if wants_in != is_member:
                movers.append(country)
        return movers
