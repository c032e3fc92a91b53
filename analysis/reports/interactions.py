"""The section of a report that asks whether the effect of one factor depends on another, the moderator.

If traitors raise the price by 5 on a ring and by 2 on a star, the difference of differences is 3. Both subtractions
compare runs with the same random numbers.

A `Pairs` object describes one subtraction. It pairs runs, such as those with traitors, with their *baseline runs*, such
as those without. The two runs of a pair differ in the factors `pairs.factors`, and agree in the factors `pairs.shared`.
"""

from collections.abc import Sequence
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from ...core.errors import InputError
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...models.shares import SHARE as TRAITOR_SHARE
from ..runs.frames import number_groups
from ..runs.level_names import name_text_columns
from ..statistics.endings import read_outcome
from ..statistics.excerpts import describe_excerpt
from ..statistics.of_result import describe_versus, summarise_changes
from ..statistics.pairs import Pairs, list_varied_factors, pair_runs
from ..vocabulary.factor_labels import run_labels
from .escaping import escape_markdown, format_code
from .line_kinds import Heading
from .summary_labels import word_summary
from .tables import format_markdown_table, write_csv

__all__ = ["InteractionSection", "build_interaction_section"]

_FILE = "tables/differences-of-differences.csv"
_BRACKETS = (
    "Brackets contain paired 95 % intervals, without a correction for the number of rows. "
    "A finite number without an interval was the same in all replicates, although further replicates may differ."
)


class InteractionSection(NamedTuple):
    """How the effect of one factor differs between the levels of another."""

    caption: str
    table: pd.DataFrame

    def to_markdown(self) -> list[str]:
        """Return the lines of the section."""
        caption = f"{escape_markdown(self.caption)} [{_FILE}]({_FILE}) has all rows."
        lines = [Heading("Differences of differences"), "", caption, ""]
        return [*lines, *format_markdown_table(self.table), ""]


def build_interaction_section(
    result: Result, names: Sequence[str], baseline: Pairs, folder: Path
) -> InteractionSection | None:
    """Compute and save the differences of differences of the named outcomes; None without two crossed factors.

    `baseline` has the pairs of the report's main comparison.
    """
    if not baseline.shared:  # no factor is left to be the moderator
        return None
    effect_pairs, moderator_pairs = _choose_pairs(result, baseline)
    outcomes = {name: read_outcome(result.runs, name) for name in names}
    try:
        with watch_padding() as padding:
            table = summarise_changes(result, outcomes, effect_pairs, moderator_pairs)
    except InputError:  # the design does not cross the two factors
        return None
    write_csv(name_text_columns(result, table), folder / _FILE)

    # `describe_versus` writes "Each value is the change from <against>, minus the same change with <versus>."
    table.attrs["against"] = _label_baseline(result, effect_pairs)
    table.attrs["versus"] = _label_baseline(result, moderator_pairs)
    labelled_table = word_summary(result, table, names)
    factor, moderator = effect_pairs.factors[0], moderator_pairs.factors[0]
    sentences = [
        f"Does the effect of {format_code(factor)} depend on {format_code(moderator)}?",
        describe_versus(table),
        _BRACKETS if result.replicates > 1 else "",
        padding.note,  # empty unless intervals were widened to allow for rare outcomes
        describe_excerpt(labelled_table),
    ]
    return InteractionSection(" ".join(filter(None, sentences)), labelled_table)


def _label_baseline(result: Result, pairs: Pairs) -> dict[Any, Any]:
    """Return the levels that the pairs compare against, such as ``{"traitors": "0"}``."""
    first_baseline_run = int(pairs.is_baseline.argmax())
    return run_labels(result, pairs.factors, [first_baseline_run]).iloc[0].to_dict()


def _choose_pairs(result: Result, main_pairs: Pairs) -> tuple[Pairs, Pairs]:
    """Return the pairs that measure the effect, and those that compare the levels of the moderator.

    If traitors and networks both vary, the effect is that of the traitors, and the moderator is the network. Otherwise,
    or if the user has named a control to compare against, the effect is that of the report's main comparison. The
    moderator is then one of the remaining factors, preferably the network.
    """
    paired = {*main_pairs.factors, *main_pairs.shared}
    factors = [factor for factor in list_varied_factors(result) if factor in paired]
    traitor_factors = [factor for factor in factors if factor in ("traitors", TRAITOR_SHARE)]
    network_factors = [factor for factor in factors if factor.partition(".")[0] == "network"]
    if traitor_factors and network_factors and not result.design.control:
        effect_pairs = _pair_levels(result, traitor_factors[0], main_pairs)
        moderator_pairs = _pair_levels(result, network_factors[0], main_pairs)
        return effect_pairs, moderator_pairs

    shared_networks = [factor for factor in network_factors if factor in main_pairs.shared]
    moderator = shared_networks[0] if shared_networks else main_pairs.shared[0]
    return main_pairs, _pair_levels(result, moderator, main_pairs)


def _pair_levels(result: Result, factor: str, main_pairs: Pairs) -> Pairs:
    """Return pairs that compare each level of a factor with its level in the first baseline run."""
    levels = number_groups(result.runs, [factor]).to_numpy()
    first_baseline_run = main_pairs.is_baseline.argmax()
    has_same_level = levels == levels[first_baseline_run]
    return pair_runs(result, [factor], has_same_level).drop_unpaired()  # drops the runs without a partner
