"""Own results: what a user's subclass of a model reports of the step at which the final wait began.

accord keeps the state that its own results need. It cannot know which state the user's `outcome` reads, so it calls
this method after each step at which a wait begins, while the model looks as if the run had ended. If this wait does end
the run, the stored values replace the method. The same goes for the other methods that return results.

A class that asks whether it is `running` can fill in a value once the run is over. accord then calls `outcome` again
just before the wait can end. A value that is still the same is no product of the wait, so its final state counts.
"""

from abc import abstractmethod
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from copy import deepcopy
from functools import partial
from inspect import isfunction, unwrap
from itertools import takewhile
from typing import Any

from ...core.debugging import interrupt_on_quit
from ...core.errors import InputError
from ...core.parameters import is_of_accord
from ..agreement import AgreementModel
from ..mesa_bridge import MesaBridge
from ..scenario import Scenario
from ..seeds import GlobalNumbers, Purpose
from .finality import has_own_method

__all__ = ["OwnResultsModel"]

_RESULT_METHODS = "judge", "outcome", "step_columns", "party_columns", "frame_columns"

type _Results = Mapping[tuple[str, ...], Any]
"""The result of each call that succeeded, by the name of the method and its arguments."""


class _WholeSteps(MesaBridge):
    """Tells a user's subclass when a step is over, including the code after its call of ``super().step()``."""

    def __init__(self) -> None:
        if not is_of_accord(type(self)):
            vars(self)["step"] = partial(_make_whole_step, self, self.step)  # Mesa's constructor schedules it
        super().__init__()

    @abstractmethod
    def _note_end_of_step(self) -> None:
        """React to a finished step."""


def _make_whole_step(model: _WholeSteps, step: Callable[..., None], /, *values: Any, **named: Any) -> None:
    step(*values, **named)
    model._note_end_of_step()


class OwnResultsModel[ScenarioT: Scenario = Scenario](AgreementModel[ScenarioT], _WholeSteps):
    """A model whose final wait counts in no result of a user's subclass."""

    _own_results: Mapping[int, _Results] = frozendict()  # by the step after which a wait may have begun
    _late_results: _Results = frozendict()  # just before the present wait can end

    @abstractmethod
    def _list_wait_starts(self) -> Collection[int]:
        """Return the steps so far that may turn out to be the last before the final wait."""

    @abstractmethod
    def _pretend_end_at_rest(self) -> AbstractContextManager[None]:
        """Let the model look, within a block, as if its latest wait had ended the run."""

    def _note_end_of_step(self) -> None:
        if self.running:
            starts = self._list_wait_starts()
            kept = {start: results for start, results in self._own_results.items() if start in starts}
            if self.clock in starts:
                kept[self.clock] = self._compute_own_results()
                self._late_results = {}
            elif self._is_wait_nearly_over(starts) and _asks_for_end(type(self)):
                self._late_results = self._compute_own_results()
            self._own_results = kept
        elif self.counted_steps < self.clock and self.counted_steps in self._own_results:
            for name in self._list_own_result_methods():
                vars(self)[name] = partial(_read_own_result, self, name)

    def _is_wait_nearly_over(self, starts: Collection[int]) -> bool:
        """Return whether the next step is the first that can end a wait."""
        scenario: Any = self.scenario
        return any(self.clock + 1 in (start + scenario.patience - 1, scenario.max_steps) for start in starts)

    def _list_own_result_methods(self) -> list[str]:
        return [name for name in _RESULT_METHODS if has_own_method(type(self), name)]

    @contextmanager
    def _restore_generators(self) -> Iterator[None]:
        """Keep the draws in a block from changing the numbers of later steps."""
        plain_state = self.random.getstate()
        numpy_state = self.rng.bit_generator.state
        yield
        self.random.setstate(plain_state)
        self.rng.bit_generator.state = numpy_state

    def _compute_own_results(self) -> _Results:
        """Call the user's methods that return results, as `recorded` would at the end of the run."""
        names = self._list_own_result_methods()
        if not names:
            return {}
        calls: list[tuple[str, ...]] = [(name,) for name in names if name != "frame_columns"]
        if "frame_columns" in names:
            calls += [("frame_columns", frame) for frame in self.frame_outcomes]

        results: dict[tuple[str, ...], Any] = {}
        numbers = GlobalNumbers.create_independent_of_model(self._model_seed, Purpose.JUDGEMENT)
        with self._pretend_end_at_rest(), numbers, self._restore_generators():
            for name, *arguments in calls:
                try:
                    with interrupt_on_quit():
                        results[name, *arguments] = deepcopy(
                            getattr(self, name)(*arguments), {id(self): self}
                        )
                except Exception:  # the user's error matters only if somebody asks for this result
                    continue
        self._verdict = None
        return results


def _asks_for_end(kind: type) -> bool:
    """Return whether a method of the user's classes names the attribute `running`."""
    own_classes = takewhile(lambda base: not is_of_accord(base), kind.__mro__)
    members = (member for base in own_classes for member in vars(base).values())
    return any("running" in unwrap(member).__code__.co_names for member in members if isfunction(member))


def _read_own_result(model: OwnResultsModel[Any], name: str, /, *arguments: str) -> Any:
    """Return what a method of the user returned at the start of the final wait."""
    results = model._own_results[model.counted_steps]
    if (name, *arguments) in results:
        result = deepcopy(results[name, *arguments], {id(model): model})
        return _add_final_values(model, result) if name == "outcome" else result

    getattr(type(model), name)(model, *arguments)  # an error that has nothing to do with the wait shows here
    raise InputError(
        f"{type(model).__name__}.{name}() failed after step {model.counted_steps}, at which the final wait began",
        "let it work after every step, and return values that can be copied",
    )


def _add_final_values(model: OwnResultsModel[Any], outcome: dict[str, Any]) -> dict[str, Any]:
    """Return the outcome at the start of the wait, with the final state of the values that the wait left unchanged."""
    late = model._late_results.get(("outcome",))
    if late is None:
        return outcome
    changed = {name for name in late if repr(late[name]) != repr(outcome.get(name))}
    final = type(model).outcome(model)
    return outcome | {name: value for name, value in final.items() if name not in changed}
