"""What the user's names of levels mean, as in "“Short” means that the deadline is 3 rounds."."""

from collections.abc import Collection

import pandas as pd

from ...experiments.result import Result
from ..labels import join_names
from .factors import find_built_in_fields, name_factor
from .fixed_values import FixedSetting, read_level_setting
from .setting_clauses import find_parts, join_deeds, write_clauses
from .size_sentence import name_network
from .traitor_sentences import FIELDS_OF_TRAITORS

__all__ = ["define_levels"]


def define_levels(result: Result, runs: pd.DataFrame, shown: Collection[str]) -> str:
    """Return a sentence for each factor whose levels have names, if it is `shown` or varies in these runs."""
    sentences = []
    for factor in result.factors:
        if factor not in shown and runs[factor].nunique(dropna=False) == 1:
            continue  # it has a clause of its own
        cells = runs[factor].map(lambda cell: "None" if pd.isna(cell) else _write_cell(cell))
        clauses = []
        for level, name in result._levels.get_names(factor).items():
            own_runs = runs[(cells == _write_cell(level)).to_numpy()]
            if not own_runs.empty:
                clauses.append(
                    f"“{name}” {_define_level(own_runs, read_level_setting(result, own_runs, factor))}"
                )
        if clauses:
            sentences.append(f"{'; '.join(clauses)}.")
    return " ".join(sentences)


def _write_cell(cell: object) -> str:
    """Return the text of a level. In a column with decimal numbers or gaps, the level 3 is 3.0."""
    return str(cell).removesuffix(".0")


def _define_level(runs: pd.DataFrame, setting: FixedSetting) -> str:
    is_built_in = bool(find_built_in_fields(runs, setting.name))
    if setting.name == "network" and is_built_in and setting.values[0] is not None:
        return f"is {name_network(runs, setting)}"

    clauses = write_clauses(runs, setting)
    texts = [clause.text for clause in clauses]
    if not clauses:  # an empty mapping of parts
        return f"means no {name_factor(runs, setting.name).phrase}"
    if any(clause.is_equation for clause in clauses):
        return f"means {join_names(texts)}"
    parts = find_parts(runs, setting)
    if setting.name in FIELDS_OF_TRAITORS and parts and not parts[0].party:
        return f"means that traitors {join_deeds(texts)}"
    return f"means that {join_deeds(texts)}"
