"""The released ways to run a user's servers and traitors in `price-ledger`."""

from functools import partial
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...models.dissemination.own_servers.interface import list_server_topics
from ...models.dissemination.own_servers.rounds import ServerRounds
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
