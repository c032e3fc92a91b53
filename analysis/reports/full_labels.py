"""Labels of levels that show every parameter that varies in a sweep.

The runs record a network or a rule without its default parameters. A table would thus compare "harary(k=2, n=12)" with
"harary(n=12)". The full label of the latter is "harary(k=3, n=12)".
"""

from typing import Any, NamedTuple

import pandas as pd

from ...experiments.result import Result
from ..runs.scenarios import described
from ..runs.setting_columns import find_model_class, list_settings
from ..runs.spelling import spell_out_texts

__all__ = ["FullLabels", "find_full_labels"]


class FullLabels(NamedTuple):
    """For each parameter of the model, a mapping from short labels to full ones."""

    by_parameter: dict[str, dict[Any, Any]]

    def apply_to(self, table: pd.DataFrame) -> pd.DataFrame:
        """Return a table with the full labels. A column that is not a parameter can have the labels of any of them.

        >>> labels = FullLabels({"network": {"harary(n=12)": "harary(k=3, n=12)"}})
        >>> labels.apply_to(pd.DataFrame({"best": ["harary(n=12)", "karate"]}))["best"].tolist()
        ['harary(k=3, n=12)', 'karate']
        """
        all_labels = {short: full for labels in self.by_parameter.values() for short, full in labels.items()}
        table = table.copy()
        for column in table.columns:
            if not pd.api.types.is_numeric_dtype(table[column]):
                labels = self.by_parameter.get(column, all_labels)
                table[column] = [labels.get(value, value) for value in table[column]]
        return table


def find_full_labels(result: Result) -> FullLabels | None:
    """Return the full labels of a sweep's levels, or None if the recorded labels lack nothing."""
    runs = described(result.runs)  # with a column for every parameter
    model_class = find_model_class(runs)
    by_parameter = {}
    for parameter in list_settings(model_class, runs.columns):
        labels = spell_out_texts(model_class, parameter, runs[parameter].unique())
        by_parameter[parameter] = {short: full for short, full in labels.items() if full != short}
    return FullLabels(by_parameter) if any(by_parameter.values()) else None
