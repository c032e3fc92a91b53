"""The event queue: Bracha's broadcast among 31 parties with random delays, compared with SimPy.

The first SimPy program is written as in SimPy's documentation: each party has a process and a store, and each pending
message has a process. The second SimPy program uses callbacks for the messages. All rates are per second of processor
time.
"""

from collections.abc import Iterator
from random import Random
from statistics import median
from time import process_time
from typing import Any

import numpy as np
from accord.agents.messages.machine import Seat
from accord.agents.messages.protocols.bracha import Bracha
from accord.models import Generals
from accord.models.messages.channels.uniform import Uniform
from accord.models.messages.schedulers.earliest import Earliest
from accord.models.messages.simulation import Luck, Simulation

from ._processes import output_of

N, F, HIGH = 31, 10, 10.0
REPEATS = 45

_MEMORY = """
from accord.models import Generals
before = peak()
model = Generals({settings}, max_steps=10**6, max_events={events}, record=(), rng=1).run()
print(before, peak(), sum(model.simulation.sent) + model.simulation.own)
"""
# With too few parties, Ben-Or's protocol runs until the limit on events. In a broadcast among 708 parties, half of all
# messages are pending at the same time.
_LONG = "protocol='ben-or-byzantine', network='complete(n=13)', f=5, allow_below_bound=True"
_BROAD = "protocol='bracha', network='complete(n=708)'"


def measure() -> Iterator[str]:
    """Yield the rates and their ratios."""
    settings = {"network": f"complete(n={N})", "f": F, "channel": f"uniform(high={HIGH})"}
    scenario = Generals.Scenario(**settings)
    rates: dict[str, list[float]] = {"queue": [], "mesa": [], "processes": [], "callbacks": []}
    for seed in range(REPEATS + 2):
        timed = {
            "queue": _timed(_bare, seed),
            "mesa": _timed(lambda seed: Generals(scenario, rng=seed).run(), seed),
            "processes": _timed(lambda seed: _simpy(seed, callbacks=False), seed),
            "callbacks": _timed(lambda seed: _simpy(seed, callbacks=True), seed),
        }
        if seed >= 2:
            for name, seconds in timed.items():
                rates[name].append(N * (2 * N + 1) / seconds)
    rate = {name: median(each) for name, each in rates.items()}
    yield f"event queue alone: {rate['queue']:,.0f} messages per second; in a Mesa model: {rate['mesa']:,.0f}"
    added = median(queue / mesa for queue, mesa in zip(rates["queue"], rates["mesa"], strict=True)) - 1
    yield f"the Mesa model adds {added:.1%} to the processor time (target: at most 5%)"
    yield f"SimPy with stores and processes: {rate['processes']:,.0f} messages per second"
    yield f"SimPy with callbacks for the delays: {rate['callbacks']:,.0f} messages per second"
    yield f"accord is {rate['queue'] / rate['processes']:.1f} times as fast as SimPy's processes (target: at least 4)"
    yield f"accord is {rate['queue'] / rate['callbacks']:.1f} times as fast as SimPy's callbacks"
    yield from _memory()


def _bare(seed: int) -> None:
    """Run the broadcast on the event queue without a Mesa model."""
    luck = Luck(np.random.default_rng(seed), np.random.default_rng(seed), lambda node, key, domain: domain[0])
    machines = [Bracha().machine(Seat(node, N, F, 1)) for node in range(N)]
    Simulation(machines, Uniform(high=HIGH), Earliest(), luck).drain(float("inf"))


def _timed(work: Any, argument: Any) -> float:
    start = process_time()
    work(argument)
    return process_time() - start


def _simpy(seed: int, *, callbacks: bool) -> int:
    """Run the broadcast on SimPy. Return the number of parties that delivered the value."""
    import simpy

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


def _memory() -> Iterator[str]:
    for name, settings, events in (
        ("one long run", _LONG, 10_000),
        ("one long run", _LONG, 1_000_000),
        ("a broadcast", _BROAD, 2_000_000),
    ):
        before, after, sent = map(float, output_of(_MEMORY.format(settings=settings, events=events)).split())
        yield (
            f"{name} of {sent:,.0f} messages: {after:.0f} MB in total, "
            f"{after - before:.0f} MB of it for the run"
        )
