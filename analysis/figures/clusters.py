"""Number of clusters of final opinions, by the confidence bound."""

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame

from ...core.errors import InputError
from ..labels import level_labels
from ..runs.stored_fields import read_field_values
from ..styles.style import BLACK, BLUE, GREEN, ORANGE, VERMILION
from ..subjects.opinions import with_clusters
from . import Overview, figure

__all__ = ["clusters"]

_LOOKS = ((BLUE, "o"), (VERMILION, "s"), (GREEN, "D"), (ORANGE, "^"))
_THEORY_LABEL = "Hegselmann-Krause,\nexpected for many parties"


@figure(
    features=("opinions",),
    theory=("spectrum",),
    needs=("run", "step", "role", "opinion", "rule"),
    columns="network",
    separates=("rule",),
    overview=Overview("final_disagreement", columns="rule.epsilon", rows="rule"),
)
def clusters(parties: DataFrame, *, ax: Axes) -> None:
    """Mean number of large clusters at the end, by the confidence bound epsilon.

    A large cluster has at least 5 % of the honest parties. If there is a dashed line, it is the approximate number of
    clusters in the Hegselmann-Krause model with many parties. For uniform initial opinions in [0, 1], this is
    1 / (2.6 epsilon) up to an epsilon of about 0.2, and 1 above it.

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
            "figure clusters needs a rule with a confidence bound; sweep rule=hegselmann-krause or rule=deffuant"
        )
    runs = runs.assign(epsilon=bounds).dropna(subset="epsilon")
    # add the columns `large`, the number of large clusters, and `theory`, the number that is expected
    runs = with_clusters(runs, parties)

    rule_names = runs["rule"].str.partition("(")[0]  # "deffuant(epsilon=0.2)" becomes "deffuant"
    for (colour, marker), (name, label) in zip(_LOOKS, level_labels(rule_names).items(), strict=False):
        means = runs[rule_names == name].groupby("epsilon")["large"].mean()
        ax.plot(means.index, means, color=colour, marker=marker, markersize=3.6, linewidth=1.0, label=label)
    expected = runs.dropna(subset="theory").groupby("epsilon")["theory"].mean()
    if len(expected):
        ax.plot(expected.index, expected, "--", color=BLACK, linewidth=0.9, label=_THEORY_LABEL)

    ax.yaxis.set_major_locator(MaxNLocator(integer=True))
    ax.set_ylim(bottom=0)
    ax.set_xlabel("Confidence bound ε")
    ax.set_ylabel("Large clusters")
