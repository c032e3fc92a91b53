"""The figures of a legislature with many quotas."""

import numpy as np
import pytest
from accord import sweep
from accord.analysis.figures.proposer_share import proposer_share
from accord.analysis.figures.voting_power import voting_power
from accord.analysis.measures import measures
from accord.experiments.result import Result


@pytest.fixture(scope="module")
def result() -> Result:
    return sweep("legislature", {"weights": "[50, 20, 20, 10]", "quota": "20..100"}, record=["parties"])


def test_each_group_of_members_has_all_quotas_on_one_axis(result: Result) -> None:
    panels = voting_power.page(result).axes
    titles = ["Member 0 with 50 votes", "Member 1 and 1 more, 20 votes each", "Member 3 with 10 votes"]
    assert [ax.get_title() for ax in panels] == titles
    assert panels[0].lines[0].get_xdata().tolist() == [*range(20, 101)]
    # with the quota 51, member 0 has a veto
    assert [line.get_ydata()[31] for line in panels[0].lines] == pytest.approx([1, 1, 3 / 4, 7 / 10])


def test_the_share_of_the_proposer_has_one_panel(result: Result) -> None:
    page = proposer_share.page(result)
    (ax,) = page.axes
    assert not page.get_suptitle()
    assert ax.lines[0].get_xdata().tolist() == [*range(20, 101)]
    assert np.asarray(ax.lines[1].get_ydata())[[31, 80]] == pytest.approx([1 / 4, 1 / 4])
    table = measures["proposer-share"].of(result)
    assert (table["exact"] == 1).all()
    assert measures["proposer-share"].digest(table)["quota"].tolist() == [*range(20, 101)]
