"""Random exchange of money: the distribution of wealth with n parties and M coins, and its limit for many parties.

Suppose that every exchange is as likely as its reverse, and that the network is connected. In the long run, all ways to
distribute M coins among n parties are then equally likely [1]_. There are C(M + n - 1, n - 1) of them. If there are
many parties, with T = M / n coins on average, the wealth of a party has a geometric distribution. If T is large too,
the distribution is exponential, with the Gini coefficient 1/2 [2]_.

Suppose that there are also traitors, which pay only with the probability h. The probability of a distribution is then
proportional to h^m, where m is the number of coins that honest parties hold. The reason is that the Markov chain is
reversible: an exchange in which a traitor pays an honest party is h times as likely as its reverse. If there are many
parties, the wealth of traitors is geometric with a ratio z, and the wealth of honest parties is geometric with the
ratio h z.

References
----------
.. [1] A. Dragulescu, V. M. Yakovenko, "Statistical mechanics of money", European Physical Journal B 17 (2000)
       723-729, doi:10.1007/s100510070114.
.. [2] V. M. Yakovenko, J. B. Rosser, "Colloquium: Statistical mechanics of money, wealth, and income", Reviews of
       Modern Physics 81 (2009) 1703-1725, doi:10.1103/RevModPhys.81.1703.
"""

import numpy as np
from numpy.typing import ArrayLike, NDArray
from scipy.optimize import brentq
from scipy.special import gammaln, logsumexp

from ...core.errors import InputError

__all__ = [
    "coin_distribution",
    "coin_gini",
    "exponential_lorenz",
    "geometric_gini",
    "geometric_lorenz",
    "mean_wealth_beside_defaulters",
]

Floats = NDArray[np.float64]

# In the code, M is `coins`, T is `mean`, the traitors are the `defaulters`, and h is `pays`.


def coin_distribution(n: int, coins: int) -> Floats:
    """Return the probabilities that a party has 0, 1, ..., M coins if n parties share M coins, (M + 1,).

    The probability of m coins is C(M - m + n - 2, n - 2) / C(M + n - 1, n - 1). For m = 0, it is (n - 1) / (M + n - 1).

    Raises
    ------
    InputError
        If there are fewer than two parties, or no coins.

    Examples
    --------
    >>> coin_distribution(2, 3).round(9).tolist()
    [0.25, 0.25, 0.25, 0.25]
    >>> round(float(coin_distribution(500, 500)[0]), 4)
    0.4995
    """
    _check_parties_and_coins(n, coins)
    other_coins = np.arange(coins, -1, -1)  # what the n - 1 others share if the party has 0, 1, ..., M coins
    return np.exp(_log_count_ways(other_coins, n - 1) - _log_count_ways(coins, n))


def coin_gini(n: int, coins: int) -> float:
    """Return the expected Gini coefficient if n parties share M coins.

    The result is (n - 1) / (2 M) times the mean absolute difference between two parties. The probability that two
    parties have s coins together is (s + 1) C(M - s + n - 3, n - 3) / C(M + n - 1, n - 1). All s + 1 ways to divide
    these coins between the two parties are equally likely.

    Raises
    ------
    InputError
        If there are fewer than two parties, or no coins.

    Examples
    --------
    >>> round(coin_gini(500, 500), 4), coin_gini(2, 1)
    (0.6655, 0.5)
    """
    _check_parties_and_coins(n, coins)
    pair_coins = np.arange(coins + 1)
    # the mean of |a - b| over all ways to divide s coins into a and b
    mean_if_odd = (pair_coins + 1) / 2
    mean_if_even = pair_coins * (pair_coins + 2) / (2 * (pair_coins + 1))
    mean_difference = np.where(pair_coins % 2 == 1, mean_if_odd, mean_if_even)
    if n == 2:  # the pair has all coins
        return float(mean_difference[-1] / (2 * coins))

    log_ways_of_others = _log_count_ways(coins - pair_coins, n - 2)
    probabilities = np.exp(log_ways_of_others - _log_count_ways(coins, n)) * (pair_coins + 1)
    expected_difference = probabilities @ mean_difference
    return float((n - 1) / (2 * coins) * expected_difference)


def geometric_gini(mean: float) -> float:
    """Return the Gini coefficient (1 + T) / (1 + 2 T) of many parties with a mean of T coins.

    >>> [round(geometric_gini(mean), 6) for mean in (1, 5, 10, 100)]
    [0.666667, 0.545455, 0.52381, 0.502488]
    """
    return (1 + mean) / (1 + 2 * mean)


