"""The figure of incentives marks the equilibria of the measure."""

from accord.analysis.figures.incentives import incentives
from accord.analysis.measures import measures


def test_each_setting_has_a_panel_with_its_stable_share(bluffers):
    shares = measures["incentives"].of(bluffers).query("kind == 'stable'")["share"]
    lines = [line for ax in incentives.page(bluffers).axes for line in ax.lines]
    assert [line.get_xdata()[0] for line in lines if line.get_label() == "Stable share"] == shares.tolist()
