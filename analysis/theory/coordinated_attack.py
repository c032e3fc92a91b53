"""Coordinated attack: how likely two generals attack together, or one of them alone, if messages can be lost.

No rule without random numbers is safe, if the generals attack whenever all messages arrive. The proof is a chain of
runs. In the first run, all messages arrive. Each further run loses one message more, and always the last one that still
arrived. Its sender cannot distinguish the two runs, and therefore acts in the same way in both. If the generals always
acted together, they would thus attack in all runs of the chain, even in the last one, in which no message arrives.

With a random key, the probability that one general attacks alone is at most 1/k after k rounds, whatever messages an
adversary destroys. The adversary must not know the key.

References
----------
.. [1] N. A. Lynch, "Distributed Algorithms", Morgan Kaufmann 1996, chapter 5.
"""

from collections.abc import Callable
from typing import Any, NamedTuple

__all__ = ["Attack", "Run", "chain", "failing_run", "handshake", "random_key", "received"]

Heard = tuple[Any, ...]
"""What a general has heard in each round: the knowledge of the other general at that time, or None."""


class Attack(NamedTuple):
    """The probability that both generals attack, and the probability that one general attacks alone."""

    both: float
    alone: float


def handshake(rounds: int, lost: float, cut: int = 0) -> Attack:
    """Return the probabilities for a handshake of `rounds` messages.

    If any general attacks, one general attacks alone with probability `lost`, however many messages there are.

    Parameters
    ----------
    rounds
        Number of messages. A general sends a message only after it has received the previous one.
    lost
        Probability that a message is lost.
    cut
        Number of final messages that an adversary destroys.

    Examples
    --------
    >>> [round(chance, 5) for chance in handshake(5, 0.2)]
    [0.32768, 0.08192]
    """
    arrives = 1 - lost
    # One general attacks alone if all messages arrive except the last one.
    if cut == 1:
        return Attack(both=0.0, alone=arrives ** (rounds - 1))
    if cut:
        return Attack(both=0.0, alone=0.0)
    return Attack(both=arrives**rounds, alone=lost * arrives ** (rounds - 1))


def random_key(rounds: int, lost: float, cut: int = 0) -> Attack:
    """Return the probabilities for a secret key between 1 and `rounds`. The parameters are those of `handshake`.

    The depth d of the shared knowledge has a binomial distribution. Both generals attack if the key is at most d, and
    one general attacks alone if the key is d + 1.

    >>> random_key(5, 0), random_key(5, 0, cut=1)
    (Attack(both=1.0, alone=0.0), Attack(both=0.8, alone=0.2))
    """
    uncut_rounds = rounds - cut
    mean_depth = uncut_rounds * (1 - lost)
    # the probability that the depth is `rounds`, so that the generals know enough for every key
    full_depth = 0.0 if cut else (1 - lost) ** rounds
    return Attack(both=mean_depth / rounds, alone=(1 - full_depth) / rounds)


class Run(NamedTuple):
    """A run in a chain.

    Parameters
    ----------
    arrived
        The messages that arrive, each as its round, from 1, and its sender, 0 or 1.
    unaware
        The general that cannot distinguish this run from the previous run of the chain; None for the first run.
    """

    arrived: frozenset[tuple[int, int]]
    unaware: int | None = None


def chain(rounds: int) -> list[Run]:
    """Return a chain of runs from "all messages arrive" to "no message arrives", if both generals send in each round.

    One of the generals cannot distinguish a run from the next run in the chain.

    >>> [(sorted(run.arrived), run.unaware) for run in chain(1)]
    [([(1, 0), (1, 1)], None), ([(1, 0)], 1), ([], 0)]
    """
    messages = [(round_number, sender) for round_number in range(1, rounds + 1) for sender in (0, 1)]
    runs = [Run(frozenset(messages))]
    while messages:
        _, sender = messages.pop()
        runs.append(Run(frozenset(messages), unaware=sender))
    return runs


def received(general: int, arrived: frozenset[tuple[int, int]], rounds: int) -> Heard:
    """Return everything that a general can know after a run, if each message contains all that its sender knows.

    >>> received(0, frozenset({(1, 0), (2, 1)}), rounds=2)  # general 1 confirms that it was told
    (None, ((),))
    """
    heard: list[Heard] = [(), ()]  # by general
    for round_number in range(1, rounds + 1):
        # A message contains all that its sender had heard before this round. None stands for a lost message.
        from_0 = heard[0] if (round_number, 0) in arrived else None
        from_1 = heard[1] if (round_number, 1) in arrived else None
        heard = [(*heard[0], from_1), (*heard[1], from_0)]
    return heard[general]


def failing_run(attacks: Callable[[int, Heard], bool], rounds: int) -> Run:
    """Return a run in which a rule fails. Such a run exists for every rule without random numbers.

    A rule fails in a run if one general attacks alone, if the generals do not attack although all messages arrive, or
    if they attack although no message arrives.

    Parameters
    ----------
    attacks
        The rule. It maps a general, 0 or 1, and everything that this general has heard to its decision.
    rounds
        Number of rounds in which both generals send a message.

    Examples
    --------
    >>> sorted(failing_run(lambda general, heard: None not in heard, rounds=2).arrived)
    [(1, 0), (1, 1), (2, 0)]
    """
    runs = chain(rounds)
    for run in runs:
        decisions = {attacks(general, received(general, run.arrived, rounds)) for general in (0, 1)}
        one_attacks_alone = len(decisions) == 2
        all_messages_arrive = run is runs[0]
        nobody_attacks = decisions == {False}
        if one_attacks_alone or (all_messages_arrive and nobody_attacks):
            return run
    # The generals attack in the first run and always agree, so they also attack in the last run, without any message.
    return runs[-1]
