"""Pages: which rows of a frame each panel gets, and where it stands."""

import pandas as pd
from accord.analysis.styles.pages import panels_of

FRAME = pd.DataFrame({"rule": [*"aaabbb"], "traitors": [0, 1, 2] * 2})


def test_two_factors_form_a_grid() -> None:
    places = [panel[0] for panel in panels_of(FRAME, "rule", "traitors")]
    assert places == [(row, column) for row in range(2) for column in range(3)]


def test_the_panels_of_one_factor_fill_the_page_row_by_row() -> None:
    panels = panels_of(FRAME, "rule", None)
    assert [(panel[0], panel[1].index.tolist()) for panel in panels] == [
        ((0, 0), [0, 1, 2]),
        ((0, 1), [3, 4, 5]),
    ]
