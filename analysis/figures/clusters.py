"""Number of clusters of final opinions, by the confidence bound."""

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame

from ...core.errors import InputError
from ...core.frame_types import TextSeries
from ..runs.stored_fields import read_field_values
from ..styles.style import BLACK, BLUE, GREEN, ORANGE, VERMILION
from ..subjects.opinions import with_clusters
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["clusters"]

_LOOKS = ((BLUE, "o"), (VERMILION, "s"), (GREEN, "D"), (ORANGE, "^"))
_THEORY_LABEL = "Hegselmann-Krause,\nexpected for many parties\non a complete network"


def _compute_coordinates(runs: DataFrame) -> DataFrame:
    """Return the line and the confidence bound of each row. The figure does not separate other parameters."""
    rules = runs.drop_duplicates("rule")
    bounds = [str(getattr(rule, "epsilon", None)) for rule in read_field_values(rules, "rule")]
    bound_of_rule = dict(zip(rules["rule"], bounds, strict=True))
    return DataFrame({"line": _name_rules(runs), "epsilon": runs["rule"].map(bound_of_rule)})


def _name_rules(runs: DataFrame) -> TextSeries:
    """Return the name of each row's rule: "deffuant(epsilon=0.2)" becomes "deffuant"."""
    return runs["rule"].str.partition("(")[0]


@figure(
    features=("opinions",),
    theory=("spectrum",),
    needs=("run", "step", "role", "opinion", "rule"),
    columns="network",
    separates=_compute_coordinates,
    overview=Overview("final_disagreement", columns="rule.epsilon", rows="rule"),
)
def clusters(parties: DataFrame, *, ax: Axes) -> None:
    """Mean number of large clusters at the end, by the confidence bound epsilon.

    A large cluster has at least 5 % of the honest parties. Smaller clusters do not count, so a sparse network whose
    opinions split into many small groups can seem closer to consensus than a dense one; the measure `clusters` also
    counts all clusters. If there is a dashed line, it is the approximate number of clusters in the Hegselmann-Krause
    model with many parties on a complete network. For uniform initial opinions in [0, 1], this is 1 / (2.6 epsilon) up
    to an epsilon of about 0.2, and 1 above it.

    Parameters
    ----------
    parties
        `run`, `step`, `role`, `opinion` and `rule`. Rules without a confidence bound are left out.
    """
    runs = parties.drop_duplicates("run")
    epsilons = [getattr(rule, "epsilon", None) for rule in read_field_values(runs, "rule")]
    # NaN marks the runs to leave out: their rule has no bound, or a separate bound for each party
    bounds = np.array([bound if isinstance(bound, float) else np.nan for bound in epsilons], dtype=float)
    if np.isnan(bounds).all():
        raise InputError(
            "figure clusters needs a rule with a confidence bound",
            "sweep rule=hegselmann-krause or rule=deffuant",
        )
    runs = runs.assign(epsilon=bounds).dropna(subset="epsilon")
    # add the columns `large`, the number of large clusters, and `theory`, the number that is expected
    runs = with_clusters(runs, parties)

    rule_names = _name_rules(runs)
    for (colour, marker), (name, label) in zip(_LOOKS, level_labels(rule_names).items(), strict=False):
        means = runs[rule_names == name].groupby("epsilon")["large"].mean()
        ax.plot(means.index, means, color=colour, marker=marker, markersize=3.6, linewidth=1.0, label=label)
    expected = runs.dropna(subset="theory").groupby("epsilon")["theory"].mean()
    if len(expected):
        ax.plot(expected.index, expected, "--", color=BLACK, linewidth=0.9, label=_THEORY_LABEL)

    ax.yaxis.set_major_locator(MaxNLocator(integer=True))
    ax.set_ylim(bottom=0)
    ax.set(xlabel="Confidence bound ε", ylabel="Number of large clusters")
