"""The section "Which factor changes what", for a sweep whose settings were sampled at random.

Such a sweep has too many settings to read one by one. Its report therefore gives the share of each outcome's variance
that each factor explains, and the means at each level of each factor.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from ...core.frame_types import AnySeries
from ...experiments.result import Result
from ..labels import heading
from ..runs.level_names import find_level_names
from ..statistics import by_factor
from ..statistics.effects import compute_effects
from ..statistics.endings import read_outcome
from ..statistics.of_result import summarise_result
from ..statistics.pairs import list_varied_factors
from ..vocabulary.factors import name_factor
from ..vocabulary.results import name_result
from .column_words import find_level_words
from .exhibits import SavedTable, save_table
from .first_screen import FirstScreen
from .line_kinds import Heading
from .summary_labels import word_summary
from .table_captions import TableCaption
from .tables import format_markdown_table

__all__ = ["EffectsSection", "answer_with_effects", "build_effects_section"]

_MAX_OUTCOMES = 4  # largest number of outcomes in the table of means
_EFFECTS_CAPTION = TableCaption("Effect of each factor on the results.").explain(
    "`explains` is the share of the differences between runs that a factor explains alone, corrected for chance.",
    "`least` and `most` are the smallest and the largest mean over the levels of the factor, without the runs that "
    "lack the result.",
)


class EffectsSection(NamedTuple):
    """The effects of the factors on the outcomes."""

    effects: SavedTable  # a row for each outcome and factor, with an outcome's strongest factor first
    level_means: pd.DataFrame | None = None  # a row for each level of each factor

    def to_markdown(self) -> list[str]:
        """Return the lines of the section."""
        lines: list[str] = [Heading("Which factor changes what"), "", *self.effects.to_markdown()]
        if self.level_means is not None:
            lines += [by_factor.MAIN_EFFECTS_CAPTION, "", *format_markdown_table(self.level_means), ""]
        return lines


def build_effects_section(result: Result, outcomes: Sequence[str], folder: Path) -> EffectsSection | None:
    """Compute the effects of the factors, and save their table. Return None if it would be empty."""
    # an inconclusive run has a range of possible values; taking the lower end counts it as a failure
    values = {outcome: read_outcome(result.runs, outcome).compute_range().lower for outcome in outcomes}
    factors = list_varied_factors(result)
    effects = compute_effects(result.runs, factors, values)
    if effects.empty:
        return None

    # use the user's names for the levels with the smallest and the largest mean
    level_names = find_level_names(result)
    for column in ("least_at", "most_at"):
        pairs = zip(effects["factor"], effects[column], strict=True)
        effects[column] = [level_names.get(factor, {}).get(level) or level for factor, level in pairs]
    names, levels = _name_factors_and_levels(result, {factor: factor for factor in factors})
    titles = {outcome: str(name_result(result.runs, outcome)) for outcome in outcomes}
    effects.attrs["levels"] = {"outcome": titles, "factor": names, "least_at": levels, "most_at": levels}
    return EffectsSection(save_table(effects, _EFFECTS_CAPTION, folder, "effects"))


def _name_factors_and_levels(
    result: Result, columns: Mapping[str, str]
) -> tuple[dict[str, str], dict[str, str]]:
    """Return the words for the factors, by their `columns`, and for the levels of all of them."""
    levels: dict[str, str] = {}
    for factor in columns:
        for text, words in find_level_words(result, factor).items():
            levels[text] = words if levels.get(text, words) == words else text  # two factors disagree
    return {column: str(name_factor(result.runs, factor)) for factor, column in columns.items()}, levels


def answer_with_effects(
    first_screen: FirstScreen, section: EffectsSection, result: Result, outcomes: Sequence[str]
) -> tuple[FirstScreen, EffectsSection]:
    """Return the first screen and the section, with three changes.

    The first screen is the top of the report, with a short answer and one table.

    1. Each line of the answer, one for each outcome, names the strongest factor if there is a clear one.
    2. The table of the first screen shows the means at each level of each factor.
    3. If there are many levels, the section repeats this table and adds the numbers of runs.
    """
    strongest = _find_strongest_factors(section.effects.rows, setting_count=len(result.design))
    answer = [
        f"{line} The strongest factor is “{name_factor(result.runs, strongest[outcome]).words}”."
        if outcome in strongest
        else line
        for outcome, line in zip(outcomes, first_screen.answer, strict=True)
    ]
    first_screen = replace(first_screen, answer=answer)

    level_means = _compute_level_means(result, outcomes[:_MAX_OUTCOMES])
    if level_means.empty:
        return first_screen, section
    level_means = _sort_by_effect(level_means, section.effects.rows, outcomes)
    level_means.attrs["is_excerpt"] = True  # the report must not shorten it, or levels would be missing

    first_screen = replace(
        first_screen, table=level_means.drop(columns="runs"), title=by_factor.MAIN_EFFECTS_CAPTION
    )
    if len(level_means) > by_factor.MAX_LISTED_LEVELS:
        section = section._replace(level_means=level_means)
    return first_screen, section


def _find_strongest_factors(effects: pd.DataFrame, setting_count: int) -> AnySeries:
    """Return the strongest factor of each outcome that has a clear one."""
    # a factor without any effect rarely explains more than this by chance
    chance_share = min(10 / setting_count, 0.9)
    clear_effects = effects[effects["explains"] > chance_share]
    return clear_effects.groupby("outcome")["factor"].first()  # the rows are sorted by strength


def _compute_level_means(result: Result, outcomes: Sequence[str]) -> pd.DataFrame:
    setting_means = word_summary(result, summarise_result(result, outcomes), outcomes)
    level_means = by_factor.summarise_by_factor(setting_means)
    names, levels = _name_factors_and_levels(result, setting_means.attrs["factor_titles"])
    level_means.attrs = {
        "headings": setting_means.attrs["headings"],
        "levels": {"factor": names, "levels": levels},
    }
    return level_means


def _sort_by_effect(
    level_means: pd.DataFrame, effects: pd.DataFrame, outcomes: Sequence[str]
) -> pd.DataFrame:
    """Return the means with the strongest factors of the first outcome at the top."""
    # within each outcome, the effects are already sorted from the strongest to the weakest
    by_outcome = effects.sort_values("outcome", key=lambda column: column.map(outcomes.index), kind="stable")
    ranked_factors = by_outcome["factor"].unique()

    # the two tables can spell a factor differently, so match them by its heading
    ranks = {heading(factor): rank for rank, factor in enumerate(ranked_factors)}
    return level_means.sort_values("factor", key=lambda names: names.map(heading).map(ranks), kind="stable")
