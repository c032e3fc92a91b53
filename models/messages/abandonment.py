"""Abandoned broadcasts: the sender is a traitor, and no honest party decides.

Such a run ends when no events are left. Agents, however, step in every round, so their events never run out.
"""

from collections.abc import Collection

from .simulation import TIMER, Simulation

__all__ = ["has_honest_activity"]


def has_honest_activity(simulation: Simulation, honest: Collection[int], agents: Collection[int]) -> bool:
    """Return whether an honest party awaits an honest message, or a timer other than the steps of `agents`.

    The messages of traitors do not count, because a traitor need not send them, and may never stop.
    """
    for _, _, node, sender, _ in simulation.pending():
        has_timeout = sender == TIMER and node not in agents
        if node in honest and (sender in honest or has_timeout):
            return True
    return False
