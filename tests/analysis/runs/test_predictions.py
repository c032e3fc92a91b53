"""A prediction is computed once for each setting, and only for the models that declare its theory."""

import pytest
from accord.analysis.runs.predictions import prediction
from accord.core.errors import InputError
from accord.models.declarations import Theory
from pandas import DataFrame


def test_equal_settings_share_one_computation() -> None:
    asked: list[int] = []

    @prediction(Theory.MARKET, otherwise=None)
    def doubled(periods: int) -> int:
        asked.append(periods)
        return 2 * periods

    assert doubled.of(DataFrame({"model": "market", "periods": [3, 7, 3]})).tolist() == [6, 14, 6]
    assert doubled.of(DataFrame({"model": ["averaging"]})).tolist() == [None]
    assert sorted(asked) == [3, 7]


def test_a_missing_column_is_named() -> None:
    with pytest.raises(InputError, match="stolen"):
        prediction(Theory.MARKET, otherwise=0)(lambda stolen: stolen).of(DataFrame({"model": ["market"]}))
