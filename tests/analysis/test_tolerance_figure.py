"""The figure of `tolerance()` has the numbers of the table, and claims no more than it."""

import accord
import pytest
from accord.core.errors import InputError
from matplotlib import pyplot as plt

pytestmark = pytest.mark.usefixtures("few_replicates")


@pytest.fixture(scope="module")
def result():
    """Bracha's broadcast tolerates 2 traitors among 7 parties, and Dolev and Strong's any number."""
    networks = {"small": "complete(n=5)", "large": "complete(n=7)"}
    factors = {"traitors": [0, 1, 3], "protocol": ["bracha", "dolev-strong"], "network": networks}
    return accord.sweep("generals", factors, conduct="byzantine", replicates=2, seed=1)


def list_texts(texts):
    return [text.get_text() for text in texts]


def test_bars_ranges_open_ends_and_proven_bounds(result):
    grid = accord.plot(result.tolerance())
    assert [ax.get_title() for ax in grid.axes.flat] == ["Network: small", "Network: large"]
    ax = grid.axes_dict["large"]
    assert list_texts(grid.axes[0, 0].get_yticklabels()) == ["Bracha", "Dolev-Strong"]
    assert [(bar.get_x(), bar.get_width()) for bar in ax.patches] == [(0, 1), (0, 3), (1, 1)]
    assert list_texts(ax.texts) == ["1 to 2", "≥ 3"]
    arrows, diamonds = (line.get_xydata().tolist() for line in ax.lines)
    assert (arrows, diamonds) == ([[3, 1]], [[1, 0], [3, 1]])
    assert list_texts(grid.legend.get_texts()) == ["At least (no run failed)", "Not tried", "Proven safe"]
    assert "Attacks: Silent = say nothing to any party; Colluding = " in grid.caption
    assert "needs n" not in grid.caption
    assert "this is no proof" in grid.caption


def test_selected_rows_fit_the_users_axes(result):
    table = result.tolerance()
    ax = plt.subplots()[1]
    with pytest.raises(InputError, match="each level of network needs its own"):
        accord.plot(table, ax=ax)
    assert accord.plot(table[table["protocol"] == "bracha"], ax=ax) is ax
    assert list_texts(ax.get_yticklabels()) == ["small", "large"]


@pytest.mark.heavy
def test_a_criterion_has_no_proven_bounds(result):
    grid = accord.plot(result.tolerance("messages >= 0"), width=3.4)
    assert list_texts(grid.legend.get_texts()) == ["At least (no run failed)"]
    assert grid.figure.get_figwidth() == 3.4


def test_a_changed_table_and_other_options_are_refused(result):
    table = result.tolerance()
    with pytest.raises(InputError, match="original values"):
        accord.plot(table.assign(tolerated=5))
    with pytest.raises(InputError, match="only one figure"):
        accord.plot(table, x="network")
