"""Axiomatic solutions for two parties that divide a pie of size one: Nash, Kalai-Smorodinsky, egalitarian, utilitarian.

The first party gets the share x and has the utility x^a. The second party has the utility s (1 - x)^b. Without a deal,
both utilities are 0. Powers a and b below 1 mean risk aversion, or decreasing marginal utility. The scale s is the
second party's utility for the whole pie. It has no effect on the solutions of Nash and of Kalai and Smorodinsky, but it
changes the others. Only `surplus_split` is different: it assumes linear utilities. Its arguments include the size of
the pie and the payoffs without a deal.

References
----------
.. [1] J. F. Nash, "The bargaining problem", Econometrica 18 (1950) 155-162, doi:10.2307/1907266.
.. [2] E. Kalai, M. Smorodinsky, "Other solutions to Nash's bargaining problem", Econometrica 43 (1975) 513-518,
       doi:10.2307/1914280.
.. [3] E. Kalai, "Proportional solutions to bargaining situations: interpersonal utility comparisons", Econometrica 45
       (1977) 1623-1630, doi:10.2307/1913954.
.. [4] J. C. Harsanyi, "Approaches to the bargaining problem before and after the theory of games", Econometrica 24
       (1956) 144-157, doi:10.2307/1905748.
.. [5] E. Kalai, "Nonsymmetric Nash solutions and replications of 2-person bargaining", International Journal of Game
       Theory 6 (1977) 129-133, doi:10.1007/BF01774658.
"""

from math import exp, log, log1p

from scipy.optimize import brentq
from scipy.special import expit

from ...core.errors import InputError

__all__ = ["egalitarian", "kalai_smorodinsky", "nash", "surplus_split", "utilitarian", "zeuthen"]

_REACH = 750.0  # at these log odds, a share is 0 or 1 in double precision


def surplus_split(pie: float, disagreement: tuple[float, float], weight: float = 0.5) -> tuple[float, float]:
    """Return the payoffs of two parties with linear utilities: their disagreement points plus shares of the surplus.

    With weight 1/2, the Nash, the Kalai-Smorodinsky and the egalitarian solution are all equal to this result. With
    other weights, the result is the weighted Nash solution [5]_.

    Parameters
    ----------
    pie
        Total amount to divide.
    disagreement
        Payoffs without a deal. Their sum is at most the pie.
    weight
        Bargaining power of the first party, in [0, 1].

    Examples
    --------
    >>> surplus_split(100, (20, 10))
    (55.0, 45.0)
    """
    _check_weight(weight)
    first, second = disagreement
    surplus = pie - first - second
    if not surplus >= 0:
        raise InputError(
            f"disagreement=({first:g}, {second:g}), pie={pie:g}: there is no zone of agreement",
            "use points that sum to at most the pie",
        )
    return first + weight * surplus, second + (1 - weight) * surplus


def nash(a: float = 1.0, b: float = 1.0, weight: float = 0.5) -> float:
    """Return the first party's share that maximises the product of utilities: a w / (a w + b (1 - w)) [1]_.

    Parameters
    ----------
    a, b
        Powers of the utilities, greater than 0.
    weight
        w, the power of the first party's utility in the product, in [0, 1] [5]_. The second party's utility has the
        power 1 - w.

    Examples
    --------
    >>> round(nash(1, 0.5), 7), round(nash(weight=0.7), 7)
    (0.6666667, 0.7)
    """
    _check_powers(a, b)
    _check_weight(weight)
    return a * weight / (a * weight + b * (1 - weight))


def kalai_smorodinsky(a: float = 1.0, b: float = 1.0) -> float:
    """Return the first party's share if both get the same fraction of their maximum: the root of x^a = (1 - x)^b [2]_.

    Parameters
    ----------
    a, b
        Powers of the utilities, greater than 0.

    Examples
    --------
    If one utility is linear and the other one is a square root, the share is 1 / golden ratio:

    >>> round(kalai_smorodinsky(1, 0.5), 7)
    0.618034
    """
    return egalitarian(a, b)


