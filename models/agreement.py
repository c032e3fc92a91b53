"""AgreementModel: the base class of all models, derived from `mesa.Model`.

A model has a scenario (its parameters), a seed, a clock, parties and records. Its verdict says which properties held in
the run. A model only makes steps and records data. It does not compute measures, create figures or print. To write a
model, define its `Scenario`, the `properties` by which its runs are judged, and the methods `setup`, `advance`, `judge`
and `outcome`.
"""

from abc import abstractmethod
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from copy import copy
from dataclasses import replace
from functools import cached_property, wraps
from importlib import import_module
from math import inf
from typing import TYPE_CHECKING, Any, ClassVar, Self

import numpy as np
from numpy.typing import NDArray

from ..agents.language.records import Answer, Usage
from ..agents.language.speaker import find_language_model_parts
from ..core.calls import count_as_one_call, enter_call, identify_call
from ..core.cautions import Caution
from ..core.columns import Column, choose_unused_column_names
from ..core.copies import copy_mutable_parameters
from ..core.display import Displayed
from ..core.errors import InputError, quote_value
from ..core.fixed_generators import WatchedGenerator
from ..core.generator_places import find_generators_of_model, find_generators_of_parts, find_older_generators
from ..core.generator_states import MARKS_COLUMN
from ..core.misspelt_keys import reject_misspelt_keys_of_run
from ..core.parameters import get_public_name, has_own_code, is_of_accord
from ..core.party_state import copy_states_of_parts, restart_copied_parts
from ..core.run_generators import RunGenerators
from ..core.user_line import warn_at_user_line
from .declarations import (
    Assumptions,
    Feature,
    ResultRules,
    Theory,
    add_parameters_to_signature_and_docstring,
    parse_enum_members,
)
from .mesa_bridge import MesaBridge
from .mesa_bridge.batches import run_one_by_one
from .mesa_bridge.held_values import (
    Reading,
    ValueRecording,
    are_pictures_wanted,
    read_held_values,
    show_quotes,
)
from .mesa_bridge.restoring import restore_state
from .records import Detail, Record, RunColumns, format_party_names, parse_details
from .scenario import Scenario
from .seeds import NO_NUMBERS, GlobalNumbers, Purpose, Seed
from .verdict import DealCounts, Property, Verdict, judgements_to_columns

__all__ = ["USAGE", "AgreementModel", "AnyScenario"]

AnyScenario = Scenario  # inside the class, `Scenario` is the model's own scenario

_SWEEP_COLUMNS = "run model control replicate seed status results_folder seconds error traceback step"

_WHEN_MISSING = "missing if the run has no language model and no person"
USAGE = {
    "requests": Column(
        "Int64",
        "1",
        f"number of different requests whose answers the run used, new or recorded; {_WHEN_MISSING}",
        title="Number of requests",
    ),
    "tokens": Column(
        "Int64",
        "tokens",
        f"tokens of these requests and their answers, as the server counted them; {_WHEN_MISSING}",
        title="Number of tokens",
    ),
    "invalid_answers": Column(
        "Int64",
        "1",
        f"number of these answers that were invalid; {_WHEN_MISSING}",
        title="Number of invalid answers",
    ),
}
"""The columns of runs with a `Speaker`."""


def _make_repeatable[Model: AgreementModel, Result](
    method: Callable[[Model], Result],
) -> Callable[[Model], Result]:
    """Decorate a model's method that computes results. Code of the user then draws the same numbers at each call."""

    @wraps(method)
    def call(self: Model) -> Result:
        if not self.has_own_code:
            return method(self)
        with GlobalNumbers.create_independent_of_model(self._model_seed, Purpose.JUDGEMENT):
            return method(self)

    return call


