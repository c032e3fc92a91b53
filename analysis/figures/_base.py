"""The class of all figures, and the decorator that turns a function into one."""

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import update_wrapper
from typing import Any, NamedTuple, Required, TypedDict, Unpack, cast

lazy from matplotlib.axes import Axes
lazy from matplotlib.figure import Figure as Page
lazy from pandas import DataFrame

from ...core.calls import count_as_one_call
from ...core.errors import InputError
from ...core.frame_types import Frame
from ...core.signatures import read_signature
from ...models.declarations import Feature, Theory, parse_enum_members
lazy from ...experiments.frames.populations import describe_coverage
lazy from ...experiments.result import Result
lazy from ...models.agreement import AgreementModel
lazy from ..labels import caption
lazy from ..runs.fault_thresholds import write_threshold_note
lazy from ..runs.frames import require_model_declarations, require_rows_and_columns, select_finished_runs
lazy from ..runs.object_texts import merge_object_texts
lazy from ..runs.rebuilding import warn_of_changed_parts
lazy from ..runs.scenarios import described, join_run_settings
lazy from ..runs.separation import select_unmixed_runs
lazy from ..runs.setting_columns import explain_missing_columns, find_model_class, list_settings
lazy from ..runs.single import convert_to_result
lazy from ..runs.spelling import spell_out_objects
lazy from ..statistics.ending_notes import describe_endings
lazy from ..statistics.endings import is_cut
lazy from ..styles.fitting import check_place, fit
lazy from ..styles.lettering import formulas_in, keep_as_text, keep_in_legend
lazy from ..styles.pages import add_legend, draw_page, panels_of, split, wrap_text
lazy from ..styles.pyplot_figures import add_to_pyplot
lazy from ..styles.style import COLUMN, PAGE, SMALL, axes, font_size, recolour, style, use_print_settings
lazy from ..vocabulary.default_notes import write_default_note
lazy from ..vocabulary.levels import show_level_words
lazy from ..vocabulary.shown_levels import describe_shown_levels

__all__ = ["Figure", "FigureOptions", "Overview", "figure"]

# A TypedDict evaluates its hints, which would import these classes at once.
type _Axes = Axes
type _Page = Page
type _Result = Result

_MAX_PANELS = 24  # largest number of rows of panels, and of panels in a row


class Overview(NamedTuple):
    """The map with which the results page of a study opens. It shows a quantity of the study's figure or measures.

    Parameters
    ----------
    shown
        The quantity in the cells: a column of the frame of runs, or a name in `accord.analysis.runs.quantities`.
    columns, rows
        The factors whose levels are the columns and the rows, such as "traitors" or "network.n".
    worst
        Factors whose most harmful combination the figure shows at each point.
    combined
        Factors whose levels the figure combines at each point.
    """

    shown: str
    columns: str
    rows: str = ""
    worst: tuple[str, ...] = ()
    combined: tuple[str, ...] = ()


class FigureOptions(TypedDict, total=False):
    """The options of a figure, for type checkers. `Figure` has their meanings and their defaults."""

    needs: Required[Sequence[str]]
    features: Collection[str]
    theory: Collection[str]
    cases: Callable[[_Result], Frame] | None
    record: Callable[[_Result, Frame], Frame] | None
    rows: str | None
    columns: str | None
    separates: Sequence[str] | Callable[[Frame], Frame] | None
    combines: Sequence[str]
    compares: bool
    key: Callable[[_Page, Sequence[_Axes]], None] | None
    aspect: float
    wide: bool
    shared: str
    overview: Overview | None
    adapt: Callable[[Frame], FigureOptions] | None


