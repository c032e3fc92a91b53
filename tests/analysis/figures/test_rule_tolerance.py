"""The figure of opinion rules: a ranking by the most harmful conduct."""

import pandas as pd
from accord.analysis.figures.rule_tolerance import rule_tolerance
from matplotlib.figure import Figure


def test_the_ends_of_a_range_can_come_from_different_conducts() -> None:
    runs = pd.DataFrame(
        [
            ("median", "stubborn", "held"),
            ("median", "stubborn", "violated"),
            ("median", "random", "inconclusive"),
            ("w-msr", "stubborn", "held"),
            ("w-msr", "random", "held"),
        ],
        columns=["rule", "conduct", "agreement"],
    ).assign(model="averaging", traitors=1, validity="held")
    ax = rule_tolerance(runs, ax=Figure().add_subplot())
    assert [text.get_text() for text in ax.get_yticklabels()] == ["W-MSR", "Median"]
    assert [text.get_text() for text in ax.texts] == ["100", "0–50", "1 of 5 runs undecided"]
