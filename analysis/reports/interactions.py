"""The section of a report with differences of differences, such as the cost of traitors on two networks.

If traitors raise the price by 5 on a ring and by 2 on a star, the difference of differences is 3. Each of the two
subtractions needs `Pairs`, which match runs with *baseline* runs that have the same random numbers. Partners differ in
the `factors` of the pairs, and agree in the `shared` ones.
"""

from collections.abc import Sequence
from pathlib import Path

from ...core.errors import InputError
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...models.shares import SHARE
from ..runs.frames import group_numbers
from ..runs.level_names import name_text_columns
from ..statistics.endings import read_outcome
from ..statistics.excerpts import describe_excerpt
from ..statistics.of_result import Pairs, describe_versus, list_varied_factors, pair_runs, summarise_changes
from ..sweep_plots.factor_labels import run_labels
from .line_kinds import Heading
from .plain_text import code, escaped
from .summary_labels import label_summary
from .tables import markdown, write_csv

__all__ = ["write_interaction"]

_FILE = "tables/differences-of-differences.csv"
_BRACKETS = (
    "Brackets contain paired 95 % intervals, without a correction for the number of rows. "
    "A number without an interval was the same in all replicates, although further replicates may differ."
)


def write_interaction(result: Result, names: Sequence[str], baseline: Pairs, folder: Path) -> list[str]:
    """Return the lines that compare the changes of some results between the levels of a factor. Write their table."""
    if not baseline.shared:
        return []
    effect_pairs, context_pairs = _choose_pairs(result, baseline)
    outcomes = {name: read_outcome(result.runs, name) for name in names}
    try:
        with watch_padding() as padding:
            table = summarise_changes(result, outcomes, effect_pairs, context_pairs)
    except InputError:  # the design does not cross the two factors
        return []
    write_csv(name_text_columns(result, table), folder / _FILE)

    # the caption names the two baselines by the labels of their first runs
    for option, pairs in (("against", effect_pairs), ("versus", context_pairs)):
        labels = run_labels(result, pairs.factors, [int(pairs.is_baseline.argmax())])
        table.attrs[option] = labels.iloc[0].to_dict()
    shown = label_summary(result, table, names)
    question = (
        f"Does the effect of {code(effect_pairs.factors[0])} depend on {code(context_pairs.factors[0])}?"
    )
    sentences = [
        question,
        describe_versus(table),
        _BRACKETS if result.replicates > 1 else "",
        padding.note,
        describe_excerpt(shown),
    ]
    text = f"{escaped(' '.join(filter(None, sentences)))} [{_FILE}]({_FILE}) has all rows."
    return [Heading("Differences of differences"), "", text, "", *markdown(shown, equal=True), ""]


def _choose_pairs(result: Result, baseline: Pairs) -> tuple[Pairs, Pairs]:
    """Return the pairs for A and for B in the question of whether the effect of A depends on B.

    If traitors and networks both vary, and the design names no control, these are A and B. Otherwise, A is what the
    `baseline` compares, and B is one of its shared factors, preferably a network.
    """
    factors = [
        factor for factor in list_varied_factors(result) if factor in (*baseline.factors, *baseline.shared)
    ]
    traitors = [factor for factor in factors if factor in ("traitors", SHARE)]
    networks = [factor for factor in factors if factor.partition(".")[0] == "network"]
    if traitors and networks and not result.design.control:
        return _pair_levels(result, traitors[0], baseline), _pair_levels(result, networks[0], baseline)

    shared_networks = [factor for factor in networks if factor in baseline.shared]
    other = shared_networks[0] if shared_networks else baseline.shared[0]
    return baseline, _pair_levels(result, other, baseline)


def _pair_levels(result: Result, factor: str, baseline: Pairs) -> Pairs:
    """Return pairs that compare each level of a factor with its level in the first baseline run."""
    levels = group_numbers(result.runs, [factor]).to_numpy()
    first_baseline_run = baseline.is_baseline.argmax()
    has_same_level = levels == levels[first_baseline_run]
    return pair_runs(result, [factor], has_same_level).complete()
