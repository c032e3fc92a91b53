"""The event queue: Bracha's broadcast among 31 parties with random delays, compared with SimPy.

The first SimPy program is written as in SimPy's documentation: each party has a process and a store, and each pending
message has a process. The second SimPy program uses callbacks for the messages.
"""

from collections.abc import Iterator
from functools import partial
from random import Random
from typing import Any

import numpy as np
import simpy
from accord.agents.messages.machine import Seat
from accord.agents.messages.protocols.bracha import Bracha
from accord.models.messages.channels.uniform import Uniform
from accord.models.messages.schedulers.earliest import Earliest
from accord.models.messages.simulation import Luck, Simulation

from ._turns import Work, compare_times

N, F, HIGH = 31, 10, 10.0
MESSAGES = N * (2 * N + 1)


def measure() -> Iterator[str]:
    ours = Work(partial(_bare, seed=1), units=MESSAGES)
    for style in ("processes", "callbacks"):
        theirs = Work(partial(_simpy, seed=1, callbacks=style == "callbacks"), units=MESSAGES)
        yield compare_times(f"a message, against SimPy {simpy.__version__} with {style}", ours, theirs)


def _bare(seed: int) -> None:
    """Run the broadcast on the event queue without a Mesa model."""
    luck = Luck(np.random.default_rng(seed), np.random.default_rng(seed), lambda node, key, domain: domain[0])
    machines = [Bracha().machine(Seat(node, N, F, 1)) for node in range(N)]
    Simulation(machines, Uniform(high=HIGH), Earliest(), luck).drain(float("inf"))


def _simpy(seed: int, *, callbacks: bool) -> int:
    """Run the broadcast on SimPy. Return the number of parties that delivered the value."""
    env = simpy.Environment()
    inboxes = [simpy.Store(env) for _ in range(N)]
    luck = Random(seed)  # noqa: S311
    delivered = []

    def latency(inbox: Any, message: Any) -> Iterator[Any]:
        yield env.timeout(luck.random() * HIGH)
        inbox.put(message)

    def send(recipient: int, message: Any) -> None:
        if callbacks:
            inbox = inboxes[recipient]
            env.timeout(luck.random() * HIGH).callbacks.append(lambda _: inbox.put(message))
        else:
            env.process(latency(inboxes[recipient], message))

    def broadcast(sender: int, kind: str, value: int) -> None:
        for recipient in range(N):
            if recipient == sender:
                inboxes[sender].put((sender, kind, value))
            else:
                send(recipient, (sender, kind, value))

    def party(node: int) -> Iterator[Any]:
        echoed = readied = done = False
        echoes: dict[int, set[int]] = {}
        readies: dict[int, set[int]] = {}
        if node == 0:
            broadcast(0, "initial", 1)
        while True:
            sender, kind, value = yield inboxes[node].get()
            if kind == "initial" and sender == 0 and not echoed:
                echoed = True
                broadcast(node, "echo", value)
            elif kind == "echo":
                voters = echoes.setdefault(value, set())
                voters.add(sender)
                if len(voters) >= (N + F) // 2 + 1 and not readied:
                    readied = True
                    broadcast(node, "ready", value)
            elif kind == "ready":
                voters = readies.setdefault(value, set())
                voters.add(sender)
                if len(voters) >= F + 1 and not readied:
                    readied = True
                    broadcast(node, "ready", value)
                if len(voters) >= 2 * F + 1 and not done:
                    done = True
                    delivered.append(node)

    for node in range(N):
        env.process(party(node))
    env.run()
    assert len(delivered) == N
    return len(delivered)
