"""The rounds of `price-ledger` if the mechanism is a user's class of servers."""

from collections.abc import Iterator

from ..dissemination.own_servers.rounds import ServerRounds
from ..dissemination.task import Task
from ..placements.given import Given
from .stage import LedgerStage

__all__ = ["OwnServerRounds"]


class OwnServerRounds(ServerRounds):
    """The rounds of the user's servers, whose trial run is another model with the same seed."""

    def __init__(self, task: Task, stage: LedgerStage) -> None:
        self._model = stage.model
        super().__init__(task, stage, stage.model.scenario.max_steps, stage.ask_traitor)

    def _play_trial(self) -> Iterator[ServerRounds]:
        model = self._model
        scenario = model.scenario
        if scenario.placement.tried > 1:
            scenario = scenario.but(placement=Given.at(model.traitors.tolist(), model.network))
        trial = type(model)(scenario, rng=model.seed)
        rounds: OwnServerRounds = vars(trial)["rounds"]
        rounds._is_trial = True

        while trial.running:
            trial.step()
            yield rounds