class AgreementModel[ScenarioT: Scenario = Scenario](Displayed, MesaBridge):
    """Base class of all models.

    If a model derives from ``AgreementModel[MyScenario]``, editors know the parameters in ``self.scenario``.

    Parameters
    ----------
    scenario
        The parameters as one object. You can pass them by name instead.
    rng
        A non-negative integer seed. By default, a new seed is drawn. The attribute `seed` contains the seed of the run.
        The argument `seed` is a synonym of `rng`, unless the scenario has a parameter with the name `seed`.
    replicate
        Number of the repetition with this seed, from 0. ``Model(scenario, rng=seed, replicate=...)`` repeats the run of
        one row of a sweep.
    record
        Names of the data to record in addition to the run's row: "steps", "parties" or "trajectories". Some models also
        record the frames that `frame_outcomes` declares.
    **parameters
        The scenario's fields.

    Attributes
    ----------
    scenario : Scenario
    seed : Seed
    clock : int
        Number of steps made so far.
    running : bool
        False once the run is over. `step` then raises an error.
    has : collection of str, or None
        The features that the class declares, from `accord.models.declarations.Feature`. If this is None, the features
        are derived from the model's attributes.
    theory : collection of str
        The theoretical results that apply to the model's runs, from `accord.models.declarations.Theory`.
    headlines : tuple of str
        The two to four results that plots, summaries and reports show first, in this order: names of `outcomes`, of
        `properties`, or of `accord.analysis.runs.quantities`. By default, these are all outcomes with numbers.
    reported_assumptions : Assumptions
        The choices that summaries and reports state if a sweep does not vary them; see `accord.models.declarations`.
    result_rules : ResultRules
        What tables and figures must know about several results together; see `accord.models.declarations`.

    Raises
    ------
    InputError
        If a parameter is invalid. The error is raised before the run starts.
    """

    Scenario: ClassVar[type[AnyScenario]]
    has: ClassVar[Collection[str] | None] = None
    theory: ClassVar[Collection[str]] = ()
    headlines: ClassVar[tuple[str, ...]] = ()
    reported_assumptions: ClassVar[Assumptions[Any]] = Assumptions()
    result_rules: ClassVar[ResultRules] = ResultRules()
    properties: ClassVar[tuple[Property, ...]] = ()
    outcomes: ClassVar[dict[str, Column]] = {}
    step_outcomes: ClassVar[dict[str, Column]] = {}
    party_outcomes: ClassVar[dict[str, Column]] = {}
    witness_column: ClassVar[str] = "witnesses"
    """The column of `runs` that names the parties behind each violation; `affected` if a parameter has this name."""
    step_noun: ClassVar[str] = "step"
    """What figures call a step, such as "round"."""
    party_nouns: ClassVar[tuple[str, str]] = ("party", "parties")
    """What verdicts call one party and several parties that have no names."""
    uncovered: str = ""
    """The reason why no proof guarantees safety in this run; empty if a proof does, or if the model has no proofs."""
    quantity: tuple[str, str] = ("opinions", "1")
    """What `opinions` contains, as a plural noun, and its unit. The noun is empty if the numbers are only names."""
    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = {}
    """The columns of the frames that only some models have, by frame."""
    _protected: ClassVar[frozenset[str]] = frozenset(("scenario",))
    """The attributes that users cannot change: the scenario and its parameters."""
    _numbers: GlobalNumbers = NO_NUMBERS
    """The global random numbers of the run, for code of the user."""
    _reseeded_states: Mapping[str, str] = {}
    """The checksums of the global generators that the user's constructors have seeded, by column."""
    _uncopied: frozenset[str] = frozenset()
    """The parameters whose mutable values the run shares with other runs."""
    _usage: Usage | None = None
    """The answers that the run has used; None if it has no speakers."""
    _draws_values: ClassVar[bool] = False
    """Whether the picture of a model of the catalogue can show the parties' values over time."""
    _records_picture = False
    """Whether the run records what its picture needs, which `mesa_bridge/held_values.py` explains."""
    _value_recording: ValueRecording | None = None
    """The parties' values at earlier steps; None if the run does not record them."""

    @count_as_one_call
    def __init__(
        self,
        scenario: AnyScenario | None = None,
        *,
        rng: Any = None,
        replicate: int = 0,
        record: Iterable[str] = ("steps",),
        **parameters: Any,
    ) -> None:
        if "seed" in parameters and "seed" not in self.Scenario.model_fields:
            seed = parameters.pop("seed")
            if rng is not None and seed is not None:
                raise InputError(
                    f"rng={quote_value(rng)}, seed={quote_value(seed)}: both set the seed",
                    "use only one of them",
                )
            rng = seed if rng is None else rng

        if scenario is None:
            reject_misspelt_keys_of_run(self.Scenario, parameters)
            scenario = self.Scenario(**parameters)
            scenario.log_notes()
            scenario.warn_of_missing_traitors()
        elif not isinstance(scenario, self.Scenario):
            raise InputError(
                f"scenario={quote_value(scenario)} does not fit this model",
                f"use {type(self).__name__}.Scenario(...), or "
                f"give parameters by name, as in {type(self).__name__}(max_steps=100)",
            )
        elif parameters:
            raise InputError(
                "pass a scenario or its parameters, not both; scenario.but(...) returns a changed copy"
            )

        scenario.check_memory()

        # A `Seed` comes from a sweep, which warns once before its first run, or from a model that has warned already.
        self.issues_warnings = bool(parameters) or not isinstance(rng, Seed)
        if self.issues_warnings:
            for caution in self.select_cautions(scenario.list_all_cautions()):
                warn_at_user_line(caution.to_warning())

        self.seed = Seed.of(rng, replicate)
        has_code = self.involves_user_code(scenario)
        given = scenario
        if isinstance(rng, Seed) and (has_code or hasattr(self, "mesa_class")):
            scenario, shared = copy_mutable_parameters(scenario, type(self))
            self._uncopied = frozenset(shared)
        elif has_code:
            scenario = copy_states_of_parts(scenario, type(self))
        restart_copied_parts(scenario, given)
        self._scenario_of_accord: ScenarioT = scenario  # type: ignore[assignment]  # checked above

        super().__init__()
        self.clock = 0
        self.record = parse_details(record)
        self._verdict: Verdict | None = None
        self._call_id = identify_call()  # the steps belong to the call that has created the model

        if has_code:
            self.has_own_code = True
            self._numbers = GlobalNumbers.create_independent_of_model(self._model_seed)
            self._records_picture = are_pictures_wanted()
            if self._records_picture and (self._draws_values or not self._has_engine()):
                self._value_recording = ValueRecording()
        if find_language_model_parts(scenario):
            self._start_counting_answers()
        runs_user_code = has_code or hasattr(self, "mesa_class")
        user_class = getattr(self, "mesa_class", type(self))
        older = find_older_generators(user_class, scenario) if runs_user_code else []
        with self._numbers:
            self.setup()
            if runs_user_code:
                self._note_states_of_generators(older)
        self.__dict__.update(_is_fixed=True, _is_building=False)

    def _note_states_of_generators(self, older: Iterable[WatchedGenerator] = ()) -> None:
        """Note what the user's constructors have done to generators. A sweep finds fixed seeds by these notes."""
        self._note_reseeded_states()
        if "mesa_model" in self.__dict__:
            held = find_generators_of_model(self.__dict__["mesa_model"])
        else:
            held = find_generators_of_parts(self.scenario)
        self._numbers.generators.fixed.begin_steps(older, held)

    def _note_reseeded_states(self) -> None:
        if found := self._numbers.hash_reseeded_states(self._model_seed):
            self._reseeded_states = {**found, **self._reseeded_states}

    @property
    def scenario(self) -> ScenarioT:
        """The model's parameters."""
        return self._scenario_of_accord

    if not TYPE_CHECKING:  # with a setter, mypy would not accept a `Market` as an `AgreementModel`

        @scenario.setter
        def scenario(self, value: object) -> None:
            """Ignore the scenario that Mesa creates for models without a scenario."""

    # Methods that a model defines -----------------------------------------------------------------

    @abstractmethod
    def setup(self) -> None:
        """Build the network and the parties' state from `scenario`. Take random numbers only from `seed`."""

    @abstractmethod
    def advance(self) -> None:
        """Make one step, and set `running` to False when the run is over. `clock` already includes this step."""

    @abstractmethod
    def judge(self) -> Sequence[Any]:
        """Judge the run so far. Return one `Judgement` for each of `properties`, in the same order."""

    @abstractmethod
    def outcome(self) -> dict[str, Any]:
        """Return the values of the columns that `outcomes` declares.

        The verdict and the number of steps are added automatically.
        """

    def count_deals(self) -> DealCounts | None:
        """Return the numbers of deals so far, for the story of the verdict; None if the model has no deals."""
        if Feature.DEALS not in (self.has or ()):
            return None
        return DealCounts.of(getattr(self, "deals", ()))

    def add_reporter_means(self, outcome: dict[str, Any], means: Mapping[str, float]) -> dict[str, Any]:
        """Return the results of a run, with the means of the reporters of acting agents under free names."""
        if not means:
            return outcome

        judged = self.compose_record(self.verdict, self.clock, outcome, {}, {}).run
        taken = {
            *judged,
            *self.scenario.list_reserved_names(),
            *self.party_outcomes,
            *self.step_outcomes,
            *_SWEEP_COLUMNS.split(),
        }
        columns = choose_unused_column_names(means, taken, "_reported")
        return outcome | {columns[name]: mean for name, mean in means.items()}

    def cautions_of_run(self) -> tuple[str, ...]:
        """Return the cautions about this run, of which a sweep warns once; usually none."""
        return ()

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `steps`, including `step`."""
        return {"step": np.arange(self.clock + 1)}

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `parties`, including `step` and `party`."""
        return {}

    def build_identity_columns(
        self, parties: int, traitors: NDArray[np.intp] | None = None
    ) -> dict[str, NDArray[Any]]:
        """Return the columns `step`, `party`, `label` and `role` of the frame `parties`, at the last counted step.

        Parameters
        ----------
        parties
            Number of parties.
        traitors
            The ids of the traitors. If this is None, there is no column `role`.
        """
        columns: dict[str, NDArray[Any]] = {
            "step": np.full(parties, self.counted_steps),
            "party": np.arange(parties),
            "label": np.array([self.label(party) for party in range(parties)], dtype=object),
        }
        if traitors is not None:
            columns["role"] = np.full(parties, "negotiator", dtype=object)
            columns["role"][traitors] = "traitor"
        return columns

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of a frame that `frame_outcomes` declares."""
        return {}

    @classmethod
    def headlines_of(cls, runs: Any) -> tuple[str, ...]:
        """Return the headline results for a frame of runs; by default, `headlines`."""
        return cls.headlines

    @classmethod
    def choose_lead(cls, runs: Any) -> str | None:
        """Return the headline that plots draw and summaries print first; None for the first of `headlines_of`.

        `runs` is the frame of the runs that did not fail. The choice does not change the order of any frame's columns.
        """
        return None

    @classmethod
    def list_outcome_cautions(cls, runs: Any) -> list[Caution]:
        """Return the cautions about the outcomes of a sweep; usually none.

        `runs` is the frame of the runs that did not fail, and has at least one row. Its factor columns show which
        parameters the user has set. A stored frame can lack some of the `outcomes`.
        """
        return []

    @classmethod
    def select_cautions(cls, cautions: Iterable[Caution]) -> list[Caution]:
        """Return the cautions of a scenario that are true for this model, whose own code may use a setting."""
        return list(cautions)

    @classmethod
    def _check_before_sweep(cls, scenario: Any) -> None:
        """Raise InputError for a mistake that the scenario cannot find without the model."""

    def _locate_traitors(self, placement: Any) -> Hashable:
        """Return all that this run would take from a placement that tries one set of nodes; usually these nodes.

        A sweep computes two runs once if only their placements differ, and these values are equal. By default, no two
        values are equal.
        """
        return object()

    @classmethod
    def note_on(cls, record: Collection[str]) -> str:
        """Return a sentence about data that a sweep with these details will not store; usually empty."""
        return ""

    def holding(self, node: int) -> str:
        """Return a party's current state as a short text: by default its opinion, if the model has `opinions`."""
        opinions: Any = getattr(self, "opinions", None)
        return "" if opinions is None else f"{opinions[node]:.6g}"

    def label(self, node: int) -> str:
        """Return a party's name."""
        labels = getattr(getattr(self, "network", None), "labels", None)
        return str(node if labels is None else labels[node])

    @property
    def has_names(self) -> bool:
        """Whether the parties have names, which come from their network."""
        return getattr(getattr(self, "network", None), "labels", None) is not None

    def format_party_names(self, nodes: Iterable[int]) -> str:
        """Return some parties as a text for a frame: their names, or their node ids if they have no names."""
        chosen = [*nodes]
        labels = {node: self.label(node) for node in chosen} if self.has_names else None
        return format_party_names(chosen, labels)

    def neighbours(self, node: int) -> Sequence[int]:
        """Return the neighbours of a party. A party in a model without a network has no neighbours."""
        network = getattr(self, "network", None)
        return () if network is None else network.neighbours(node)

    # Methods for users ----------------------------------------------------------------------------

    def step(self) -> None:
        """Make one step.

        Raises
        ------
        InputError
            If the run is over.
        """
        self._check_running()

        # without the check in `__setattr__`, which takes time in each of many short steps
        attributes = self.__dict__
        attributes["_is_fixed"] = False
        try:
            if self.has_own_code or self._usage:
                with self._numbers, enter_call(self._call_id):
                    # The values are read before the step, because the user can change them between steps.
                    recording = self._value_recording
                    if recording is not None and self.clock % recording.every == 0:
                        recording.record_model(self)
                    attributes["clock"] += 1
                    self.advance()
                    # agents can be created as late as this
                    if self.clock == 1 and self.has_own_code:
                        self._note_states_of_generators()
            else:
                attributes["clock"] += 1
                self.advance()
        finally:
            attributes["_is_fixed"] = True

        if self.clock >= (self.scenario.max_steps or inf):
            self.running = False

    def _measure_start(self) -> dict[str, float]:
        """Return the `outcomes` that are known before the first step. They show whether a rebuilt run begins alike."""
        return {}

    def _read_values(self) -> Reading | None:
        """Return the parties' present values as their neighbours know them; None if they hold no numbers."""
        values = read_held_values(self)
        if values is None:
            return None
        traitors = np.asarray(getattr(self, "traitors", ()), dtype=np.intp)
        return show_quotes(self, values, traitors) if len(traitors) else values, None

    def run(self) -> Self:
        """Make steps until the run is over, and return the model."""
        with self._numbers:
            while self.running:
                self.step()
        return self

    def run_model(self) -> Self:
        """Make steps until the run is over, and return the model. This is Mesa's name for `run`."""
        return self.run()

    @property
    @_make_repeatable
    def verdict(self) -> Verdict:
        """The judgements on the run so far. They are final once `running` is False."""
        if self._verdict is None:
            judgements = tuple(self.judge())
            labels = {
                node: self.label(node)
                for judgement in judgements
                for node in (*judgement.witnesses, *judgement.named)
            }
            verdict = Verdict(
                self.properties,
                judgements,
                labels,
                self.uncovered,
                self.count_deals(),
                self.counted_steps,
                self.party_nouns,
            )
            if self.running:
                return verdict
            self._verdict = verdict
        return self._verdict

    @property
    def recorded_answers(self) -> dict[str, Answer]:
        """The answers of language models and persons so far, as plain data. `kept_in` gives them to another run."""
        return {} if self._usage is None else dict(self._usage.answers)

    @_make_repeatable
    def recorded(self) -> Record:
        """Return the record of the run."""
        verdict = self.verdict
        outcome = self.outcome()
        step_columns = self._build_recorded_steps() if Detail.STEPS in self.record else {}
        party_columns = self.party_columns() if self.record & {Detail.PARTIES, Detail.TRAJECTORIES} else {}
        labels = self.verdict.labels if self.has_names else None
        record = self.compose_record(
            verdict, self.counted_steps, outcome, step_columns, party_columns, labels
        )

        if self._usage is not None:
            record = replace(record, run={**record.run, **self._usage.counts})
        if self._reseeded_states:
            record = replace(record, run={**record.run, **self._reseeded_states})
        if marks := self._numbers.generators.fixed.list_marks():
            record = replace(record, run={**record.run, MARKS_COLUMN: " ".join(marks)})
        cautions = (*self.cautions_of_run(), *map(_describe_shared_value, sorted(self._uncopied)))
        if cautions:
            record = replace(record, cautions=cautions)

        frames = {frame: self.frame_columns(frame) for frame in self.frame_outcomes if frame in self.record}
        return replace(record, frames=frames) if frames else record

    def _build_recorded_steps(self) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `steps`."""
        return self.step_columns()

    @classmethod
    def compose_record(
        cls,
        verdict: Verdict,
        steps: int,
        outcome: Mapping[str, Any],
        step_columns: Mapping[str, NDArray[Any]],
        party_columns: Mapping[str, NDArray[Any]],
        labels: Sequence[str] | Mapping[int, str] | None = None,
    ) -> Record:
        """Return the record of a run. Single runs and `run_many` both use this method, so their columns are equal.

        `labels` has the names of the parties; None if they have no names.
        """
        if not cls.outcomes.keys() <= outcome.keys():
            missing = cls.outcomes.keys() - outcome.keys()
            raise InputError(
                f"{cls.__name__}.outcome() does not return {', '.join(sorted(missing))}, but {cls.__name__}.outcomes "
                "declares these columns",
                "return their values, or remove them from outcomes",
            )

        judged = judgements_to_columns(verdict.properties, [verdict.judgements], labels)
        names = {"witnesses": cls.witness_column}
        verdict_columns = {names.get(name, name): value for name, [value] in judged.items()}
        row = {**verdict_columns, "steps": steps, **outcome}
        return Record(row, step_columns, party_columns)

    @classmethod
    def run_many(
        cls,
        scenario: Any,  # `ScenarioT` would keep mypy from accepting a `Market` as an `AgreementModel`
        seeds: Sequence[Seed],
        record: Collection[str] = (Detail.STEPS,),
    ) -> list[Record]:
        """Run a scenario once for each seed, and return the records in the order of the seeds.

        Models that can simulate many runs at once override this method. Their records must be exactly equal to the
        records of single runs.
        """
        return run_one_by_one(cls, scenario, seeds, record)

    @classmethod
    def run_columns(
        cls,
        scenario: Any,
        seeds: Sequence[Seed],
        record: Collection[str],
    ) -> RunColumns | None:
        """Return the results of `run_many` by column, or None if the model does not compute them in this form.

        Sweeps ask this method first. If runs take microseconds, a record for each of them would take longer.
        """
        return None

    # Checks of classes, parameters and speakers ---------------------------------------------------

    def __init_subclass__(cls, **keywords: Any) -> None:
        super().__init_subclass__(**keywords)
        parse_enum_members(Feature, cls.has or ())
        parse_enum_members(Theory, cls.theory)
        if hasattr(cls, "Scenario"):
            add_parameters_to_signature_and_docstring(cls, AgreementModel)
            cls._protected = frozenset(("scenario", *cls.Scenario.model_fields))
            if cls.witness_column in cls.Scenario.model_fields:
                cls.witness_column = "affected"

    @classmethod
    def involves_user_code(cls, scenario: AnyScenario) -> bool:
        """Return whether the model or a part of the scenario is code of the user. `MesaModel` has its own numbers."""
        return not hasattr(cls, "mesa_class") and (has_own_code(scenario) or not is_of_accord(cls))

    def _start_counting_answers(self) -> None:
        clash = sorted(USAGE.keys() & {*self.outcomes, *self.Scenario.model_fields})
        if clash:
            raise InputError(
                f"runs with a language model have the column {clash[0]}", "rename it in your model"
            )

        self._usage = Usage(vars(self.seed).get("records"))
        self._numbers = _AnswerCountingNumbers(self._numbers, self._usage)

        # Answers are chance, like random numbers. They travel with the seed, so that `rng=model.seed` repeats the run.
        self.seed = copy(self.seed)
        vars(self.seed)["records"] = self._usage.records

    if not TYPE_CHECKING:  # with this method, type checkers would accept misspelt attributes

        def __setattr__(self, name: str, value: Any) -> None:
            """Set an attribute, unless it is the scenario or one of its parameters.

            Raises
            ------
            InputError
                If the model was already created, because a change of its parameters would have no effect. During
                `setup` and `step`, a model can use the names of its parameters for its own state.
            """
            if self._is_fixed and name in self._protected:
                kind = type(self).__name__
                changed = name if name == "scenario" else f"model.scenario.but({name}=...)"
                raise InputError(
                    f"{name}={quote_value(value)}: the parameters of a model cannot change after its creation",
                    f"create a new model with {kind}({changed}, rng=model.seed)",
                )
            super().__setattr__(name, value)

    def __setstate__(self, state: Any) -> None:
        """Restore a pickled or copied model, and upgrade it if its state has no `_call_id`."""
        restore_state(self, state, super())
        if "_call_id" not in vars(self):
            # The migration imports this file and several subjects, so it is loaded only when it is needed.
            import_module(".old_pickles.upgrading", __package__).upgrade_model(self)

    def __repr__(self) -> str:
        state = "running" if self.running else "ended"
        return f"<{get_public_name(type(self))}: seed {self.seed.number}, step {self.clock}, {state}>"


class _AnswerCountingNumbers(GlobalNumbers):
    """The global numbers of a run with speakers. Wherever they apply, the run also counts its answers."""

    def __init__(self, numbers: GlobalNumbers, usage: Usage) -> None:
        self._numbers = numbers
        self._usage = usage

    def __enter__(self) -> Self:
        self._numbers.__enter__()
        self._usage.__enter__()
        return self

    def __exit__(self, *details: object) -> None:
        self._usage.__exit__()
        self._numbers.__exit__(*details)

    @cached_property
    def generators(self) -> RunGenerators:
        return self._numbers.generators

    @property
    def used(self) -> bool:
        return self._numbers.used

    def hash_reseeded_states(self, model_seed: int) -> dict[str, str]:
        return self._numbers.hash_reseeded_states(model_seed)


def _describe_shared_value(name: str) -> Caution:
    return Caution(
        f"the value of {name} cannot be copied",
        subject=name,
        consequence="the runs share it",
        fix="if runs change it, create it in your class",
        plain="the runs share the value of a parameter, so one run can affect later ones if it changes this value",
    )
