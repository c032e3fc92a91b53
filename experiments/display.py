"""Display: the plots, tables and reports of a sweep's result.

`analysis` does this work. It is a higher layer and slow to load, so each method imports it only when it is called.
"""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, cast, overload

lazy import pandas as pd
lazy from matplotlib.axes import Axes
lazy from matplotlib.figure import Figure
lazy from pandas import DataFrame
lazy from seaborn import FacetGrid

from ..core.calls import count_as_one_call
from ..core.cautions import Caution
from ..core.display import Displayed
from ..core.notebook_errors import mark_as_refusal
lazy from ..analysis.plain_frames import build_frame
lazy from ..analysis.plotting import plot
lazy from ..analysis.reports import choices
lazy from ..analysis.reports.latex_summary import format_latex_summary
lazy from ..analysis.reports.printed_summary import build_printed_summary
lazy from ..analysis.reports.result_report import write_result_report
lazy from ..analysis.robustness.trials import try_alternatives
lazy from ..analysis.runs.cautions import list_cautions
lazy from ..analysis.tolerance.table import build_tolerance_table
lazy from .folders.layout import Layout
lazy from .result import Result

if TYPE_CHECKING:

    class Summary(pd.DataFrame):
        """The table of `summary`, as editors see it. Its class is in `analysis`, which only the methods import."""

        def to_pandas(self) -> pd.DataFrame:
            """Return a plain DataFrame whose factors have the labels of `Result.to_pandas`, for a merge with it."""


__all__ = ["FRAME_WORDS", "Summarised", "serialise_choices"]

type _Summary = Summary  # unlike the class, this alias also exists at run time

FRAME_WORDS = re.compile(r"((to|as|get)_?)?(df|data_?frame|frame|pandas|data|table|results)", re.IGNORECASE)
"""The attributes under which users look for the DataFrame of a result or a summary."""


def serialise_choices(folder: Path, layout: Layout) -> dict[str, list[str]]:
    """Return the assumptions that summaries state, for the manifest of a sweep."""
    return choices.serialise_choices(folder, layout)


def _describe_missing_attribute(result: object, name: str) -> str:
    """Return the message for an attribute that a result lacks, with the right way if it is known."""
    if name in ("agents", "get_agent_vars_dataframe"):
        return f"a result has no attribute {name!r}; sweep with record=('parties',), and use result.parties"
    if name == "save":
        return (
            "a result has no attribute 'save'; sweep with out='results/first' to keep its folder, "
            "or write a table with result.to_pandas().to_csv('runs.csv')"
        )
    if hasattr(DataFrame, name):
        return f"a result is not a DataFrame, but it has one; use result.to_pandas().{name}"
    if FRAME_WORDS.fullmatch(name):
        return f"a result has no attribute {name!r}; for a DataFrame, use result.to_pandas()"
    if name == "get_model_vars_dataframe":
        return f"a result has no attribute {name!r}; for a DataFrame, use result.to_pandas('steps')"
    return f"{type(result).__name__!r} object has no attribute {name!r}"


