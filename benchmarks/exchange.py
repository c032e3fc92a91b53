"""Exchange of money and goods, compared with Mesa's Boltzmann wealth example."""

import gc
import inspect
import time
from collections.abc import Iterator
from typing import Any

import mesa
from accord.experiments import sweep
from accord.models import Exchange
from mesa.examples import BoltzmannWealth
from mesa.examples.basic.boltzmann_wealth_model.agents import MoneyAgent

from ._batch_run import run_batch

N, SIDE = 100_000, 316  # about one agent in each cell, as in the example
ROUNDS, STEPS = 5, 12  # 60 steps in total, because barter ends after about 80
RUNS, MESA_RUNS, LENGTH = 200, 10, 100  # small runs, and their number of steps
RULES = (("coin", "equal(amount=1)"), ("split", "equal(amount=1)"), ("barter", "uniform"))


def boltzmann(n: int = N, width: int = SIDE, height: int = SIDE) -> Any:
    """Return Mesa's model. The form of its parameters depends on the version of Mesa."""
    size = {"n": n, "width": width, "height": height}
    if "scenario" not in inspect.signature(BoltzmannWealth).parameters:
        return BoltzmannWealth(**size, seed=1)
    from mesa.examples.basic.boltzmann_wealth_model.model import BoltzmannScenario

    return BoltzmannWealth(BoltzmannScenario(**size, rng=1))


def given_in(model: Any, move: Any) -> int:
    """Return the number of coins that agents give each other during `move`."""
    give, coins = MoneyAgent.give_money, 0

    def counting(self: MoneyAgent) -> None:
        nonlocal coins
        had = self.wealth
        give(self)
        coins += had - self.wealth

    MoneyAgent.give_money = counting
    try:
        move()
    finally:
        MoneyAgent.give_money = give
    return coins


def timed(move: Any) -> float:
    start = time.process_time()
    move()
    return time.process_time() - start


def median(values: list[float]) -> float:
    return sorted(values)[len(values) // 2]


def theirs() -> tuple[int, float, float]:
    """Return the coins exchanged in a step of Mesa's model, and the time per coin with and without data collection."""
    model = boltzmann()
    coins = given_in(model, model.step)
    whole = [timed(model.step) for _ in range(ROUNDS)]
    bare = [timed(lambda: model.agents.shuffle_do("step")) for _ in range(ROUNDS)]
    return coins, median(whole) / coins, median(bare) / coins


def ours(rule: str, endowment: str, record: tuple[str, ...]) -> float:
    """Return the time for one exchange in accord."""
    model = Exchange(exchange=rule, endowment=endowment, network=f"complete(n={N})", rng=1, record=record)
    spent = []
    for _ in range(ROUNDS):
        before = sum(model.step_columns()["exchanges"])
        took = timed(lambda: [model.step() for _ in range(STEPS)])
        spent.append(took / (sum(model.step_columns()["exchanges"]) - before))
    return median(spent)


def sweeps() -> tuple[float, float]:
    """Return the time per exchange in many small runs with Gini coefficients, in `mesa.batch_run` and in accord."""
    size = {"n": 100, "width": 10, "height": 10}
    given = given_in(model := boltzmann(**size), lambda: [model.step() for _ in range(LENGTH)])
    theirs, ours = [], []
    for _ in range(ROUNDS):
        theirs.append(timed(lambda: batch_of_mesa(size)) / (given * MESA_RUNS))
        result = []
        took = timed(
            lambda result=result: result.append(
                sweep(
                    "exchange",
                    {
                        "exchange": "coin",
                        "endowment": "equal(amount=1)",
                        "network": "complete(n=100)",
                        "max_steps": LENGTH,
                    },
                    replicates=RUNS,
                )
            )
        )
        ours.append(took / result[0].runs["exchanges"].sum())
    return median(theirs), median(ours)


def batch_of_mesa(size: dict[str, int]) -> None:
    """Run Mesa's model several times with `mesa.batch_run`, which collects the data of each step."""
    run_batch(lambda run: boltzmann(**size), MESA_RUNS, LENGTH, data_collection_period=1)


def measure() -> Iterator[str]:
    small = sweeps()
    yield (
        f"{RUNS} runs with 100 agents, {LENGTH} steps and a Gini coefficient in each step: "
        f"{small[0] * 1e6:.1f} us an exchange in mesa.batch_run, {small[1] * 1e6:.2f} us in a sweep of accord, "
        f"which is {small[0] / small[1]:.1f} times faster (target 10)"
    )
    coins, step, agents = theirs()
    gc.collect()  # free Mesa's million objects, which would slow down later garbage collections
    yield (
        f"Mesa {mesa.__version__}, {N:,} agents, {coins:,} coins a step: {step * 1e6:.1f} us an exchange, "
        f"{agents * 1e6:.1f} us without its data collector; median processor times of {ROUNDS} measurements"
    )
    for rule, endowment in RULES:
        for record in ((), ("steps",)):
            took = ours(rule, endowment, record)
            yield (
                f"{rule}{', with a Gini coefficient in each step' if record else ''}: {took * 1e9:.0f} ns an exchange, "
                f"{step / took:.0f} times faster than Mesa; {agents / took:.0f} times faster than Mesa without its "
                "data collector (target 50)"
            )
