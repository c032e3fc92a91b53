"""The class of all measures, and the decorator that turns a function into one."""

from collections.abc import Callable, Collection, Sequence
from functools import partial, update_wrapper

lazy from pandas import DataFrame

from ...core.calls import count_as_one_call
from ...core.frame_types import BoolSeries
from ...core.signatures import read_signature
from ...models.declarations import Feature, Theory, parse_enum_members
lazy from ...core.errors import InputError
lazy from ...experiments.frames.populations import describe_coverage
lazy from ...experiments.result import Result
lazy from ..labels import caption
lazy from ..runs.frames import require_model_declarations, require_rows_and_columns
lazy from ..runs.level_names import name_text_columns
lazy from ..runs.rebuilding import warn_of_changed_parts
lazy from ..runs.scenarios import add_default_settings
lazy from ..runs.setting_columns import explain_missing_columns
lazy from ..runs.single import convert_to_result
lazy from ..statistics.cells import format_plain_table
lazy from ..statistics.ending_notes import describe_endings

__all__ = ["Measure", "measure"]

_NOTES = "_notes"  # a key in the `attrs` of a table


class Measure:
    """A function that computes a table from a sweep, with the columns that it reads and its texts for the report.

    Parameters
    ----------
    take
        The function that computes the table. It is called as ``take(runs)``, ``take(runs, steps)``,
        ``take(runs, parties)`` or ``take(runs, offers)``.
    features, theory
        Features and theories that the model must declare; see `accord.models.declarations`. Other models are refused,
        because their columns may have the same names but other meanings.
    needs, needs_steps, needs_parties
        Columns that the frames `runs`, `steps` and `parties` must have.
    cases
        A function that takes the frame of runs and returns those that the measure uses, which are all runs by default.
        The steps or parties of other runs are not read from the folder, which saves memory and time.
    answer
        Function that describes the table in words for the report. accord's own measures have none, because a measure
        can serve several questions. The author of a study writes its `Answer`.
    digest
        Function that returns the main table, which reports show. By default, this is the whole table.
    counted
        Function that returns rows of the table in which each run counts once. By default, these are all rows.
    check
        For a measure that tests the runs against theory, a function that marks the rows which contradict the theory.
        Reports show such measures last, unless a row fails.
    is_printed
        Whether the main table is so small that a terminal shows it below the answer of a study.
    """

    def __init__(
        self,
        take: Callable[..., DataFrame],
        *,
        features: Collection[str],
        theory: Collection[str],
        needs: Sequence[str],
        needs_steps: Sequence[str],
        needs_parties: Sequence[str],
        cases: Callable[[DataFrame], DataFrame] | None,
        answer: Callable[[DataFrame], str] | None,
        digest: Callable[[DataFrame], DataFrame] | None,
        counted: Callable[[DataFrame], DataFrame] | None = None,
        check: Callable[[DataFrame], BoolSeries] | None = None,
        is_printed: bool = False,
    ) -> None:
        update_wrapper(self, take)
        self._take = take  # the function that computes the table
        self.features = parse_enum_members(Feature, features)
        self.theory = parse_enum_members(Theory, theory)
        self.needs = tuple(needs)
        self.needs_steps = tuple(needs_steps)
        self.needs_parties = tuple(needs_parties)
        self._answer = answer
        self.has_words = answer is not None  # whether the measure can describe its table in sentences
        self.check = check
        self.is_printed = is_printed

        # By default, these three functions return their whole frame.
        self._cases = cases or (lambda runs: runs)
        self.digest = digest or (lambda table: table)
        self._counted = counted or (lambda table: table)

        # The name of the function's second parameter says which frame of a result it reads beside the runs: "steps",
        # "parties" or "offers". If the function has only one parameter, `beside` is empty.
        parameter_names = list(read_signature(take).parameters)
        self.beside = "".join(parameter_names[1:])

    @property
    def caption(self) -> str:
        """The text that explains the table: the measure's docstring up to its first section, in one line."""
        return caption(self.__doc__)

    @property
    def title(self) -> str:
        """The line that says what the table compares: the first sentence of `caption`."""
        first_sentence, full_stop, _ = self.caption.partition(". ")
        return f"{first_sentence}{full_stop}".strip()

    @count_as_one_call
    def of(self, result: Result, runs: DataFrame | None = None, *, named: bool = True) -> DataFrame:
        """Return the measure's table for a result, or for some of its runs.

        Settings that the measure reads need not be factors of the sweep. Unless `named` is false, levels that are
        texts have the names from `accord.named`.

        Raises
        ------
        InputError
            If the model of the result does not declare a feature or theory that the measure needs, or if a frame lacks
            a column or has no rows to which the measure applies.
        """
        require_model_declarations(result, self.features, self.theory, f"measure {self._name}")
        warn_of_changed_parts(result)

        not_swept = [name for name in self.needs if name not in result.factors]
        if runs is None:
            runs = result.runs
        runs = self._select_runs(add_default_settings(runs, not_swept))
        second_frame = None
        if self.beside:
            selected_result = result.only(runs["run"])
            second_frame = getattr(selected_result, self.beside)
        table = self._compute_table(runs, second_frame)
        if notes := describe_coverage(result, [*self.needs, *table.columns]):
            table.attrs[_NOTES] = notes
        return name_text_columns(result, table) if named else table

    @count_as_one_call
    def __call__(self, runs: DataFrame, beside: DataFrame | None = None) -> DataFrame:
        """Return the measure's table for the given runs, or for a result or a model.

        `beside` is the frame of steps or parties, if the measure needs it and gets a frame.

        Raises
        ------
        InputError
            If a frame is missing, lacks a column, or has no rows to which the measure applies.
        """
        result = convert_to_result(runs)  # None unless `runs` is a result or a model
        if result is not None:
            return self.of(result)
        return self._compute_table(self._select_runs(runs), beside)

    def _compute_table(self, runs: DataFrame, second_frame: DataFrame | None) -> DataFrame:
        """Call the measure's function with the runs, and with the steps, parties or offers if it reads them."""
        other_frames = []
        if self.beside:
            if second_frame is None:
                raise InputError(
                    f"the measure {self._name} also needs the {self.beside}",
                    f'use measures["{self._name}"].of(result)',
                )
            columns_by_frame = {"steps": self.needs_steps, "parties": self.needs_parties}
            needed_columns = columns_by_frame.get(self.beside, ())
            require_rows_and_columns(
                second_frame, needed_columns, f"measure {self._name} (frame of {self.beside})"
            )
            other_frames = [second_frame]
        with explain_missing_columns(runs, f"measure {self._name}"):
            return self._take(runs, *other_frames)

    def _select_runs(self, runs: DataFrame) -> DataFrame:
        """Return the runs that the measure uses."""
        require_rows_and_columns(runs, self.needs, f"measure {self._name}")
        with explain_missing_columns(runs, f"measure {self._name}"):
            return self._cases(runs)

    def answer(self, table: DataFrame) -> str:
        """Return the main table as text, under the line `title`.

        If the measure has its own words, return these instead; they are empty if no run has finished. Their last
        sentence says how many runs failed or were cut, if there are any.
        """
        if self._answer is None:
            notes = table.attrs.get(_NOTES, ())
            return "\n".join([self.title, format_plain_table(self.digest(table)), *notes])
        if "runs" not in table.columns:
            return self._answer(table)
        has_finished_runs = table["runs"].any()
        text = self._answer(table) if has_finished_runs else ""
        if not text:
            return text
        return f"{text} {describe_endings(self._counted(table))}".strip()

    @property
    def _name(self) -> str:
        return self._take.__name__.replace("_", "-")

    def __repr__(self) -> str:
        return f"<measure {self._name}>"


def measure(
    *,
    needs: Sequence[str],
    features: Collection[str] = (),
    theory: Collection[str] = (),
    needs_steps: Sequence[str] = (),
    needs_parties: Sequence[str] = (),
    cases: Callable[[DataFrame], DataFrame] | None = None,
    answer: Callable[[DataFrame], str] | None = None,
    digest: Callable[[DataFrame], DataFrame] | None = None,
    counted: Callable[[DataFrame], DataFrame] | None = None,
    check: Callable[[DataFrame], BoolSeries] | None = None,
    is_printed: bool = False,
) -> Callable[[Callable[..., DataFrame]], Measure]:
    """Turn the decorated function into a measure. The parameters are those of `Measure`."""
    return partial(Measure, **locals())  # the local variables are exactly the parameters