def geometric_lorenz(mean: float, share: ArrayLike, *, defaulters: float = 0.0, pays: float = 1.0) -> Floats:
    """Return the Lorenz curve for many parties: the share of all coins that the poorest parties hold.

    The curve is a straight line for each group of parties with the same number of coins.

    Parameters
    ----------
    mean
        Mean number T of coins per party.
    share
        Share of the parties that count as the poorest, from 0 to 1, in any shape.
    defaulters
        Share of the parties that pay only with the probability `pays`.
    pays
        Probability that a defaulter pays.

    Raises
    ------
    InputError
        If there are no coins or no honest parties, or `pays` is not a probability.

    Examples
    --------
    >>> geometric_lorenz(1.0, [0.5, 0.75, 1.0])
    array([0.  , 0.25, 1.  ])
    >>> geometric_lorenz(1.0, [0.5, 1.0], defaulters=0.5, pays=0.0)
    array([0., 1.])
    """
    if not 0 < mean < np.inf or not 0 <= defaulters < 1 or not 0 <= pays <= 1:
        raise InputError(
            f"mean={mean:g}, defaulters={defaulters:g}, pays={pays:g}: there must be coins and honest parties, "
            "and pays must be in [0, 1]"
        )

    ratio = _solve_ratio(mean, defaulters, pays)
    # Each class of parties has its share of all parties, and the ratio of its geometric distribution.
    honest_class = (1 - defaulters, pays * ratio)
    defaulter_class = (defaulters, ratio)
    classes = [honest_class, defaulter_class] if defaulters else [(1.0, ratio)]
    # the curve ends at the number of coins that only a share of 1e-15 of the parties reaches
    most_coins = int(np.ceil(np.log(1e-15) / np.log(ratio)))
    coin_counts = np.arange(most_coins + 1) + 1.0

    # For each number of coins, find the share of parties that have fewer, and the share of all coins that they hold.
    # Both begin at 1, and the loop subtracts the richer parties.
    party_shares = np.ones(len(coin_counts))
    coin_shares = np.ones(len(coin_counts))
    for class_share, class_ratio in classes:
        # With the ratio z, a share z^m of a class has at least m coins. These parties have m + z / (1 - z) on average.
        richer_share = class_share * class_ratio**coin_counts
        richer_mean = coin_counts + class_ratio / (1 - class_ratio)
        party_shares -= richer_share
        coin_shares -= richer_share * richer_mean / mean

    corners_x = [0.0, *party_shares, 1.0]
    corners_y = [0.0, *np.maximum(coin_shares, 0.0), 1.0]
    curve: Floats = np.interp(np.asarray(share), corners_x, corners_y)
    return curve


def _solve_ratio(mean: float, defaulters: float, pays: float) -> float:
    """Return the ratio z of the defaulters' geometric distribution for which the mean wealth of all parties is T."""
    ratio_without_defaults = mean / (1 + mean)
    if not defaulters or pays == 1:
        return ratio_without_defaults
    ratio_without_payments = mean / (defaulters + mean)  # the defaulters hold all coins
    if pays == 0:
        return ratio_without_payments

    def excess(z: float) -> float:
        """Return the mean wealth at the ratio z, minus T. A geometric distribution has the mean z / (1 - z)."""
        return (1 - defaulters) * pays * z / (1 - pays * z) + defaulters * z / (1 - z) - mean

    return float(brentq(excess, ratio_without_defaults, ratio_without_payments, xtol=1e-15))


def exponential_lorenz(share: ArrayLike) -> Floats:
    """Return the Lorenz curve of exponential wealth: p + (1 - p) log(1 - p) for the poorest share p of the parties.

    >>> exponential_lorenz([0.0, 0.5, 1.0]).round(4)
    array([0.    , 0.1534, 1.    ])
    """
    richer_share = 1 - np.asarray(share, dtype=np.float64)
    logs = np.log(np.where(richer_share > 0, richer_share, 1.0))  # 0 log 0 counts as 0
    curve: Floats = 1 - richer_share + richer_share * logs
    return curve


def mean_wealth_beside_defaulters(
    honest: int, defaulters: int, coins: int, pays: float
) -> tuple[float, float]:
    """Return the expected wealth of an honest party, and of a defaulter, which pays only with some probability.

    Parameters
    ----------
    honest, defaulters
        Numbers of honest parties and of defaulters, both at least one.
    coins
        Total number of coins.
    pays
        Probability that a defaulter pays a coin that it should pay. With 0, the defaulters finally have all coins.

    Raises
    ------
    InputError
        If there are no honest parties, no defaulters or no coins, or `pays` is not a probability.

    Examples
    --------
    >>> mean_wealth_beside_defaulters(8, 2, 100, 0.0)
    (0.0, 50.0)
    >>> [round(mean, 9) for mean in mean_wealth_beside_defaulters(8, 2, 100, 1.0)]
    [10.0, 10.0]
    """
    _check_parties_and_coins(honest + defaulters, coins)
    if honest < 1 or defaulters < 1 or not 0 <= pays <= 1:
        raise InputError(
            f"honest={honest}, defaulters={defaulters}, pays={pays:g}: use honest >= 1 and defaulters >= 1, "
            "and pays must be in [0, 1]"
        )
    if pays == 0:
        return 0.0, coins / defaulters
    honest_coins = np.arange(coins + 1)
    # The weight of m coins among the honest parties is pays^m times the ways to distribute the coins in both groups.
    log_weights = (
        honest_coins * np.log(pays)
        + _log_count_ways(honest_coins, honest)
        + _log_count_ways(coins - honest_coins, defaulters)
    )
    probabilities = np.exp(log_weights - logsumexp(log_weights))
    mean_honest_coins = float(probabilities @ honest_coins)
    return mean_honest_coins / honest, (coins - mean_honest_coins) / defaulters


def _log_count_ways(coins: ArrayLike, parties: int) -> Floats:
    """Return the logarithm of the number of ways to distribute some coins among some parties."""
    return _log_choose(np.asarray(coins) + parties - 1, parties - 1)


def _log_choose(above: ArrayLike, below: int) -> Floats:
    """Return the logarithm of the binomial coefficient C(above, below)."""
    above = np.asarray(above, dtype=np.float64)
    logs: Floats = gammaln(above + 1) - gammaln(below + 1) - gammaln(above - below + 1)
    return logs


def _check_parties_and_coins(n: int, coins: int) -> None:
    if n < 2 or coins < 1:
        raise InputError(
            f"n={n}, coins={coins}: exchange needs two parties and a coin", "use n >= 2 and coins >= 1"
        )
