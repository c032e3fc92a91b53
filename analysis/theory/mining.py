"""Mining: double spending, selfish mining and stale blocks, if the longest chain counts.

An attacker has the share q < 1/2 of the computing power, and the others have p = 1 - q. It pays a merchant, who waits
for z confirmations. Meanwhile, the attacker secretly mines a chain without the payment. The attack succeeds if this
chain becomes strictly longer at any time from then on. The attacker has mined one block before it pays.

When the others have found z blocks, the number of the attacker's new blocks has a negative binomial distribution.
Rosenfeld's law uses this distribution and is exact. Nakamoto replaced it by a Poisson distribution. After many
confirmations, his probabilities are too small.

References
----------
.. [1] S. Nakamoto, "Bitcoin: a peer-to-peer electronic cash system" (2008), https://bitcoin.org/bitcoin.pdf.
.. [2] M. Rosenfeld, "Analysis of hashrate-based double spending" (2014), arXiv:1402.2009.
.. [3] I. Eyal, E. G. Sirer, "Majority is not enough: Bitcoin mining is vulnerable" (2013), arXiv:1311.0243.
"""

from scipy.stats import poisson

from ...models.chains.double_spend import rosenfeld

__all__ = ["nakamoto", "rosenfeld", "selfish_revenue", "selfish_threshold", "stale_share"]


def nakamoto(share: float, confirmations: int) -> float:
    """Return Nakamoto's approximation of the probability of a double spend.

    >>> round(nakamoto(0.1, 1), 7), round(nakamoto(0.1, 5), 7)
    (0.2045873, 0.0009137)
    """
    if share >= 0.5:
        return 1.0
    z, odds = confirmations, share / (1 - share)
    found = poisson(z * odds)
    return float(found.sf(z) + sum(found.pmf(k) * odds ** (z - k) for k in range(z + 1)))


def selfish_revenue(share: float, gamma: float = 0.0) -> float:
    """Return the share of the blocks in the longest chain that a selfish miner gets.

    `gamma` is the probability that another miner extends the selfish miner's chain if two chains have the same length.

    >>> round(selfish_revenue(0.4), 4), round(selfish_revenue(1 / 3), 4)
    (0.4837, 0.3333)
    """
    a = share
    if a < 0.5:
        return float((a * (1 - a) ** 2 * (4 * a + gamma * (1 - 2 * a)) - a**3) / (1 - a * (1 + (2 - a) * a)))
    return 1.0


def selfish_threshold(gamma: float = 0.0) -> float:
    """Return the share of the computing power from which a selfish miner gets more blocks than an honest one.

    >>> selfish_threshold(0), selfish_threshold(0.5), selfish_threshold(1)
    (0.3333333333333333, 0.25, 0.0)
    """
    return (1 - gamma) / (3 - 2 * gamma)


def stale_share(lag: float, interval: float) -> float:
    """Return the share of blocks that become stale, if all miners follow the protocol.

    During its lag, a block has not reached the other miners, and their blocks do not extend it. The chain therefore
    grows by one block in the time ``interval + lag``. This is exact for many small miners with equal lags. With
    different lags, `lag` is their mean, and the result is an approximation for lags that are much shorter than the
    interval.

    >>> stale_share(1, 9)
    0.1
    """
    return lag / (interval + lag)
