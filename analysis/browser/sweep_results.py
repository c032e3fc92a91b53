"""The results that a comparison offers, and the one that it shows first."""

from collections.abc import Collection

import pandas as pd

from ...models.agreement import AgreementModel
from ...models.mesa_model.class_gains import list_class_gains, list_leading_class_gains
from ...models.mesa_model.model import MesaModel
from ..runs.headlines import find_declared_lead, find_varying_reporter
from ..runs.quantities import quantities
from ..runs.traitor_effects import add_honest_means, list_effect_columns, replace_gains_by_changes

__all__ = ["NUMBER_TYPES", "list_final_results", "prefer_traitor_effects", "results_of"]

NUMBER_TYPES = {"bool": "boolean", "int64": "float64", "float64": "float64"}
"""For each type of a column with numbers, a type that allows missing values."""
_GAINS = ("honest_gain", "traitor_gain")  # those of a society
_NO_RESULTS = ("steps", "max_steps")


def results_of(kind: type[AgreementModel], runs: pd.DataFrame | None = None) -> list[str]:
    """Return the results that the map of a model offers: its headlines, or else its numbers; and then its properties.

    The headlines can depend on the finished `runs`. Only these show which reporters a Mesa model has.

    >>> from accord.models import Averaging
    >>> results_of(Averaging)[:3]
    ['tolerated', 'steps', 'final_error']
    """
    runs = pd.DataFrame() if runs is None else runs
    properties = [declared.name for declared in kind.properties]
    numbers = [name for name, column in kind.outcomes.items() if column.dtype in NUMBER_TYPES]
    if issubclass(kind, MesaModel):
        numbers = _order_mesa_results(numbers, runs)

    columns = {"steps", *kind.outcomes, *numbers, *properties, *runs.filter(regex="^issue_").columns}
    headlines = [*kind.headlines_of(runs), *kind.headlines] if len(runs) else [*kind.headlines]
    first = [name for name in headlines if _can_compute(name, columns)]
    return list(dict.fromkeys([*(first or numbers), *properties]))


def list_final_results(kind: type[AgreementModel], runs: pd.DataFrame, factors: Collection[str]) -> list[str]:
    """Return the results of a finished sweep, beginning with the one that `Result.plot` draws."""
    results = results_of(kind, runs)
    empty = runs.columns[runs.isna().all()]
    candidates = [name for name in results if name not in empty]
    if issubclass(kind, MesaModel):
        if "traitor_nodes" in kind.outcomes:  # the size of a society never leads, nor do gains that are all 0
            skipped = ("edges",) if _has_gains(runs) else ("edges", *_GAINS)
            candidates = [name for name in candidates if name not in skipped]
        if list_leading_class_gains(runs):
            candidates = [name for name in candidates if name != "honest_gain"]
        lead = find_varying_reporter(runs, factors, candidates)
    else:
        lead = find_declared_lead(kind, runs)
    return sorted(results, key=lambda name: (name not in candidates, name != lead))


def prefer_traitor_effects(results: list[str], runs: pd.DataFrame, factors: Collection[str]) -> list[str]:
    """Return the results with the changes and honest means of a summary. The replaced gains move to the end."""
    preferred = add_honest_means(replace_gains_by_changes(results, runs, factors), runs)
    return list(dict.fromkeys([*preferred, *results]))


def _order_mesa_results(numbers: list[str], runs: pd.DataFrame) -> list[str]:
    """Return the declared `numbers` of a Mesa model with its reporters. Gains come first unless they are all 0."""
    reported = map(str, runs.select_dtypes(["number", "bool"]) if len(runs) else ())
    excluded = {*numbers, *_NO_RESULTS, *list_class_gains(runs), *list_effect_columns(runs)}
    reporters = [name for name in reported if name not in excluded]
    class_gains = list_leading_class_gains(runs)
    gains = [name for name in numbers if name in _GAINS]
    if class_gains:
        gains = [*class_gains, "traitor_gain"]
    others = [name for name in numbers if name not in ("model_seed", "nodes", *gains)]

    leading = [*gains, *reporters] if class_gains or _has_gains(runs) else [*reporters, *gains]
    return [*leading, *others, "steps"]


def _has_gains(runs: pd.DataFrame) -> bool:
    return bool(runs.filter(_GAINS).fillna(0).to_numpy().any())


def _can_compute(result: str, columns: set[str]) -> bool:
    return result in columns or (result in quantities and columns.issuperset(quantities[result].needs))
