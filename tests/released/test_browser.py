import pytest
from accord.analysis.browser.cells import Cell

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_a_cell_counts_its_telling_runs() -> None:
    cell = Cell(0, 1, 0.5, 0.1, 0.9, telling=4, successes=2, runs=6, unfinished=1)
    assert cell.telling == cell.valued == 4