class Summarised(Displayed):
    """Gives the result of a sweep its tables and its report."""

    if not TYPE_CHECKING:  # type checkers still report unknown attributes

        def __getattr__(self, name: str) -> Any:
            """Name the right frame if a user asks for agents, or treats the result as a data frame."""
            if name.startswith("_") or hasattr(type(self), name):
                return object.__getattribute__(self, name)
            raise mark_as_refusal(AttributeError(_describe_missing_attribute(self, name)))

        def __getitem__(self, key: Any) -> Any:
            """Name the frame that has the columns."""
            shown = repr(key) if isinstance(key, str | list) else "'COLUMN'"
            message = f"a result is not a DataFrame, but it has one; use result.to_pandas()[{shown}]"
            raise mark_as_refusal(TypeError(message))

        __iter__ = None  # otherwise, Python would iterate with `__getitem__`

    def _as_result(self) -> Result:
        """Return this object as what it is. `Result` is the only subclass."""
        return cast("Result", self)

    @property
    def cautions(self) -> list[Caution]:
        """Everything that can make a conclusion from these runs false, each with a fix and a `kind`.

        The folder keeps its cautions, and a selection has only those that concern its runs.
        """
        return self._list_cautions()

    @count_as_one_call
    def _list_cautions(self, *, saves_memory: bool = False) -> list[Caution]:
        return list_cautions(self._as_result(), saves_memory=saves_memory)

    @overload  # type: ignore[override]  # a result has a grid where a run has a figure
    def plot(
        self,
        y: str | Sequence[str] = "",
        *more: str,
        x: str = "",
        by: str = "",
        against: Mapping[str, Any] | None = None,
        figure: str = "",
        ax: Axes,
        width: float | None = None,
        interval: str = "auto",
        **options: Any,
    ) -> Axes: ...
    @overload
    def plot(
        self,
        y: str | Sequence[str] = "",
        *more: str,
        x: str = "",
        by: str = "",
        against: Mapping[str, Any] | None = None,
        figure: Literal[""] = "",
        ax: None = None,
        width: float | None = None,
        interval: str = "auto",
        **options: Any,
    ) -> FacetGrid: ...
    @overload
    def plot(
        self,
        y: str | Sequence[str] = "",
        *more: str,
        x: str = "",
        by: str = "",
        against: Mapping[str, Any] | None = None,
        figure: str,
        ax: None = None,
        width: float | None = None,
        interval: str = "auto",
        **options: Any,
    ) -> Figure: ...
    def plot(
        self,
        y: str | Sequence[str] = "",
        *more: str,
        x: str = "",
        by: str = "",
        against: Mapping[str, Any] | None = None,
        figure: str = "",
        ax: Axes | None = None,
        width: float | None = None,
        interval: str = "auto",
        **options: Any,
    ) -> FacetGrid | Figure | Axes:
        """Draw the means of a result with their 95 % intervals against the factors. The numbers are those of `summary`.

        A note above the panels has the cautions, and counts the runs that did not end normally. A ring marks a point
        outside the proven bounds. The grid's `caption` has the settings, definitions and methods, and
        ``caption.latex()`` escapes it for a paper. Hints go to the log. Fonts, sizes and colours that you have set in
        matplotlib or seaborn are used.

        Parameters
        ----------
        y
            A column of the frame `runs` or `steps`, a property such as "agreement", or a quantity such as "tolerated".
            The default is the result that `summary()` prints first. A list gives each result its own panels, and
            `more` is refused. The name of a figure means the same as `figure`, and that of a factor the same as `x`.
        x
            The factor on the horizontal axis, or "step" for values over time. For a Mesa model, "time" also works. The
            default is the first factor whose levels are numbers, or else the first one that varies. The traitors
            take its place if they have at least three levels, and it has at most seven.
        by
            The factor that colours show. Up to two further factors have panels. If both the standard
            attacks and the placements vary, they get none unless `col` or `row` names them: a point shows the worst of
            their means, if it is known whether high or low values are bad. Other factors without room are averaged,
            and the caption names them.
        against
            The level of a factor, such as ``{"traitors": 0}``. The picture then has the paired differences to this
            level, as in `summary`.
        figure
            The name of a figure in the catalogue, such as "tolerance-map", which then draws the result.
        ax
            Your own Axes, for a picture with one panel.
        width
            Exact width of the figure in inches, such as 3.4.
        interval
            "t" for intervals without padding, as in `summary`.
        **options
            Options of `seaborn.relplot` or `seaborn.catplot`, such as `aspect`, `palette`, `order` or `col_wrap`. With
            options that change the marks, such as ``kind="box"``, seaborn draws the values of the replicates.
            `hue` means the same as `by`, and `col` and `row` name the factors of the panels.
            ``shows_cautions=False`` leaves out the cautions.

        Returns
        -------
        seaborn.FacetGrid, matplotlib.figure.Figure or matplotlib.axes.Axes
            The grid with all panels; a figure if `figure` is given; and `ax` if it is given.

        Raises
        ------
        InputError
            If there is no such column, factor, figure or option, if no run has a value, or if `ax` is given for a
            picture with several panels.
        """
        columns = (y, *more) if more else (y,)
        return plot(
            self._as_result(),
            *columns,
            x=x,
            by=by,
            against=against,
            figure=figure,
            ax=ax,
            width=width,
            interval=interval,
            **options,
        )

    @count_as_one_call
    def summary(
        self,
        *columns: str | Sequence[str],
        against: Mapping[str, Any] | None = None,
        versus: Mapping[str, Any] | None = None,
        interval: str = "auto",
    ) -> _Summary:
        """Return the means of some results with their 95 % intervals, in one row for each setting.

        Parameters
        ----------
        *columns
            Columns with numbers, properties such as "agreement", or quantities such as "tolerated", or a list of
            them. By default, these are the headline results of the model.
        against
            The level of a factor, such as ``{"traitors": 0}``. The table then has the paired differences to this level:
            each run minus the run with this level, the same other settings and the same random numbers. With
            levels of several factors, all runs are compared with this one combination.
        versus
            The level of another factor, such as ``{"network": "ring"}``. The table then has paired differences of
            differences: each change from `against`, minus the same change at this level.
        interval
            With "auto", the intervals of shares such as `efficiency` are padded to allow for a rare collapse. With
            "t", they are plain t intervals. In both cases, they end at the bounds of the result, and yes/no results
            have the intervals of Clopper and Pearson.

        Returns
        -------
        DataFrame
            The factors that vary, the numbers of finished `runs` and of `failed` runs, and `name`, `name_low` and
            `name_high` for each result. With inconclusive runs, `name` and `name_upper` are the ends of a range.
            Further columns count runs that did not end normally, if there are any: `cut` by a limit,
            `name_inconclusive`, and `name_untested` and `name_missing`, which the mean leaves out. `name_unfinished`
            counts durations that had not ended. Their mean is a lower bound. The frame has the levels of `runs`, and
            prints one line for each setting, with the labels of figures; ``to_string()`` prints all columns.
            It also prints the sizes of compared networks, the conduct of
            any traitors, the main assumptions, and the parameters that follow a factor. Its method
            ``to_pandas()`` returns a plain frame with the levels as you typed them, to merge with `to_pandas`.

        Raises
        ------
        InputError
            If a result, a factor or a level is unknown, or if no run has a partner.

        Examples
        --------
        >>> from accord import sweep
        >>> result = sweep("market", {"conduct": "breach", "traitors": [0, 8]}, replicates=20)
        >>> result.summary("efficiency", against={"traitors": 0})
        traitors  efficiency
        8         -0.592 (-0.660 to -0.524)
        Means of 20 runs, with 95 % intervals. Each value is the change from traitors = 0.
        Traitors: breach. Assumptions: institution=continuous-double-auction, trader=zero-intelligence,
        periods=5, shouts=1100, escrow=True, placement=random.
        """
        table = build_printed_summary(self._as_result(), columns, against, versus, interval)
        return cast("Summary", table)

    @count_as_one_call
    def robustness(
        self,
        column: str = "",
        *,
        replicates: int | None = None,
        workers: int = 1,
        progress: bool | None = None,
        **alternatives: Any,
    ) -> pd.DataFrame:
        """Repeat the sweep with one assumption changed at a time, and say what happens to its means and differences.

        The new runs use the same random numbers, and the result's folder does not change. The manual explains the
        verdicts and lists the alternatives of the six core models in `docs/robustness.md`.

        Parameters
        ----------
        column
            The result to test, as in `summary`. The default is the one that `plot` draws.
        replicates
            Number of runs at each setting. The default is that of the sweep, but at least 20.
        workers, progress
            As in `accord.sweep`.
        **alternatives
            Your own values of parameters, such as ``shouts=[400, 2000]``, in place of the model's alternatives.
            Parameters with a dot need the form ``**{"domain.high": 200}``.

        Returns
        -------
        DataFrame
            One row for each `alternative`. Its `verdict` is "holds", "shifts", "appears", "vanishes", "reverses" or
            "unclear". `finding` names the mean or difference with the gravest change. `before` and `after` are its
            values, and `after_low` and `after_high` are the ends of the 95 % interval.

        Raises
        ------
        InputError
            If no alternative applies, or one of yours is invalid, already swept or overruled by a dotted factor. Also
            for a sample, for a sweep with language models or persons, and for runs that the present code does not
            repeat.
        """
        return try_alternatives(
            self._as_result(), column, alternatives, replicates=replicates, workers=workers, progress=progress
        )

    @count_as_one_call
    def tolerance(self, criterion: str | None = None, *, stored_only: bool = False) -> pd.DataFrame:
        """Return how many traitors each setting withstood, from a sweep over `traitors` or `traitor_share`.

        The call looks for the failure itself. Unless you typed them in the sweep, it tries the model's standard attacks
        for `conduct`, the weak spots for `placement`, and in `generals` mixed and unanimous inputs for `initial`. It
        begins with no traitors, and uses at least ten replicates. It stores these runs in the results folder, or in a
        temporary one, and `replay` repeats them. The frames do not change.

        A row pools the standard attacks, all placements, and the inputs of `generals`. Any other conduct has its own
        row, except for `honest`; so has `drift` if you list it beside "byzantine". The columns count traitors, even if
        you sweep `traitor_share`. The manual has the details in `docs/attacks.md`.

        Parameters
        ----------
        criterion
            When a run succeeds: a condition as in `accord.threshold`, such as ``"abs(bias) <= 10"``, or the name of a
            yes/no result. A `Society` needs one, and it replaces that of a model with standard attacks. A failed run
            is a failure, and a run in which a column of the condition has no value counts as not tried, unless the
            condition is false whatever this value may be, or a blocked cluster has answered nothing. Placements
            outside "weak-spots" then have their own rows, and the table has neither `safe` nor `proven`.
        stored_only
            Whether to judge only the runs of the sweep, without a search. The numbers can then be far too high, and a
            heading says so.

        Returns
        -------
        DataFrame
            The other factors that vary, and the largest swept number of traitors up to which every run succeeded
            (`tolerated`), violated no safety property (`safe`), and was within the proven bounds (`proven`). Each is
            missing if the smallest number fails. `safe` is also missing if `f` may follow the traitors, and `proven` if
            accord knows no bounds. A run that hit a limit before any violation counts as safe, even if its properties
            are inconclusive. `fails_at` is the first number that was not tolerated. The `run` to replay shows
            its `failure` under an `attack`: a violated safety property, "criterion", "error", "unfinished" or "limit".
            If placements vary, `placement` names that of this run, and prefers `witnesses` to an equally bad `cut`. If
            they have their own rows, this column is `weak_spot`. Runs in which the placement `local` found no room
            count as not tried. The table's `to_pandas()` has plain types for seaborn, and its
            `latex(caption=None, label=None, wide=False)` gives the printed table for a paper.

        Raises
        ------
        InputError
            If the model is no `Society` and has no standard attacks, if the criterion is invalid or a society lacks
            one, or if no run has traitors that attack. Also if the search needs runs that it must not make: with a
            language model, after your code has changed, or for a folder of another revision.

        Examples
        --------
        >>> from accord import sweep
        >>> result = sweep("generals", protocol="bracha", f=1, traitors=[0, 1, 2])
        >>> result.tolerance()["tolerated"].tolist()
        [1]
        """
        return build_tolerance_table(self._as_result(), criterion, stored_only=stored_only)

    @count_as_one_call
    def to_pandas(self, table: str = "runs", *, carry: bool = True) -> pd.DataFrame:
        """Return a table with its factors as a plain DataFrame, for pandas, seaborn, statsmodels and R.

        The factors come first, then the headline results, then the other columns that have values. Levels that are
        texts or have names are categories, in your words and your order. After `select` or `only`, the table keeps the
        columns of the whole sweep.

        Flags of a party or a setting, such as `traitor` and `covered`, are booleans, and so are the truth values of
        your agent reporters. Outcomes, such as `succeeded`, `banned` and your model reporters, are 1 or 0, because a
        boolean response reverses the signs of a regression.

        Failed runs have no results, so pandas leaves them out of its means. The logger "accord" reports such runs
        once, unless the sweep that returned this result has done so.

        Parameters
        ----------
        table
            "runs", "steps", "agents", another recorded table such as "deals", or a table of a Mesa model.
            "agents", or "parties", has only the last step of each run, unless the sweep recorded "trajectories".
            "nodes" has a row for each run and node, with `party`, `label`, `is_traitor`, `degree`, `traitor_distance`
            and the party's last recorded values. It builds the initial networks again, so it needs your classes, as
            `replay` does.
        carry
            Whether a run that ended normally keeps its last state at later steps, as in ``plot(x="step")``. The
            column `carried` marks these rows of "steps".

        Raises
        ------
        InputError
            If the table is unknown or was not recorded, or if the steps would not fit in memory.

        Examples
        --------
        >>> from accord import sweep
        >>> sweep("averaging", network=["ring(n=8)", "complete(n=10)"]).to_pandas().iloc[:, :2]
                  network  tolerated
        0       ring(n=8)        1.0
        1  complete(n=10)        1.0
        """
        return build_frame(self._as_result(), table, carry=carry)

    @count_as_one_call
    def latex(
        self,
        *columns: str | Sequence[str],
        against: Mapping[str, Any] | None = None,
        versus: Mapping[str, Any] | None = None,
        across: str | None = None,
        caption: str | None = None,
        label: str | None = None,
        interval: str = "auto",
        wide: bool = False,
    ) -> str:
        """Return the table of `summary` in LaTeX, fitted to the page. It needs the package booktabs.

        A short note below it has the main settings and the cautions, and comments above it have the exact settings and
        methods. To fit one float, it can become a grid, lose results that you have not named, or show only the worst
        standard attack. Only then do surplus columns or rows continue in a further table.

        Parameters
        ----------
        *columns, against, versus, interval
            See `summary`.
        across
            A factor, such as "traitors". The table becomes a grid of all settings, with a column for each level of this
            factor and a panel for each result. By default, each setting has a row if this fits.
        caption
            The caption, as plain text. The default names the results and the factors.
        label
            The whole label, such as "tab:prices". The default names the first result and the factors. The first table
            of a document without a given label is also "tab:means", or "tab:differences" if it has differences.
        wide
            Whether to write the environment ``table*``, which spans both columns of a paper that has two.

        Raises
        ------
        InputError
            For the same reasons as `summary`, if `across` is not a varied factor, or if LaTeX cannot read the label.
        """
        return format_latex_summary(
            self._as_result(),
            columns,
            against,
            versus,
            across=across,
            caption=caption,
            label=label,
            interval=interval,
            wide=wide,
        )

    @count_as_one_call
    def report(
        self,
        folder: Path | str | None = None,
        *,
        against: Mapping[str, Any] | None = None,
        interval: str = "auto",
    ) -> Path:
        """Write the report with its tables and figures, as `accord plot` does, and return the path of `report.md`.

        A notebook shows the report if this call is the last line of a cell.

        Parameters
        ----------
        folder
            The folder for the report. By default, this is the folder of the results. If that folder is temporary, it is
            a new folder in `results`.
        against
            The baseline of the answer, such as ``{"traitors": 0}``. By default, this is the control, or else the first
            level of the first factor. A report with `honest_change` prefers the runs without traitors.
        interval
            "t" for tables, figures and tests of significance without padding, as in `summary`.
        """
        return write_result_report(self._as_result(), folder, against, interval)
