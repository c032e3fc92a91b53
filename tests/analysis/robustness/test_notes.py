"""The exact texts of the robustness table, for findings and cautions that are given by hand."""

from types import SimpleNamespace

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.robustness.changes import Variant, format_value
from accord.analysis.robustness.original import Original
from accord.analysis.robustness.remarks import list_new_cautions
from accord.analysis.robustness.table import Trial, build_table
from accord.analysis.robustness.verdicts import Finding, Verdict
from accord.core.cautions import Caution

from .test_trials import Line, read_text

pytestmark = pytest.mark.quick


@pytest.fixture(scope="module")
def original():
    return Original(sweep(Line, x=[0.123456789, 4], slope=[2, 3], seed=1))


def tabulate(original, verdict="holds", label="divisor=2", refusals=(), replicates=(5,), **changes):
    finding = Finding(Verdict(verdict), 3, None, 1, 3, 2, 5)._replace(**changes)
    variant = Variant(label, "divisor", {}, dict(refusals))
    return build_table(original, "y", replicates, [Trial(variant, finding, [])])


def test_a_table_explains_the_verdict_holds(original):
    assert str(tabulate(original, replicates=[7, 5, 9, 6])).splitlines() == [
        "alternative  verdict  finding               before  after",
        "divisor=2    holds    mean at x=4, slope=3  1       3 (2 to 5)",
        "",
        "holds: no mean moves by 5 % of the largest mean, or by 0.05 for a share.",
        "Values of y from 5 to 9 replicates, with 95 % intervals.",
        "Not varied: all other settings.",
    ]
    assert "3 (2 to 10)" in str(tabulate(original, after_high=10))


def test_a_difference_names_each_factor_that_differs(original):
    (forward,) = tabulate(original, baseline=0)["finding"]
    (backward,) = tabulate(original, setting=2, baseline=3)["finding"]
    assert forward == "difference: x=4 minus 0.123456789 and slope=3 minus 2"
    assert backward == "difference: slope=2 minus 3, at x=4"


def test_settings_are_compared_if_they_differ_in_one_factor(original):
    assert original.list_comparisons() == [(0, 1), (0, 2), (1, 3), (2, 3)]


def test_a_finding_moves_below_a_row_of_more_than_100_characters(original):
    assert len(str(tabulate(original, label="a" * 49)).splitlines()[1]) == 100
    assert str(tabulate(original, label="a" * 50)).splitlines()[1:3] == [
        "a" * 50 + "  holds    1       3 (2 to 5)",
        "  mean at x=4, slope=3",
    ]


def test_a_name_with_a_hyphen_stays_in_one_line(original):
    table = tabulate(original)
    table.attrs["notes"] = ["a" * 90 + " small-world"]
    assert str(table).endswith("\n  small-world")


def test_pandas_prints_other_columns(original):
    table = tabulate(original)
    for changed in (table[["verdict"]], table[["after"]]):
        assert str(changed) == str(pd.DataFrame(changed))
        assert changed._repr_html_() == pd.DataFrame(changed)._repr_html_()
    with pd.option_context("display.notebook_repr_html", False):
        assert table._repr_html_() is None


@pytest.mark.parametrize("verdict", Verdict)
def test_only_an_unclear_row_asks_for_more_replicates(original, verdict):
    text = read_text(tabulate(original, verdict, replicates=[5, 7]))
    assert text.endswith("try replicates=28.") == (verdict == "unclear")


def test_missing_values_and_refused_settings_are_explained(original):
    text = read_text(tabulate(original, "unclear", refusals={1: "too low", 2: "too high"}, lacks_values=True))
    assert "so more replicates will not help; 2 of 4 settings cannot run (too low)." in text
    assert "To decide" not in text


def test_a_caution_is_new_unless_only_its_numbers_or_runs_differ(original):
    idle = [Caution(f"{name} is idle", "idle-setting", subject=name) for name in ("cap", "fee", "tax")]
    known = [*idle, Caution("3 banks closed", "run", occurrence="seen in run 1")]
    cautions = [
        *idle,
        Caution("tax is unused", "idle-setting", subject="tax"),
        Caution("1,200 banks closed", "run", occurrence="seen in all runs"),
        Caution("3 banks opened", "run", occurrence="seen in run 1"),
        Caution.idle("slope", "slope=3 is idle", value=3),
        Caution("2 runs failed", "failed-runs"),
        Caution("2 runs were cut", "cut-runs"),
    ]
    original = SimpleNamespace(model=original.model, result=SimpleNamespace(cautions=known))
    new = list_new_cautions(original, Variant("fee=2", "fee", {}), SimpleNamespace(cautions=cautions))
    assert new == ["fee is idle", "3 banks opened (seen in run 1)"]

    result = SimpleNamespace(cautions=cautions)
    assert "slope=3 is idle" in list_new_cautions(original, Variant("slope=3", "slope", {}), result)


def test_values_are_written_as_in_python():
    assert list(map(format_value, [Line, 0.1 + 0.2, "ring", None])) == ["Line", "0.3", '"ring"', "None"]
