"""Blockage: whether servers that are silent for good have cut the waiting clients off from every quorum."""

from collections.abc import Sequence

import numpy as np

from ...agents.conducts.crash import Crash
from ...agents.conducts.hunting import Hunting
from ...agents.conducts.silent import Silent
from ...agents.messages.base import Faults
from ...agents.messages.faulty_machine import FaultyState, Puppet
from ...agents.messages.machine import Machine, State
from ...agents.messages.protocols import Problem
from ...agents.stores.registers.base import QuorumProtocol
from ..chains.cuts import groups_without
from ..messages.base import MessageModel

__all__ = ["explain_blockage"]


def explain_blockage(model: MessageModel, waiting: Sequence[int]) -> str:
    """Return why one of the waiting clients can never reach a quorum; empty if all of them still may."""
    silent = _find_silent_servers(model)
    if not (silent and waiting):
        return ""

    network, protocol = model.network, model.scenario.protocol
    groups = groups_without(network, silent)
    sizes = np.bincount(np.delete(groups, silent), minlength=network.n)
    quorum = protocol.count_quorum(network.n, model.party_setup.f)
    for client in waiting:
        near_groups = np.unique(groups[list(model.neighbours(client))])
        near = sizes[near_groups]
        # the servers of a ledger must reach each other, whereas other clients collect the answers themselves
        reached = near.max() if protocol.problem is Problem.LEDGER else near.sum()
        if reached < quorum:
            return (
                f"silent servers leave no connected quorum for {model.label(client)}, whose writes need {quorum} "
                f"servers but reach only {reached}"
            )

        if isinstance(protocol, QuorumProtocol) and protocol.quorums is not None:
            answering = set(np.flatnonzero(np.isin(groups, near_groups)).tolist()) - set(silent)
            if not any(answering.issuperset(protocol.find_ids(listed)) for listed in protocol.quorums):
                return f"silent servers cut {model.label(client)} off from each of the listed quorums"
    return ""


def _find_silent_servers(model: MessageModel) -> list[int]:
    """Return the servers that will never send a message again."""
    faulty = [node for node in model.traitors.tolist() if node < model.network.n]
    return [node for place, node in enumerate(faulty) if _is_silent_for_good(model, node, place)]


def _is_silent_for_good(model: MessageModel, node: int, place: int) -> bool:
    """Return whether a conduct has silenced a server, and no later conduct can invent messages for it."""
    scenario, simulation = model.scenario, model.simulation
    rounds = model.clock / scenario.pace  # timers count the rounds of the protocol
    for conduct in reversed(scenario.conduct.of(node, None).singles):
        is_silent = isinstance(conduct, Silent)
        if isinstance(conduct, Crash) and conduct.recover is None:
            is_silent = conduct.at + place * conduct.stagger < rounds
        elif isinstance(conduct, Hunting):
            is_silent = _has_stopped(simulation.machines[node], simulation.states[node])
        if is_silent or conduct.faults is Faults.BYZANTINE:
            return is_silent
    return False


def _has_stopped(machine: Machine, state: State) -> bool:
    """Return whether a faulty machine, or one that it wraps, has stopped."""
    if not isinstance(machine, Puppet) or not isinstance(state, FaultyState):
        return False
    return machine.is_stopped(state) or _has_stopped(machine.honest, state.inner)
