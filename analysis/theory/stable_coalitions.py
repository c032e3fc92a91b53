"""Stable treaties: the sets of members that no member wants to leave and no other country wants to join.

Countries have constant marginal benefits and quadratic costs of abatement. If they are equal, a country that joins t
others gains in proportion to ``t - t^2 / 2``. The second member therefore gains, the third one is indifferent, and all
further members lose, whatever the benefits, the costs and the number of countries [1]_. A treaty that is in force only
with more members keeps exactly this number, because each member is then needed [2]_.

References
----------
.. [1] S. Barrett, "Self-enforcing international environmental agreements", Oxford Economic Papers 46 (1994) 878-894,
       doi:10.1093/oep/46.Supplement_1.878.
.. [2] C. Carraro, C. Marchiori, S. Oreffice, "Endogenous minimum participation in international environmental
       treaties", Environmental and Resource Economics (2009), doi:10.1007/s10640-009-9264-x.
"""

from itertools import combinations

from ...core.errors import InputError
from ...models.treaties.abatement import Abatement, Indifferent

__all__ = ["ENUMERABLE", "gap_closed", "stable_coalitions", "stable_size"]

ENUMERABLE = 16
"""The greatest number of countries whose coalitions `stable_coalitions` tries."""


def stable_size(countries: int, indifferent: Indifferent = "stay", minimum: int = 2) -> int:
    """Return the number of members of a stable treaty among equal countries.

    >>> stable_size(10), stable_size(10, "leave"), stable_size(10, minimum=7)
    (3, 2, 7)
    """
    return min(countries, max(minimum, 3 if indifferent == "stay" else 2))


def gap_closed(countries: int, members: int) -> float:
    """Return the gain of welfare from a treaty in force among equal countries, as a share of the greatest gain.

    >>> round(gap_closed(10, 3), 3)
    0.119
    """
    return members * (members - 1) * (2 * countries - members - 1) / (countries * (countries - 1) ** 2)


def stable_coalitions(game: Abatement) -> list[tuple[int, ...]]:
    """Return the members of all stable treaties, the smallest first. Countries may differ.

    Raises
    ------
    InputError
        If there are more than `ENUMERABLE` countries.

    Examples
    --------
    >>> stable_coalitions(Abatement(benefits=[1, 1, 5, 5], costs=[1, 1, 1, 1]))
    [(2, 3)]
    """
    if game.n > ENUMERABLE:
        raise InputError(
            f"{game.n} countries have too many coalitions to try",
            f"use at most {ENUMERABLE} countries, stable_size for "
            "equal countries, or runs of the model coalition",
        )
    every = (members for size in range(game.n + 1) for members in combinations(range(game.n), size))
    return [members for members in every if not game.movers(members)]
