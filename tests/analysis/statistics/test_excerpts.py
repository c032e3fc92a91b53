"""A shortened table keeps every level of each factor, wherever it is printed."""

from itertools import product

import accord
import pandas as pd
import pytest
from accord.analysis.measures import measures
from accord.analysis.reports.first_screen import FirstScreen
from accord.analysis.reports.short_summary import build_short_summary
from accord.analysis.reports.tables import format_markdown_table, typeset_table
from accord.analysis.statistics.cells import format_plain_table
from accord.analysis.statistics.excerpts import describe_excerpt, select_excerpt

pytestmark = pytest.mark.quick

GRID = pd.DataFrame(product(["ring", "grid", "star"], range(5), range(9)), columns=["network", "f", "k"])


@pytest.mark.parametrize("results", [{"runs": 2, "share": 0.5}, {"share": range(135)}])
def test_levels_come_before_the_limit(results: dict) -> None:
    table = GRID.assign(**results)
    assert select_excerpt(table, 12).index.tolist() == [*range(9), 9, 18, 27, 36, 45, 90]
    assert select_excerpt(table, 17).index.tolist() == [*range(12), 18, 27, 36, 45, 90]
    assert describe_excerpt(table) == "These are 40 of 135 rows, with every level of each factor."
    assert describe_excerpt(table, 135) == ""
    first = "\n".join(FirstScreen("", [], table=table).to_markdown())
    for text in (
        format_plain_table(table),
        "".join(format_markdown_table(table)),
        typeset_table(table, "", ""),
        first,
    ):
        assert "star" in text


@pytest.mark.slow
def test_summaries_have_the_last_level_and_those_in_the_middle() -> None:
    factors = {
        "lie": ["balance", "minority", "random"],
        "traitors": range(5),
        "split": [0, 0.1, 0.2, 0.3, 0.4],
    }
    result = accord.sweep("sampling", {**factors, "voters": 40, "max_steps": 1}, record=())
    texts, remarks = build_short_summary(result)
    assert (len(texts), *texts.iloc[:, :3].nunique()) == (40, 3, 5, 5)
    assert "These are 40 of 75 settings, with every level of each factor." in remarks
    table = result.summary()
    with pd.option_context("display.max_rows", 10):
        for shown in (table, table.set_index("lie").round(1), pd.concat([table, table.tail(1)])):
            for text in (str(shown), shown._repr_html_()):
                assert all(level in text.partition("These are")[0] for level in factors["lie"])
                assert " rows, with every level" in text


def test_the_main_table_of_a_measure_has_all_levels() -> None:
    result = accord.sweep("locks", {"lock": ["ticket", "mcs"], "threads": [2, 3, 4], "max_steps": 20})
    measure = measures["locks"]
    assert measure.digest(measure.of(result))["threads"].tolist() == [4, 4, 2, 3]
