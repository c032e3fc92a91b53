"""Ben-Or's consensus: the expected number of rounds in the best case, in the worst case and with random message delays.

There are n parties. In each phase of a round, a party waits for only n - f messages, so that it tolerates f crashes.
Here, no party crashes, and rounds fail only because messages are late. The worst case is taken over layered schedules:
in each phase, an adversary chooses for each party which n - f or more of the n messages arrive in time. The only state
that matters is the number of parties that hold 1 at the beginning of a round. If more than f + n/2 parties hold the
same value, all parties propose this value and decide in this round. With a smaller majority, the adversary decides
which parties propose the majority value. If there are more than f proposals, every party receives at least one
proposal, and all parties decide in this round or the next. If there are at most f proposals, the adversary makes a
choice for each party: the party either receives a proposal and adopts its value, or receives no proposal and tosses a
coin. The expected number of rounds is therefore the value of a Markov decision process with n + 1 states.

If the adversary must choose before the coins of the round are tossed, the mean number of rounds is 2^(n-1) + 1 whenever
n <= 2f + 2, because the run ends only after all coins show the same value. An adversary that sees each coin before it
chooses for the next party is stronger, because it can prevent the last parties from agreeing with the others. The mean
is then 2^n + 1 if there is a majority value to adopt. Neither result holds for schedulers that let some parties run
whole rounds ahead of others.

References
----------
.. [1] M. Ben-Or, "Another advantage of free choice: completely asynchronous agreement protocols", PODC 1983,
       27-30, doi:10.1145/800221.806707.
.. [2] M. K. Aguilera, S. Toueg, "The correctness proof of Ben-Or's randomized consensus algorithm", Distributed
       Computing 25 (2012) 371-381, doi:10.1007/s00446-012-0162-z.
.. [3] M. L. Puterman, "Markov Decision Processes", Wiley 1994, doi:10.1002/9780470316887, section 7.2 (positive
       models; policy iteration).
.. [4] W. K. Grassmann, M. I. Taksar, D. P. Heyman, "Regenerative analysis and steady state distributions for Markov
       chains", Operations Research 33 (1985) 1107-1116, doi:10.1287/opre.33.5.1107.
"""

import numpy as np
from numpy.typing import NDArray
from scipy.stats import binom, hypergeom

from ...core.errors import InputError

__all__ = ["LARGEST", "best_rounds", "random_rounds", "worst_rounds"]

Floats = NDArray[np.float64]

LARGEST = 50
"""Largest number of parties for `worst_rounds`. For larger n, 2**-n is less than the rounding error of a sum."""


def worst_rounds(n: int, f: int, *, sees_coins: bool = False) -> Floats:
    """Return the mean number of rounds until all decide, under the worst layered schedule.

    Parameters
    ----------
    n, f
        Number of parties, and number of missing messages that a party tolerates in each phase; n > 2f.
    sees_coins
        Whether the adversary sees each coin of a round before it chooses the messages of the next party. Otherwise
        it chooses for all parties before the first coin is tossed.

    Returns
    -------
    (n + 1,) array
        Mean numbers of rounds if 0, 1, ..., n parties have the input 1.

    Raises
    ------
    InputError
        Unless n > 2f >= 0 and n <= 50. For larger n, rounding errors hide the worst schedule.

    Examples
    --------
    >>> worst_rounds(5, 2).round(6).tolist()
    [1.0, 17.0, 17.0, 17.0, 17.0, 1.0]
    """
    _check(n, f)
    if n > LARGEST:
        raise InputError(
            f"n={n}: rounding errors hide the worst case for n > {LARGEST}", f"use n <= {LARGEST}"
        )
    majority = _majority(n)
    # whether the adversary can hide the majority from a party; if not, all parties propose its value and decide
    hidden = np.array([2 * (max(ones, n - ones) - f) <= n for ones in range(n + 1)])
    rounds, policy = np.ones(n + 1), np.zeros((n + 1, n + 1))
    while True:
        for ones in np.flatnonzero(hidden):
            if sees_coins:
                policy[ones] = _compute_holders_with_visible_coins(n, majority[ones], rounds)
            else:
                choices = _compute_holder_distribution(n, majority[ones])
                policy[ones] = choices[np.argmax(choices @ rounds)]
        one_more = policy @ ~hidden
        better = _mean(policy * hidden, np.where(hidden, one_more, 1.0), 1 + one_more)
        if np.all(better <= rounds * (1 + 1e-12)):
            return better
        rounds = better


