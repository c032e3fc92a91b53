"""Shorter forms of a summary keep its settings."""

import pandas as pd
import pytest
from accord.analysis.statistics.summary_tables import drop_intervals

pytestmark = pytest.mark.quick


def test_a_setting_is_not_mistaken_for_the_end_of_an_interval() -> None:
    table = pd.DataFrame(columns=["cost_low", "cost_high", "runs", "gain", "gain_low", "gain_high"])
    assert list(drop_intervals(table)) == ["cost_low", "cost_high", "runs", "gain"]
