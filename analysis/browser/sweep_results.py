"""The results that a comparison offers, and the one that it shows first."""

from collections.abc import Collection

import pandas as pd

from ...models.agreement import AgreementModel
from ...models.mesa_model.model import MesaModel
from ...models.society.class_gains import list_class_gains, list_leading_class_gains
from ..runs.headlines import find_declared_lead, find_varying_reporter
from ..runs.quantities import quantities
from ..runs.traitor_effects import (
    add_honest_means,
    drop_misleading_gains,
    list_effect_columns,
    replace_gains_by_changes,
)

__all__ = ["NUMBER_TYPES", "list_final_results", "prefer_traitor_effects", "results_of"]

NUMBER_TYPES = {"bool": "boolean", "int64": "float64", "float64": "float64"}
"""For each type of a column with numbers, a type that allows missing values."""
# A society is a Mesa model whose agents can be traitors. It records the mean gains of honest agents and of traitors.
_GAINS = ("honest_gain", "traitor_gain")
_STEP_COLUMNS = ("steps", "max_steps")  # they have numbers, but are not reporters of a Mesa model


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
        numbers = _order_mesa_results(numbers, _drop_settings(kind, runs))

    issue_columns = runs.filter(regex="^issue_").columns  # the agreed terms of negotiations
    columns = {"steps", *kind.outcomes, *numbers, *properties, *issue_columns}
    # Headlines are the results that a model declares as its most important ones.
    headlines = [*kind.headlines_of(runs), *kind.headlines] if len(runs) else [*kind.headlines]
    available_headlines = [name for name in headlines if _can_compute(name, columns)]
    main_results = available_headlines or numbers
    return list(dict.fromkeys([*main_results, *properties]))


def list_final_results(kind: type[AgreementModel], runs: pd.DataFrame, factors: Collection[str]) -> list[str]:
    """Return the results of a finished sweep, beginning with the one that `Result.plot` draws."""
    results = results_of(kind, runs)
    # The lead is the result that is shown first. A result without any value is no candidate for it.
    empty_columns = runs.columns[runs.isna().all()]
    candidates = [name for name in results if name not in empty_columns]
    if issubclass(kind, MesaModel):
        unsuitable = _list_unsuitable_leads(kind, runs)
        candidates = [name for name in candidates if name not in unsuitable]
        lead = find_varying_reporter(runs, factors, candidates)
    else:
        lead = find_declared_lead(kind, runs)
    # False sorts before True, so the candidates come before the other results, and the lead is the first of its group.
    return sorted(results, key=lambda name: (name not in candidates, name != lead))


def _list_unsuitable_leads(kind: type[AgreementModel], runs: pd.DataFrame) -> list[str]:
    """Return the results of a Mesa model that are not shown first, even if they have values."""
    unsuitable = []
    is_society = "traitor_nodes" in kind.outcomes
    if is_society:
        unsuitable.append("edges")  # it only gives the size of the network
        if not _has_gains(runs):
            unsuitable.extend(_GAINS)
    if list_leading_class_gains(runs):  # the gains of the single classes of agents replace their common mean
        unsuitable.append("honest_gain")
    return unsuitable


def prefer_traitor_effects(results: list[str], runs: pd.DataFrame) -> list[str]:
    """Return the results with the changes and honest means of a summary. The replaced gains move to the end."""
    # The change of a gain is its difference from the runs without traitors. The honest mean of a reporter of agents
    # is its mean over the honest agents only.
    with_changes = replace_gains_by_changes(results, runs)
    preferred = add_honest_means(drop_misleading_gains(with_changes, runs), runs)
    return list(dict.fromkeys([*preferred, *results]))


def _drop_settings(kind: type[AgreementModel], runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs without their numbers, their settings and the parameters of parts, such as `network.n`."""
    settings = {"run", "replicate", "seed", *kind.Scenario.model_fields}
    return runs.drop(columns=[name for name in runs.columns if name.partition(".")[0] in settings])


def _order_mesa_results(numbers: list[str], runs: pd.DataFrame) -> list[str]:
    """Return the declared `numbers` of a Mesa model with its reporters. Gains come first unless they are all 0."""
    # The reporters are the columns with numbers that accord itself has not added to the runs.
    numeric_columns = map(str, runs.select_dtypes(["number", "bool"]) if len(runs) else ())
    accord_columns = {*numbers, *_STEP_COLUMNS, *list_class_gains(runs), *list_effect_columns(runs)}
    reporters = [name for name in numeric_columns if name not in accord_columns]

    # If there are gains for single classes of agents, they take the place of "honest_gain".
    class_gains = list_leading_class_gains(runs)
    gains = [*class_gains, "traitor_gain"] if class_gains else [name for name in numbers if name in _GAINS]
    others = [name for name in numbers if name not in ("model_seed", "nodes", *gains)]

    leading = [*gains, *reporters] if class_gains or _has_gains(runs) else [*reporters, *gains]
    return [*leading, *others, "steps"]


def _has_gains(runs: pd.DataFrame) -> bool:
    """Return whether any run has a gain that is neither 0 nor missing."""
    gains = runs.filter(_GAINS).fillna(0)
    return bool(gains.to_numpy().any())


def _can_compute(result: str, columns: set[str]) -> bool:
    """Return whether a result is one of the columns, or a quantity that can be derived from them."""
    return result in columns or (result in quantities and columns.issuperset(quantities[result].needs))
