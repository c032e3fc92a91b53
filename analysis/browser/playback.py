"""Playback: a run that can show any of its steps.

The scenario, the seed and the replicate number determine a run completely. To go back, a playback therefore repeats the
run from the start up to the earlier step. This needs less memory than storing the model at every step. A run from a run
file also has a schedule, which the site stores. If a person is a party, the address also has this person's moves. The
run stops in the middle of a step when it needs another move, and is repeated as soon as this move is known.
"""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import replace
from math import inf
from sys import maxsize
from threading import RLock
from time import monotonic
from typing import Any

from ...agents.bargaining.turns import Reply, Turn, played_by
from ...core.calls import enter_call, identify_call
from ...core.cautions import Caution
from ...core.errors import InputError
from ...models.agreement import AgreementModel
from ...models.catalogue.generals import Generals
from ...models.declarations import Feature, features
from ...models.mesa_model import MesaModel
from ...models.messages.base import MessageModel
from ...models.messages.trace import Schedule
from ...models.records import Detail
from ...models.scenario import Scenario
from ...models.seeds import Seed
from ..subjects.held_values import Trail
from .address import Address
from .bounds import require_watchable_step
from .error_messages import message_of
from .fingerprints import Fingerprints
from .game import Script, Waiting, has_person
from .own_runs import reserve_generators, runs_user_code
from .site import SITE

__all__ = ["Playback"]

# seconds that a run may compute to reach the step at which it opens, or the next turn of a game
_OPENING = 10.0
_UNTIL_END = maxsize  # a step that no run reaches, so `go` stops only at the end or at a person's turn


