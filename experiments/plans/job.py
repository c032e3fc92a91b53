"""The job: what each process must know about a sweep in order to compute any of its runs."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from ...agents.language.meter import Meter
from ...agents.language.records import Records
from ...core.parameters import is_of_accord
from ...core.user_classes import GUESTS
from ...models.agreement import AgreementModel
from ...models.mesa_model import adapted, add_open_parameters
from ...models.scenario import Scenario
from ..user_code.own_modules import FINDER
from .workload import Workload

__all__ = ["Job"]


@dataclass(frozen=True)
class Job:
    """The settings that all blocks of a sweep share. Only a sweep with speakers has `answers` and a `meter`.

    With `watches_files`, each packet says which files the user's code has opened. `call_defaults` are those of the
    plan.
    """

    model: type[AgreementModel]
    record: tuple[str, ...]
    answers: Records | None = None
    meter: Meter | None = None
    watches_files: bool = False
    workload: Workload | None = None
    call_defaults: tuple[tuple[str, Any], ...] = ()
    features: list[frozenset[str]] = field(default_factory=list, init=False, compare=False)
    """The features of the first successful run in this process, if the model does not declare them."""
    # A feature is something that a model has, such as a network. The list has at most one entry. It is a list because
    # the job is frozen, and the first run adds the entry.
    shared_scenarios: dict[str, Scenario] = field(default_factory=dict, init=False, compare=False)
    """The scenario of the latest block in this process, by the text of its values, if the next blocks can share it."""

    def __reduce__(self) -> tuple[Any, ...]:
        """Send a Mesa model as the class that the user wrote, because a worker can import this class.

        The finder comes first, so that the worker finds the modules that the model needs.
        """
        model_class = getattr(self.model, "mesa_class", self.model)
        names = ("record", "answers", "meter", "watches_files", "workload", "call_defaults")
        fields = {name: getattr(self, name) for name in names}
        return _rebuild_job, (FINDER, model_class, getattr(self.model, "others", ()), GUESTS, fields)

    @property
    def is_of_accord(self) -> bool:
        """Whether the model is part of accord."""
        return is_of_accord(self.model)

    @property
    def side_by_side(self) -> bool:
        """Whether the model simulates many runs in one batch. If not, only brief runs share a block."""
        # it does so if it overrides `run_many`
        owner = next(base for base in self.model.__mro__ if "run_many" in vars(base))
        return vars(owner)["run_many"] is not vars(AgreementModel)["run_many"]


def _rebuild_job(
    _finder: object,
    model: type,
    open_parameters: tuple[str, ...],
    guests: Mapping[str, Any],
    fields: Mapping[str, Any],
) -> Job:
    """Rebuild a pickled job in a worker.

    The finder of the user's modules is an argument only so that it is unpickled before the model.
    `open_parameters` are those that the constructor of a Mesa model accepts without declaring them. `guests` are the
    negotiators from the package NegMAS that the user has allowed. `fields` are passed on to the job.
    """
    GUESTS.update(guests)
    accord_model = adapted(model)  # wraps a plain Mesa model in a model of accord
    assert accord_model is not None
    return Job(add_open_parameters(accord_model, open_parameters), **fields)