class Figure:
    """A figure of the catalogue.

    Parameters
    ----------
    paint
        Draws a frame on Axes: ``paint(frame, *, ax, ...)``. The name of its first parameter selects the frame of a
        result: "runs", "steps" or "parties". The frames of steps and parties also have the settings of their runs.
    features, theory
        Features and theories that the model must declare; see `accord.models.declarations`. In runs of other models,
        columns with the same names may have other meanings.
    needs
        Columns that the frame must have.
    cases
        A function that takes a result and returns the runs for `page`. By default, these are all finished runs.
    record
        A function that takes a result and the runs that the page shows, and returns the frame to draw. By default, this
        is the frame of these runs, or their steps or parties.
    rows, columns
        Two columns of the frame. A page has a row of panels for each level of the first one, and a column of panels for
        each level of the second one. If only one of them varies, its panels fill the page row by row.
    separates
        The settings that one panel separates, for example by its axes and colours. A function can compute the place of
        each run in the panel instead. It takes the frame and returns a frame with one column for each coordinate. By
        default, the panel separates the settings in `needs` and the number of parties.
    combines
        Settings whose levels the drawing combines on purpose, for example by showing the worst conduct. The caption
        must say how.
    compares
        True if `cases` compares each run with its control run, and returns no control runs.
    key
        Function that adds an explanation of the marks to the page. The default function adds a legend.
    aspect
        Height of a panel divided by its width.
    wide
        True if a single panel needs the width of a page.
    shared
        Axes that have the same scale in all panels of a page: "x", "y", "xy", or "" for neither.
    overview
        The map with which the results page of a study opens, if this is the study's first figure.
    adapt
        A function that takes a frame and returns the options that replace all of the above, for a figure whose options
        depend on the model.
    """

    def __init__(
        self,
        paint: Callable[..., None],
        *,
        needs: Sequence[str],
        features: Collection[str] = (),
        theory: Collection[str] = (),
        cases: Callable[[Result], DataFrame] | None = None,
        record: Callable[[Result, DataFrame], DataFrame] | None = None,
        rows: str | None = None,
        columns: str | None = None,
        separates: Sequence[str] | Callable[[DataFrame], DataFrame] | None = None,
        combines: Sequence[str] = (),
        compares: bool = False,
        key: Callable[[Page, Sequence[Axes]], None] | None = None,
        aspect: float = 0.75,
        wide: bool = False,
        shared: str = "",
        overview: Overview | None = None,
        adapt: Callable[[DataFrame], FigureOptions] | None = None,
    ) -> None:
        update_wrapper(self, paint)
        self._paint = paint
        self._cases = cases
        self._record = record
        self._key = key
        self._adapt = adapt
        self.features = parse_enum_members(Feature, features)
        self.theory = parse_enum_members(Theory, theory)
        self.needs = tuple(needs)
        self.rows = rows
        self.columns = columns
        self.separates = separates
        self.combines = tuple(combines)
        self._compares = compares
        self.aspect = aspect
        self._wide = wide
        self._shared = shared
        self.overview = overview
        # The name of the first parameter of `paint` is that of its frame: "runs", "steps" or "parties".
        self.frame = next(iter(read_signature(paint).parameters))

    @property
    def caption(self) -> str:
        """The description of the figure and its marks: the text of its docstring, in one line."""
        return caption(self.__doc__)

    @count_as_one_call
    def __call__(
        self,
        frame: DataFrame | Result | AgreementModel,
        *,
        ax: Axes | None = None,
        width: float | None = None,
        **options: Any,
    ) -> Axes | Page:
        """Draw a frame on the given Axes, or on the Axes of a new figure of pyplot. Return the Axes.

        If the frame has more settings than one panel can separate, the title names the runs that are shown. For a
        result or a model instead of a frame, return a `page`, or draw its only panel on `ax`. A new figure with a
        `width` in inches has exactly this width, and its legend is below the panels.

        Raises
        ------
        InputError
            If the frame has no rows, or lacks a column that the figure reads. Also if `ax` is given for a result that
            needs several panels.
        """
        check_place(ax, width)
        result = convert_to_result(frame)
        if result is None:  # the argument is a plain frame
            frame = cast("DataFrame", frame)
            drawn = self._adapt_to(frame)._draw_frame(frame, ax, width, options)
            return add_to_pyplot(drawn) if ax is None else drawn
        if ax is None:
            return add_to_pyplot(self.page(result, width=width, **options))
        adapted = self._adapt_to(result.runs)
        # `adapt` may choose a factor that gets a column of panels for each level, but `ax` is only one panel. This
        # choice is therefore undone. The panel then shows the first level of the factor, and its title names it.
        adapted.columns = self.columns
        return adapted._draw_only_panel(result, ax, options)

    def _adapt_to(self, frame: DataFrame) -> Figure:
        """Return the figure with the options that suit a frame."""
        if self._adapt is None:
            return self
        require_rows_and_columns(frame, (), f"figure {self._name}")
        return Figure(self._paint, **self._adapt(frame))

    def _draw_only_panel(self, result: Result, ax: Axes, options: Mapping[str, Any]) -> Axes:
        """Draw a result on the given Axes. Raise InputError if it needs several panels."""
        with_short_paths = result.without_absolute_paths()
        frame, selection_note = self._chosen(with_short_paths)
        panels = panels_of(frame, self.rows, self.columns)
        if len(panels) > 1:
            factors = filter(None, (self.rows, self.columns))
            varied = next(factor for factor in factors if len(split(frame, factor)) > 1)
            advice = f"the rows of figures[{self._name!r}].cases(result) that have one level of {varied}"
            if varied in result.factors:
                first_level = result.runs[varied].tolist()[0]
                advice = f"one level, as in result.select({varied}={first_level!r})"
            raise InputError(
                f"ax is one panel, but figure {self._name} needs {len(panels)}, because {varied} varies",
                f"leave out ax, or draw {advice}",
            )

        with show_level_words(with_short_paths):
            self._draw_panel(frame, ax, selection_note, options)
        return ax

    def _draw_frame(
        self, frame: DataFrame, ax: Axes | None, width: float | None, options: Mapping[str, Any]
    ) -> Axes:
        """Draw a plain frame as one panel, on the given Axes or on those of a new figure."""
        require_rows_and_columns(frame, self.needs, f"figure {self._name}")
        if ax is None:
            # the widths of a printed page and of one of its columns
            usual_width = PAGE if self._wide else COLUMN
            ax = axes(width or usual_width, self.aspect)

        frame = _convert_unordered_categories(frame.reset_index(drop=True))

        with style(), explain_missing_columns(frame, f"figure {self._name}"):
            runs = spell_out_objects(merge_object_texts(frame))
            # If runs with different settings would share a mark, only the first level of these settings is kept.
            # `reduced_settings` has their names.
            runs, reduced_settings = select_unmixed_runs(runs, self._compute_coordinates(runs), self.combines)
            selection_note = describe_shown_levels(
                frame, frame.loc[runs.index], self.combines, reduced_settings
            )
            self._draw_panel(runs, ax, selection_note, options)
            if width is not None:
                fit(cast("Page", ax.figure), [ax], self.aspect)
        return ax

    def _draw_panel(
        self, frame: DataFrame, ax: Axes, selection_note: str, options: Mapping[str, Any]
    ) -> None:
        """Draw a single panel with its legend. `selection_note` names the runs that are shown."""
        page = cast("Page", ax.figure)
        use_print_settings(page.figure)
        # The page can be the user's own figure. What it already contains keeps its colours and its formulas.
        earlier_artists = page.findobj()
        formulas = formulas_in(page)
        with style():
            formulas |= self._paint_and_find_formulas(frame, ax, options)
            if selection_note:
                ax.set_title(wrap_text(selection_note, 0.7 * COLUMN), loc="left", fontsize=font_size(SMALL))
            add_key = self._key or add_legend
            add_key(page, [ax])
            recolour(page, but=earlier_artists)
            keep_as_text(page, but=formulas)

    def _paint_and_find_formulas(self, frame: DataFrame, ax: Axes, options: Mapping[str, Any]) -> set[str]:
        """Call the function that draws a panel, and return the texts that matplotlib may typeset as formulas.

        matplotlib reads text between dollar signs as a formula. accord's own figures have no formulas. In a user's
        figure, any text can be one, unless its dollar sign may come from a value in the frame, such as "price in $".
        """
        self._paint(frame, ax=ax, **options)
        is_built_in = self._paint.__module__.startswith(f"{__package__}.")
        if is_built_in:
            keep_in_legend(ax)
            return set()

        dollar_values = _find_texts_with_dollars(frame)
        _, legend_labels = ax.get_legend_handles_labels()
        labels = {str(label) for label in legend_labels}
        formulas = set()
        for text in formulas_in(ax.figure) | labels:
            if not any(value in text.casefold() for value in dollar_values):
                formulas.add(text)
        return formulas

    def cases(self, result: Result) -> DataFrame:
        """Return the frame that a page shows for a result.

        Raises
        ------
        InputError
            If the result has no finished runs that the figure applies to, or lacks a column.
        """
        frame, _ = self._adapt_to(result.runs)._chosen(result)
        return frame

    def _chosen(self, result: Result) -> tuple[DataFrame, str]:
        """Return the frame that a page shows, and sentences that name the runs that are shown."""
        name = f"figure {self._name}"
        require_model_declarations(result, self.features, self.theory, name)
        warn_of_changed_parts(result)
        finished = select_finished_runs(result.runs)
        require_rows_and_columns(finished, (), name)

        with explain_missing_columns(result.runs, name), show_level_words(result):
            # `described` adds a column for each field of the scenario.
            runs = self._cases(result) if self._cases else described(finished)
            require_rows_and_columns(runs, (), name)
            runs = spell_out_objects(runs.reset_index(drop=True))
            runs, reduced_settings = self._select_runs_that_fit(runs)

            if self._record is not None:
                frame = self._record(result, runs)
            elif self.frame != "runs":
                frame = join_run_settings(result, self.frame, runs)
            else:
                frame = runs
        require_rows_and_columns(frame, self.needs, name)
        return frame, self._describe_selection(result, finished, runs, reduced_settings)

    def _select_runs_that_fit(self, runs: DataFrame) -> tuple[DataFrame, list[str]]:
        """Return the runs for which a page has room, and the names of the settings that were reduced to one level."""
        panel_factors = [factor for factor in (self.rows, self.columns) if factor and factor in runs.columns]
        # The coordinates of a run are its panel, and its place in this panel.
        in_panel = self._compute_coordinates(runs).drop(columns=panel_factors, errors="ignore")
        on_page = runs[panel_factors].join(in_panel)
        runs, reduced_settings = select_unmixed_runs(runs, on_page, self.combines, panel_factors)

        for factor in panel_factors:
            if runs[factor].nunique() > _MAX_PANELS:
                first_levels = runs[factor].unique()[:_MAX_PANELS]
                runs = runs[runs[factor].isin(first_levels)]
        return runs, reduced_settings

    def _describe_selection(
        self, result: Result, finished: DataFrame, runs: DataFrame, reduced_settings: list[str]
    ) -> str:
        """Return sentences that say which of the `finished` runs a page shows, and how many failed or were cut."""
        run_numbers = [*runs["run"]]
        if self._compares and "control" in runs.columns:
            run_numbers.extend(runs["control"])
        shown = finished[finished["run"].isin(run_numbers)]
        counts = {
            "runs": len(shown),
            "failed": len(result.runs) - len(finished),
            "cut": is_cut(finished)[shown.index].sum(),
        }

        with show_level_words(result):
            shown_levels = describe_shown_levels(finished, shown, self.combines, reduced_settings)
        shown_columns = [*self.needs, self.overview.shown] if self.overview else self.needs
        sentences = (
            shown_levels,
            write_threshold_note(result, shown),
            write_default_note(result, shown),
            *describe_coverage(result, shown_columns),
            describe_endings(DataFrame([counts])),
        )
        return " ".join(filter(None, sentences))

    def _compute_coordinates(self, frame: DataFrame) -> DataFrame:
        """Return the place of each row in a panel, with a column for each coordinate."""
        if callable(self.separates):
            return self.separates(frame)
        names = self.separates
        if names is None:
            names = [*list_settings(find_model_class(frame), self.needs), "nodes"]
        return frame[[name for name in names if name in frame.columns]]

    @count_as_one_call
    def page(self, result: Result, *, width: float | None = None, **options: Any) -> Page:
        """Draw a result, with a panel for each combination of the levels of `rows` and `columns`.

        If the result has more settings than the page can separate, the text above the panels names the runs that are
        shown. To show others, select them first, as in ``figure.page(result.select(weights="uniform"))``.

        With a `width` in inches, the page has exactly this width, and its legend is below the panels. Unlike a call of
        the figure itself, this method leaves the page outside pyplot.

        Raises
        ------
        InputError
            If the result has no finished runs that the figure applies to, or lacks a column.
        """
        if self._adapt is not None:
            return self._adapt_to(result.runs).page(result, width=width, **options)
        check_place(None, width)
        result = result.without_absolute_paths()
        frame, selection_note = self._chosen(result)
        with show_level_words(result):
            return draw_page(
                panels_of(frame, self.rows, self.columns, width),
                lambda panel_frame, ax: self._paint_and_find_formulas(panel_frame, ax, options),
                self._key or add_legend,
                choice=selection_note,
                width=width,
                aspect=self.aspect,
                wide=self._wide,
                shared=self._shared,
            )

    @property
    def _name(self) -> str:
        return self._paint.__name__.replace("_", "-")

    def __repr__(self) -> str:
        return f"<figure {self._name}>"


def _convert_unordered_categories(frame: DataFrame) -> DataFrame:
    """Return a frame with plain values instead of unordered categories, except in columns with missing values.

    `Figure.cases` can return settings as such categories, for which pandas refuses `min` and `max`.
    """
    plain_dtypes = {}
    for name, column in frame.select_dtypes("category").items():
        if not column.cat.ordered and column.notna().all():
            plain_dtypes[name] = column.cat.categories.dtype
    return frame.astype(plain_dtypes)


def _find_texts_with_dollars(frame: DataFrame) -> set[str]:
    """Return the values of a frame that matplotlib could mistake for formulas, in lower case."""
    texts = frame.select_dtypes(exclude="number")
    values = (str(value) for name in texts for value in texts[name].astype(str).unique())
    return {value.casefold() for value in values if "$" in value}


def figure(**options: Unpack[FigureOptions]) -> Callable[[Callable[..., None]], Figure]:
    """Turn the decorated function into a figure. The options are the parameters of `Figure`."""
    return lambda paint: Figure(paint, **options)