class Playback:
    """A run and its present step.

    Parameters
    ----------
    kind
        The class of the model.
    address
        The run, and the first step to show.
    frames
        Further frames that the model records.
    scenario
        The scenario of the address, if it exists already. It keeps its classes when the user edits their file.
    original
        The playback that this one repeats; see `repeat`.

    Attributes
    ----------
    model : AgreementModel
        The model at the present step. Going back creates a new model.
    trail : Trail
        The values that the parties have held so far.
    seen : int
        The largest step that the playback has reached so far.
    last : int or None
        The last step of the run, once the playback has reached it.
    code_version : int
        The number of edits of the user's files that the site had loaded at the start of the run.
    failure : str
        A sentence about the error with which the present step has stopped halfway; empty if the step is complete.
    has_diverged : bool
        Whether the user's code gave other numbers when the run was repeated.
    is_between : bool
        Whether `deliver` has delivered some messages of the next step, but not all.
    turn : Turn or None
        The decision for which the run waits in the present step.
    is_secret : bool
        Whether a person plays, and the end has not been reached. A page must then hide the rivals' preferences.
    lock : RLock
        The lock that protects the model. Hold it while you read the model from another thread.

    Raises
    ------
    InputError
        If the scenario or a move is invalid, or if the site does not allow a language model in this run.

    Examples
    --------
    >>> from accord.models import Averaging
    >>> playback = Playback(Averaging, Address("averaging", {"network": "petersen"}, seed=1))
    >>> playback.go(5), playback.step
    (True, 5)
    >>> playback.go(2), playback.step, playback.seen
    (True, 2, 5)
    """

    turn: Turn | None
    _script: Script  # supplies the person's moves from the address, and counts those that were made
    failure: str

    def __init__(
        self,
        kind: type[AgreementModel],
        address: Address,
        frames: Collection[str] = (),
        *,
        scenario: Scenario | None = None,
        original: Playback | None = None,
    ) -> None:
        self._frames = frames
        self.kind = kind
        self.address = address
        self.code_version = SITE.code.version
        # Caches keep the results of the user's code only within one call of accord. Every repetition of the run enters
        # the same call, so that going back gives the same network.
        self._call_id: str = original._call_id if original else identify_call()
        with enter_call(self._call_id):
            self.scenario = address.scenario(kind) if scenario is None else scenario
        self._fingerprints: Fingerprints = original._fingerprints if original else Fingerprints()
        self.has_diverged: bool = original is not None and original.has_diverged
        self._runs_user_code = runs_user_code(kind, self.scenario)
        # While this lock is held, no other browser tab uses the global random generators.
        self._generator_lock = reserve_generators(kind, self.scenario)
        self.is_secret = has_person(self.scenario)
        if address.moves and not self.is_secret:
            raise InputError(
                "the address has moves, but no party is a person", "remove them, or set tactic=person"
            )
        # Inside ``with self._use_records():``, the run gets the answers of language models that the site allows.
        self._use_records = SITE.allowance.records(self.scenario, address)

        self.lock = RLock()
        self.seen = 0
        self.last: int | None = None
        self.is_between = False
        self.trail = Trail()

        self._restart()
        if self.is_secret:
            self._check_moves()
        if address.step is None and has_person(self.scenario):
            self.go(_UNTIL_END, within=_OPENING)  # a game opens at the visitor's turn
        else:
            self.go(address.step or 0, within=_OPENING)

    @property
    def step(self) -> int:
        """The present step. It is 0 at the start."""
        return self.model.clock

    @property
    def running(self) -> bool:
        """Whether there is a next step. There is none while the run waits for a move."""
        return self.model.running and self.turn is None

    @property
    def is_watched(self) -> bool:
        """Whether the run has code that the user can edit while the server runs."""
        return SITE.code.is_used_by(self.address)

    @property
    def is_outdated(self) -> bool:
        """Whether the user has edited the code of the run."""
        if not self.is_watched:
            return False
        has_old_model = self.kind is not SITE.model(self.address.model)
        return has_old_model or self.code_version != SITE.code.version or SITE.code.is_edited

    @property
    def here(self) -> Address:
        """The address of the run at the present step, or at the one before if this step has failed."""
        return self.address.at(self.complete_step)

    @property
    def complete_step(self) -> int:
        """The present step, or the one before if this step has failed."""
        return self._complete_step if self.failure else self.step

    @property
    def canonical(self) -> Address:
        """The address of the run with only the settings that differ from their defaults, and without a step."""
        address = self.address
        run = Address.of(address.model, self.scenario, address.seed, address.replicate)
        return replace(run, moves=address.moves)

    def go(self, step: int, within: float = inf) -> bool:
        """Go to a step, or to the last step if the run ends earlier.

        Parameters
        ----------
        step
            The number of the step.
        within
            Time limit in seconds. It is checked after each step.

        Returns
        -------
        bool
            Whether the playback has reached the step or the end of the run. False if the time limit was too short.

        Raises
        ------
        InputError
            If the next step is above a limit of the browser.
        """
        deadline = monotonic() + within
        with self.lock:
            is_past_step = step < self.step or (step == self.step and self.is_between)
            if is_past_step or self.failure or self._has_failed_start:
                self._keep_fingerprint()
                self._restart()
            while self.running and self.model.clock < step:
                require_watchable_step(self.model)
                with self._supply_answers():
                    with self.model._numbers:  # as in `run`, where they also apply to a `step` of the user
                        self.model.step()
                    self.is_between = False
                    self._note_step()
                if monotonic() >= deadline:
                    break
            self.seen = max(self.seen, self.step)
            if not self.model.running:
                self.last = self.step
                self.is_secret = False
            return self.step >= step or not self.running

    def repeat(self, frames: Collection[str] = ()) -> Playback:
        """Return another playback of the same run, at step 0, which also records some further `frames`."""
        with self.lock:
            self._keep_fingerprint()
        return Playback(self.kind, self.address.at(0), frames, scenario=self.scenario, original=self)

    def describe_error(self, error: Exception) -> str:
        """Return a sentence about an error of `go` or `deliver`, with the step that it has prevented."""
        if self._has_failed_start:
            return f"The run could not start again: {message_of(error)}"
        return self.failure or f"The run cannot go beyond step {self.step}: {message_of(error)}"

    def play(self, move: Reply) -> None:
        """Make the move for which the run waits, and go on to the next turn or to the end.

        Raises
        ------
        InputError
            If the move is not possible. The run then still waits.
        """
        with self.lock:
            if self.turn is None:
                raise InputError("it is not your turn", "go to the end of the run")
            self.turn.answer(move)  # raises InputError if the move is not possible
            self.address = self.address.after(str(move))
            self._restart()
            self.go(_UNTIL_END, within=_OPENING)

    def deliver(self) -> bool:
        """Deliver the next message of the next step, so that a short run can be watched message by message.

        `go` then completes the step. Its result does not depend on the messages that were delivered before.

        Returns
        -------
        bool
            False if the step has no message left, or if the model sends no messages or too many of them.
        """
        model = self.model
        if not isinstance(model, MessageModel) or not self.running:
            return False
        # A replicated store sends too many messages to show them one by one.
        if Feature.STORE in features(model) or self.failure:
            return False
        # Such a model has its own `step`, which may change the messages before they arrive.
        if not model.can_skip_steps:
            return False
        with self.lock, self._supply_answers():
            with model._numbers:
                was_delivered: bool = model.simulation.deliver(self.step + 1)
            self.is_between = self.is_between or was_delivered
            self.trail.note_kinds(model)
        return was_delivered

    @contextmanager
    def _supply_answers(self) -> Iterator[None]:
        """Supply the moves of the address and the answers of language models. Note a turn that has no move yet."""
        try:
            with self._enter_run(), played_by(self._script):
                yield
        except Waiting as waiting:
            self.turn = waiting.turn
        except Exception as error:
            self.failure = f"Step {self._complete_step + 1} failed: {message_of(error)}"
            raise

    @contextmanager
    def _enter_run(self) -> Iterator[None]:
        """Provide what the model needs in its constructor and in each step."""
        try:
            with self._generator_lock, self._use_records():
                yield
        except SystemExit as error:  # it would end the thread without a word
            raise InputError("your code calls exit", "set running = False to end a run") from error

    def _note_step(self) -> None:
        """Record a step that is complete, and compare it with the same step of earlier repetitions."""
        self.trail.note(self.model)
        self._complete_step = self.step
        if self._is_compared and not self._fingerprints.match_step(self.model):
            self.has_diverged = True

    def _keep_fingerprint(self) -> None:
        if self._is_compared and not (self.is_between or self.failure):
            self._fingerprints.keep_step(self.model)

    @property
    def _is_compared(self) -> bool:
        """Whether repetitions must be checked. Built-in code always gives the same run."""
        return self._runs_user_code and self.turn is None

    def _check_moves(self) -> None:
        """Raise an InputError unless all moves of the address are possible."""
        if not self.address.moves:
            return
        has_finished_in_time = self.go(_UNTIL_END, within=_OPENING)
        if has_finished_in_time and self._script.made < len(self.address.moves):
            raise InputError(
                f"the game ends after move {self._script.made}", "remove the later moves from the address"
            )

    def list_cautions(self) -> list[Caution]:
        """Return the cautions about the settings that a page shows.

        A game has none, because they could reveal the secret preferences. Neither does a run with a recorded schedule,
        which overrides the times that they assume.
        """
        if self.is_secret or self._get_schedule() is not None:
            return []
        with enter_call(self._call_id):
            return list(self.scenario.list_all_cautions())

    def _get_schedule(self) -> Schedule | None:
        """Return the recorded schedule of messages if the run comes from a run file, and else None."""
        return SITE.schedules.get(str(self.address.at(None)))

    def _restart(self) -> None:
        """Create the model anew, at step 0."""
        self.turn = None
        self._has_failed_start = True  # until the constructor returns
        self._script = Script(self.address.moves)
        trace_options: dict[str, Any] = {}
        if issubclass(self.kind, MessageModel):
            trace_options = {"traced": True, "schedule": self._get_schedule()}
        # Only markets have accusations. Their many bids and asks are not recorded, because no view shows them.
        is_market = Detail.ACCUSATIONS in self.kind.frame_outcomes
        further_frames = tuple(self._frames) if is_market else (Detail.OFFERS, *self._frames)
        if issubclass(self.kind, MesaModel):
            further_frames += (Detail.TABLES,)

        seed: int | Seed = self.address.seed
        if self._get_schedule() is not None:
            # The cautions about the settings do not apply to a recorded schedule. With a `Seed` instead of a number,
            # the model does not issue them.
            seed = Seed.of(seed, self.address.replicate)
        with self._enter_run(), enter_call(self._call_id):
            self.model: AgreementModel = self.kind(
                self.scenario,
                rng=seed,
                replicate=self.address.replicate,
                record=(Detail.STEPS, Detail.PARTIES, Detail.OPERATIONS, Detail.LEADERS, *further_frames),
                **trace_options,
            )

        self._has_failed_start = self.is_between = False
        self.failure = ""
        self._complete_step = 0
        self._start_generals()
        self.trail = Trail()
        self._note_step()

    def _start_generals(self) -> None:
        """Let built-in generals send their first messages, which would otherwise leave and arrive within step 1."""
        model = self.model
        if isinstance(model, Generals) and not self._runs_user_code:
            with self._supply_answers():
                model.simulation.drain(0)  # process the events up to time 0