def egalitarian(a: float = 1.0, b: float = 1.0, scale: float = 1.0) -> float:
    """Return the first party's share if both utilities are equal: the root of x^a = s (1 - x)^b [3]_.

    Parameters
    ----------
    a, b
        Powers of the utilities, greater than 0.
    scale
        s, the second party's utility for the whole pie, greater than 0.

    Examples
    --------
    >>> round(egalitarian(scale=3), 7)
    0.75
    """
    _check_powers(a, b)
    _check_scale(scale)
    return _solve_log_balance(a, b, log(scale))


def utilitarian(a: float = 1.0, b: float = 0.5, scale: float = 1.0) -> float:
    """Return the first party's share that maximises the sum of utilities.

    Parameters
    ----------
    a, b
        Powers of the utilities, in (0, 1] and not both 1, so that the maximum is unique.
    scale
        s, the second party's utility for the whole pie, greater than 0.

    Examples
    --------
    >>> round(utilitarian(1, 0.5), 7)
    0.75
    """
    _check_powers(a, b)
    _check_scale(scale)
    if max(a, b) > 1 or a == b == 1:
        raise InputError(
            f"a={a:g}, b={b:g}: the greatest sum is unique for every scale only if both powers are at most 1 and at "
            "least one of them is less than 1",
            "use powers such as a=1, b=0.5",
        )
    # the root of a x^(a - 1) = s b (1 - x)^(b - 1); without a root, one party gets the whole pie
    return _solve_log_balance(1 - a, 1 - b, log(a) - log(scale) - log(b))


def zeuthen(steps: int, a: float = 1.0, b: float = 1.0) -> float:
    """Return the first party's share if both parties concede in steps, according to Zeuthen's principle [4]_.

    Both parties first ask for the whole pie. Let U be a party's utility for its own offer, and V its utility for the
    other party's offer. Then (U - V) / U is the greatest risk of conflict that the party accepts in order to insist on
    its offer. The party with the smaller risk concedes a step. Of the two offers, the offer of this party has the
    smaller product of utilities. The parties therefore meet at the share with the greatest product, which is the Nash
    solution on the grid.

    Parameters
    ----------
    steps
        Number of pieces into which the pie is cut.
    a, b
        Powers of the utilities, greater than 0.

    Returns
    -------
    float
        The share on the grid with the greatest product of utilities; the smaller share if two have the same product.

    Examples
    --------
    >>> zeuthen(100), zeuthen(100, 1, 0.5)
    (0.5, 0.67)
    """
    if steps < 2:
        raise InputError(f"steps={steps}: a pie needs at least two pieces", "use steps >= 2")
    below = min(max(int(nash(a, b) * steps), 1), steps - 1)

    def product(share: int) -> float:  # logarithm of the product of utilities
        return a * log(share / steps) + b * log1p(-share / steps)

    above = below + 1
    return (above if above < steps and product(above) > product(below) else below) / steps


def _solve_log_balance(a: float, b: float, level: float) -> float:
    """Return the x with a ln x - b ln(1 - x) = level.

    If the left side is above the level for every x, return 0. If it is below the level for every x, return 1.
    """

    def excess(odds: float) -> float:  # log odds ln(x / (1 - x)) keep the precision of both logarithms
        inside = log1p(exp(-abs(odds)))
        return a * (min(odds, 0) - inside) + b * (max(odds, 0) + inside) - level

    if excess(-_REACH) >= 0:
        return 0.0
    if excess(_REACH) <= 0:
        return 1.0
    return float(expit(brentq(excess, -_REACH, _REACH, xtol=1e-15, rtol=1e-15, maxiter=1000)))


def _check_powers(a: float, b: float) -> None:
    for name, power in (("a", a), ("b", b)):
        if not 0 < power < float("inf"):
            raise InputError(
                f"{name}={power:g}: a power must be finite and greater than 0", "use 1 for a linear utility"
            )


def _check_scale(scale: float) -> None:
    if not 0 < scale < float("inf"):
        raise InputError(
            f"scale={scale:g}: a scale must be finite and greater than 0", "use 1 for equal scales"
        )


def _check_weight(weight: float) -> None:
    if not 0 <= weight <= 1:
        raise InputError(
            f"weight={weight:g}: a weight must be from 0 to 1", "use 0.5 for equal bargaining power"
        )
