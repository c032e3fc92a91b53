"""The answer to the question which values of the parameters reproduce observed data."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import pandas as pd
lazy from matplotlib.figure import Figure

from ....core.frame_copies import ReturnsFrameCopies
from ....core.printing import escape_unprintable_text
from ....experiments.folders.kept_path import KeptPath
from ..ranges import Range
from .diagnosis import UNDETERMINED
from .likelihood import rounding_of
from .observed import Observed
from .panel import errors_of, persons_of
lazy from ...styles.pyplot_figures import add_to_pyplot
lazy from . import figures

__all__ = ["Fit"]

_WITH_INTERVALS = 3  # an answer with more parameters leaves their intervals to the table


@escape_unprintable_text
@dataclass(frozen=True, repr=False, eq=False)
class Fit(ReturnsFrameCopies):
    """A setting that was fitted to data.

    Parameters
    ----------
    model, setting
        The name of the model, and that of the setting in `settings`.
    ranges
        The range of each parameter. That of a fixed parameter has one value.
    observed
        The data.
    table
        One row for each fitted `parameter`: its `median`, and the ends `low` and `high` of its 95 % interval.
        `determined` is the share of its range that the interval excludes.
    posterior
        Equally weighted draws from the posterior, with a column for each fitted parameter.
    check
        One row for each condition and `statistic`. `observed` is the mean of the `groups` that have the statistic.
        `predicted` is the mean of the fitted model, which expects the observed mean between `low` and `high` with a
        probability of 95 %. All runs were between `simulated_low` and `simulated_high`.
    settings
        One row for each competing `setting`. Its `probability` assumes that one of the settings is true, and that all
        were equally likely before. `p_value` is the probability that data from the setting itself are at least as far
        from their best prediction. `p_bias` is the probability that their errors in a column share a sign as
        clearly. A setting `fits` if the first is at least 0.01, and the second at least 0.04.
    warnings
        Sentences about the limits of this setting's fit.
    best
        The `folder` and the number of the `run` for `accord replay`. Of all simulated points, that of this run has the
        greatest likelihood. The folder is None if the runs were not kept.
    runs
        Number of runs of this setting and of its rivals.
    folder
        The folder with the results; None if they were not kept.
    rivals
        The fit of each competing setting.
    error, is_estimated
        The standard deviation of the error of measurement, and whether the fit has estimated it. The error is None if
        the fit needs none.
    """

    model: str
    setting: str
    ranges: Mapping[str, Range]
    observed: Observed
    table: pd.DataFrame
    posterior: pd.DataFrame
    check: pd.DataFrame
    settings: pd.DataFrame
    warnings: tuple[str, ...]
    best: Mapping[str, Any]
    runs: int
    folder: KeptPath = KeptPath()  # noqa: RUF009  # a descriptor
    rivals: tuple[Fit, ...] = ()
    error: float | None = None
    is_estimated: bool = False

    @property
    def fits(self) -> bool:
        """Whether some values of the parameters reproduce the data."""
        return bool(self.settings.set_index("setting")["fits"][self.setting])

    @property
    def persons(self) -> pd.DataFrame | None:
        """For a panel, one row for each answer that was fitted; otherwise None.

        It has the `group`, the `party`, the `wave`, the `step` of the run, and the opinions that were `observed` then
        and in the `first` wave. The columns `predicted`, `low` and `high` are those of `check`.
        """
        return None if self.observed.panel is None else persons_of(self.check, self.observed)

    @property
    def answer(self) -> str:
        """The result in words: the `comparison`, the `conclusion` and the `notes`."""
        return " ".join([self.comparison, self.conclusion, *self.notes]).lstrip()

    @property
    def comparison(self) -> str:
        """A sentence that names the most probable setting; empty without rivals."""
        if not self.rivals:
            return ""
        if not self.settings["fits"].any():
            return f"None of the {len(self.settings)} settings reproduces the data, so their probabilities mean little."
        place = int(self.settings["probability"].argmax())
        best, defeat = self.settings.iloc[place], (self, *self.rivals)[place]._defeat
        percent = "more than 99" if best["probability"] > 0.99 else f"{100 * best['probability']:.0f}"
        qualifier = (defeat and f", but it {defeat}") if best["fits"] else ", but it does not fit"
        return f"The most probable of the {len(self.settings)} settings is {best['setting']} ({percent} %){qualifier}."

    @property
    def conclusion(self) -> str:
        """Whether this setting reproduces the data, and with which values."""
        subject = f"The setting {self.setting}" if len(self.settings) > 1 else "The model"
        if self._defeat:
            return f"{subject} {'' if self.fits else 'does not reproduce the data, and '}{self._defeat}."
        if not self.fits:
            return f"{subject} does not reproduce the data."
        is_open = self.table["determined"] < UNDETERMINED
        rows = self.table[~is_open].to_dict("records")
        values = ", ".join(_value(row, has_interval=len(rows) <= _WITH_INTERVALS) for row in rows)
        text = f"{subject} reproduces the data{values and f' with {values}'}."
        unknown = ", ".join(self.table["parameter"][is_open])
        return f"{text} The data do not determine {unknown}." if unknown else text

    @property
    def _defeat(self) -> str:
        """The words for a panel that a constant predicts clearly better; otherwise empty."""
        if (persons := self.persons) is None:
            return ""
        observed = persons["observed"].to_numpy()
        model, constant = ((persons["predicted"] - observed) ** 2).mean() ** 0.5, observed.std()
        # the constant comes from these answers, so it beats a true model of consensus by a little
        rounding = 2 * rounding_of(observed[:, None])[0] ** 0.5 + 1e-4 * abs(observed).max()
        if model <= 1.05 * constant + rounding:
            return ""
        return f"predicts the answers worse than one constant for everybody (errors {model:.3g} and {constant:.3g})"

    @property
    def notes(self) -> list[str]:
        """Sentences about the error of measurement, and whether the model beats the first wave of a panel."""
        sentences = []
        if self.fits and self.error:
            qualifier = ", an estimate that can hide a misfit" if self.is_estimated else ""
            sentences.append(
                f"The error of measurement has the standard deviation {self.error:.2g}{qualifier}."
            )
        if (persons := self.persons) is not None and persons["first"].notna().any():
            model, rival = (float(f"{error:.3g}") for error in errors_of(persons))
            verdict = "beats" if model < rival else "does not beat"
            text = f'The model {verdict} the rival "nobody changes" (errors {model:g} and {rival:g})'
            sentences.append(f"{text}, which does not prove influence." if model < rival else f"{text}.")
        return sentences

    def plot(self) -> Figure:
        """Return a figure of the posterior. If no parameter is free, it shows the predicted and observed values."""
        return add_to_pyplot(self._draw_figure())

    def _draw_figure(self) -> Figure:
        if self.table.empty and (persons := self.persons) is not None:
            return figures.persons_figure(persons)
        if self.table.empty:
            return figures.check_figure(self.check, self.observed, self.model)
        return figures.posterior_figure(self.posterior, self.ranges, self.table, self.model)

    def __repr__(self) -> str:
        warnings = f" Warnings: {len(self.warnings)}." if self.warnings else ""
        return f"<Fit of {self.model}, {self.runs} runs. {self.answer}{warnings}>"


def _value(row: Mapping[Any, Any], *, has_interval: bool) -> str:
    """Return a fitted value with at least 3 significant digits, which tell the ends of its interval apart."""
    size = max(abs(row["low"]), abs(row["high"]))
    least = max(3, len(str(int(size))))
    digits = next((n for n in range(least, 10) if row["high"] - row["low"] >= size * 10 ** (1 - n)), least)
    median, low, high = (f"{float(f'{row[name]:.{digits}g}'):.12g}" for name in ("median", "low", "high"))
    return f"{row['parameter']} = {median}" + (f" ({low} to {high})" if has_interval else "")
