"""The default output of a Mesa model shows a result that varies, and names a seed that replicates share."""

import mesa
import pytest
from accord import sweep
from accord.agents import SettingWarning


class Outbreak(mesa.Model):
    def __init__(self, contact=1, fixed=None):
        super().__init__(rng=fixed)
        self.infected = 0
        self.size = contact * (1 + self.random.random() / 10)
        self.datacollector = mesa.DataCollector({"infected": "infected", "size": "size"})

    def step(self):
        self.datacollector.collect(self)


def test_the_default_plot_skips_a_reporter_that_always_ends_at_the_same_value():
    result = sweep(Outbreak, contact=[1, 3], max_steps=1, replicates=3, seed=1)
    assert result.plot().figure.axes[0].get_ylabel() == "Size"
    assert "note" not in result.summary().attrs


@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_replicates_with_one_seed_make_no_change_significant(tmp_path):
    with pytest.warns(SettingWarning, match="share the seed 42"):
        result = sweep(Outbreak, contact=[1, 3], fixed=42, max_steps=1, replicates=3, seed=1, out=tmp_path)
    result.report()
    report = (tmp_path / "report.md").read_text(encoding="utf-8")

    assert "higher (+2.13)" in report
    assert "A star marks" not in report
    for text in (report, str(result.summary()), result._repr_html_()):
        assert "share the seed 42" in text
        assert "one replicate is enough" not in text
