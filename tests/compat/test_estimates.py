"""The released field `bounds` still limits the intervals of a picture."""

import pandas as pd


def test_intervals_end_at_the_bounds(old):
    kind = old("analysis.sweep_plots.estimates").Estimates
    numbers = pd.DataFrame({"mean": [1.0], "low": [-2.0], "high": [4.0]})
    fields = (pd.DataFrame(), numbers, pd.DataFrame(), "Price", "", False, ())

    assert kind(*fields, bounds=(0, None)).numbers.iloc[0].tolist() == [1, 0, 4]
    assert kind(*fields, (-1, 3)).numbers.iloc[0].tolist() == [1, -1, 3]
    assert kind(*fields, bounds=(None, None)).numbers.iloc[0].tolist() == [1, -2, 4]
    assert kind(*fields, bounds=(0, 3)).bounds == (0, 3)
