"""Families: blocks whose runs can be equal, so that a process computes each of these runs once.

The blocks of a family have the same replicates, and differ only in settings of the traitors. Without traitors, these
can be conducts and placements, and all runs with one seed are equal. With traitors, only the placements differ, and two
runs with one seed are equal if their placements choose the same nodes.
"""

from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass, field, replace
from uuid import UUID, uuid4

from ...core.errors import InputError
from ...models.seeds import Seed
lazy from ...models.agreement import AgreementModel
lazy from ...models.placements._within import restrict_placement
lazy from ...models.scenario import Scenario
lazy from ..storage.packet import Outcome

__all__ = ["Family"]

# A dataclass evaluates its hints, which would import these classes at once.
type _AgreementModel = AgreementModel
type _Outcome = Outcome


@dataclass(frozen=True)
class Family:
    """The runs that this process has computed for some related blocks. The family's copy in a worker is equal to it."""

    has_traitors: bool
    identity: UUID = field(default_factory=uuid4)
    _outcomes: dict[Hashable, _Outcome] = field(default_factory=dict, compare=False, repr=False)
    # for each seed, a model before its first step, which tells where a placement puts the traitors
    _models: dict[Seed, _AgreementModel] = field(default_factory=dict, compare=False, repr=False)

    @property
    def is_finished(self) -> bool:
        """Whether the remaining blocks only repeat known runs."""
        return not self.has_traitors and bool(self._outcomes)

    def complete_runs(
        self,
        model: type[AgreementModel],
        scenario: Scenario,
        seeds_by_run: dict[int, Seed],
        compute: Callable[[dict[int, Seed]], Sequence[Outcome]],
    ) -> list[Outcome]:
        """Return the outcomes of a block's runs. `compute` gets only those runs that equal no known one."""
        keys = {run: self._identify_run(model, scenario, seed) for run, seed in seeds_by_run.items()}
        new = {run: seed for run, seed in seeds_by_run.items() if keys[run] not in self._outcomes}
        if new:
            self._outcomes.update({keys[outcome.run]: outcome for outcome in compute(new)})
        return [replace(self._outcomes[key], run=run) for run, key in keys.items()]

    def _identify_run(self, model: type[AgreementModel], scenario: Scenario, seed: Seed) -> Hashable:
        """Return a value that two runs of the family share only if they are equal."""
        if not self.has_traitors:
            return seed
        try:
            if seed not in self._models:
                self._models[seed] = model(scenario, rng=seed, record=())
            placement = restrict_placement(scenario, vars(scenario)["placement"])
            return seed, self._models[seed]._locate_traitors(placement)
        except InputError:  # the run itself reports that its traitors do not fit
            return object()
