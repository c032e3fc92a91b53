"""The released ways to run a user's servers and traitors in `price-ledger`, and to explain its speed."""

from collections import defaultdict
from collections.abc import Sequence
from functools import partial
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.messages.mail import Mail
from ...models.dissemination.arrays.choice import can_average_on_arrays, find_obstacle_to_loops
from ...models.dissemination.own_servers.interface import list_server_topics
from ...models.dissemination.own_servers.rounds import ServerRounds
from ...models.dissemination.post import Post
from ...models.dissemination.task import Task
from ...models.price_ledger.scenario import PriceLedgerScenario
from ...models.price_ledger.stage import LedgerStage
from ...models.price_ledger.trial import try_plain_lies


class OwnServerRounds(ServerRounds):
    """`ServerRounds` that take their settings from the model of the stage."""

    def __init__(self, task: Task, stage: LedgerStage) -> None:
        trial = partial(try_plain_lies, stage.model)
        super().__init__(task, stage, stage.model.scenario.max_steps, stage.ask_traitors, trial)


def list_topics(scenario: PriceLedgerScenario) -> list[str]:
    """Return the topics that the user's classes of servers declare."""
    return list_server_topics(scenario.mechanism)


def ask_traitor(stage: LedgerStage, *args: Any, **kwargs: Any) -> Any:
    """Return one quote. Old programs also give this method to `Rounds`, which calls it like `ask_traitors`."""
    if len(args) == 2 and not kwargs:
        return stage.ask_traitors(*args)
    return _ask_for_one_quote(stage, *args, **kwargs)


def _ask_for_one_quote(
    stage: LedgerStage, speaker: int, listener: int, price: float, opinions: NDArray[np.float64]
) -> float | None:
    question = (speaker, listener, [price])
    return stage.ask_traitors([question], np.reshape(opinions, (-1, 1)))[0]


def send_addressed_lies(post: Post, deal: int, lies: Sequence[tuple[int, Mail]]) -> None:
    """Send all that a liar tells about a deal in this round, given as pairs of a listener and a message."""
    by_listener = defaultdict(list)
    for listener, mail in lies:
        by_listener[listener].append(mail)
    for listener, messages in by_listener.items():
        post.send_lies(listener, deal, messages)


def count_slow_seconds(seconds: float, scenario: PriceLedgerScenario, record: object) -> None:
    """Do nothing, because slow runs no longer get a note."""


def find_slow_parameter(scenario: PriceLedgerScenario) -> str | None:
    """Return a parameter whose value makes the servers act one by one; None if arrays can act for them."""
    parts = scenario.mechanism, scenario._traitor_conducts, scenario.channel
    if can_average_on_arrays(*parts, lies_use_channel=scenario.lies_use_channel):
        return None
    if can_average_on_arrays(*parts, lies_use_channel=False):
        return "lies_use_channel"
    if scenario.has_fast_path:
        return None
    return find_obstacle_to_loops(*parts, scenario.resends) or "tactic"