def best_rounds(n: int) -> Floats:
    """Return the mean number of rounds under the best schedule.

    If exactly half of the inputs are 1, all parties toss coins after the first round. Otherwise, the mean is 1.

    Returns
    -------
    (n + 1,) array
        Mean numbers of rounds if 0, 1, ..., n parties have the input 1.

    Examples
    --------
    >>> best_rounds(4).round(6).tolist()
    [1.0, 1.0, 2.6, 1.0, 1.0]
    """
    _check(n, 0)
    rounds = np.ones(n + 1)
    if n % 2 == 0:
        rounds[n // 2] += 1 / (1 - binom.pmf(n // 2, n, 0.5))
    return rounds


def random_rounds(n: int, f: int) -> Floats:
    """Return the mean number of rounds if each party receives n - f random messages in each phase.

    All sets of n - f senders are equally likely. A set need not contain the party itself.

    Returns
    -------
    (n + 1,) array
        Mean numbers of rounds if 0, 1, ..., n parties have the input 1.

    Raises
    ------
    InputError
        Unless n > 2f >= 0.

    Examples
    --------
    With random inputs:

    >>> round(float(binom.pmf(range(6), 5, 0.5) @ random_rounds(5, 2)), 4)
    3.319
    """
    _check(n, f)
    heard, counts = n - f, np.arange(n + 1)
    # for each number of proposals: the probability that a party receives a proposal, and the probability that all
    # parties receive more than f proposals
    adopts = np.asarray(hypergeom.sf(0, n, counts, heard))
    all_decide = np.asarray(hypergeom.sf(f, n, counts, heard)) ** n
    adopters = binom.pmf(counts, n, adopts[: f + 1, None])
    chosen = _compute_holder_distribution(n, 0), _compute_holder_distribution(n, 1)
    step, ends, rounds = np.zeros((n + 1, n + 1)), np.zeros(n + 1), np.ones(n + 1)
    for ones, value in enumerate(_majority(n)):
        proposes = 0.0 if value is None else hypergeom.sf(n // 2, n, max(ones, n - ones), heard)
        proposals = np.asarray(binom.pmf(counts, n, proposes))
        ends[ones] = proposals[f + 1 :].sum()
        rounds[ones] += proposals[f + 1 :] @ (1 - all_decide[f + 1 :])
        step[ones] = proposals[: f + 1] @ adopters @ chosen[value or 0]
    return _mean(step, ends, rounds)


def _check(n: int, f: int) -> None:
    if not n > 2 * f >= 0:
        raise InputError(f"n={n}, f={f}: Ben-Or needs n > 2f >= 0", f"use n >= {2 * max(f, 0) + 1}")


def _majority(n: int) -> list[int | None]:
    """Return the majority value if 0, 1, ..., n parties hold 1; None for a tie."""
    return [None if 2 * ones == n else int(2 * ones > n) for ones in range(n + 1)]


def _compute_holder_distribution(n: int, value: int | None) -> Floats:
    """Return the distribution of the number of parties that hold 1, with one row for each number of adopters.

    Adopters take the given value, and all other parties toss coins. If the value is None, there are no adopters.
    """
    adopters = np.arange(1 if value is None else n + 1)[:, None]
    return np.asarray(binom.pmf(np.arange(n + 1) - adopters * (value or 0), n - adopters, 0.5))


def _compute_holders_with_visible_coins(n: int, value: int | None, worth: Floats) -> Floats:
    """Return the distribution of the number of parties that hold 1 if the adversary sees the coins.

    The adversary sees each coin before it chooses for the next party. It maximises the mean of `worth`, which has a
    value for each number of parties that hold 1.
    """
    left: Floats = np.eye(n + 1)  # row k: the distribution if all parties have chosen and k hold 1
    for _ in range(n):
        tossed = (left[:-1] + left[1:]) / 2
        adopted = tossed if value is None else left[value : value + len(tossed)]
        left = np.where((adopted @ worth > tossed @ worth)[:, None], adopted, tossed)
    outcome: Floats = left[0]
    return outcome


def _mean(step: Floats, ends: Floats, cost: Floats) -> Floats:
    """Return the expected total cost of a Markov chain from each of its states until it ends.

    States are eliminated one after the other, without subtractions [4]_. If the chain rarely ends, a difference such as
    1 - p would have no correct digits. `step` has the (m, m) transition probabilities. For each state, `ends` has the
    probability that the chain ends, and `cost` the cost of a step.
    """
    step, ends, cost, leaves = step.copy(), ends.copy(), cost.copy(), ends.copy()
    for last in range(len(ends) - 1, -1, -1):
        leaves[last] = ends[last] + step[last, :last].sum()
        visits = step[:last, last] / leaves[last]
        step[:last, :last] += np.outer(visits, step[last, :last])
        ends[:last] += visits * ends[last]
        cost[:last] += visits * cost[last]
    mean = cost / leaves
    for state in range(1, len(mean)):
        mean[state] += step[state, :state] @ mean[:state] / leaves[state]
    return mean
