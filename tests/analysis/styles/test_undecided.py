"""Known answers for maps with runs that were cut or tested nothing."""

import pandas as pd
import pytest
from accord.analysis.figures import figures
from accord.analysis.runs.verdicts import JUDGED
from accord.analysis.styles.undecided import UNDECIDED_LABEL
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.patches import Rectangle

RUNS = pd.DataFrame(
    {
        "network": "karate",
        "traitors": [0] * 4 + [1] * 4 + [2] * 4,
        "agreement": ["held"] * 5 + ["inconclusive"] * 7,
        "validity": "held",
    }
)
"""With one traitor, one run agreed and three are undecided. With two traitors, all runs are undecided."""


def covered_parts(ax: Axes) -> list[float]:
    covers = [each for each in ax.patches if each.get_label() == UNDECIDED_LABEL]
    return [each.get_width() for each in covers if isinstance(each, Rectangle)]


def test_a_share_among_few_runs_does_not_look_like_a_full_success() -> None:
    ax = Page().subplots()
    figures["tolerance-map"](RUNS, ax=ax)
    assert [each.get_text() for each in ax.texts] == ["100", "25–\n100", "0–\n100", "7 of 12 runs undecided"]
    assert covered_parts(ax) == [0.75, 1]


@pytest.mark.parametrize(("other", "parts"), [("held", [0.5]), ("violated", [])])
def test_a_cut_run_covers_a_cell_only_if_its_attack_could_be_the_worst(
    other: str, parts: list[float]
) -> None:
    runs = pd.DataFrame({"conduct": ["silent", "silent", "forging"], **dict.fromkeys(JUDGED, "held")}).assign(
        model="generals", protocol="bracha", network="complete(n=4)", nodes=4, traitors=1
    )
    ax = Page().subplots()
    figures["phase-diagram"](runs.assign(termination=["held", "inconclusive", other]), ax=ax)
    assert covered_parts(ax) == parts
    assert ax.texts[0].get_text() == "3 runs: 1 inconclusive"
