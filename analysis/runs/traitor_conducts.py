"""How the traitors (the faulty parties) of a sweep misbehave.

Readers need to know this because the default conduct is a lie in some models and silence in others. A model can have
several kinds of traitors, such as lying traders and faulty servers, and each kind has an assumption of its own.

The frame of runs omits defaults, so the conducts come from *scenarios*: objects with all parameters of a run, which are
built again from the frame. A scenario has one `Traitors` record for each kind. The record has the `noun` for this kind,
its `conduct`, and the `parameter` that chooses the conduct, if there is one.
"""

import re
from collections.abc import Sequence
from itertools import chain

import pandas as pd

from ...core.assumptions import Assumption, AssumptionKind, Explanation
from ...experiments.user_code.file_paths import without_folders
from ...models.agreement import AgreementModel
from ...models.scenario import Traitors
from ...models.shares import SHARE as TRAITOR_SHARE
from ...models.society.moves import mark_runs_with_moves
from ..labels import plural
from .frames import number_groups, select_finished_runs
from .moves import are_all_conducts_changed
from .setting_columns import find_model_class, get_field_name, list_settings
from .spelling import spell_out_defaults
from .stored_fields import UNKNOWN, read_field_values
from .stored_scenarios import sample_scenarios

__all__ = ["list_conducts", "strip_parameters"]

_NAME_WITH_PARAMETERS = re.compile(r"[\w-]+(?:\(.*?\))?")  # each part of "crash(at=2) + forging"


def list_conducts(runs: pd.DataFrame) -> list[Assumption]:
    """Return the conducts of each kind of traitors, and the model's notes on them; empty if no run has traitors.

    The runs in which a society has changed conducts do not count.
    """
    if are_all_conducts_changed(runs):
        return []
    runs = runs[~mark_runs_with_moves(runs)]
    model = find_model_class(runs)
    if model is None:
        return []

    factors = list_settings(model, runs.columns)
    distinct_runs = _drop_runs_with_same_traitors(model, runs, factors)

    traitors_by_scenario = []
    resolved = {}  # each conduct with its defaults, by its text
    for scenario in sample_scenarios(model, distinct_runs):
        kinds = scenario.traitors_by_kind()
        if kinds:  # empty if all parties are honest
            traitors_by_scenario.append(kinds)
        for traitors in kinds:
            resolved[traitors.conduct] = spell_out_defaults(vars(scenario).get(traitors.parameter, ""))

    # a scenario that needs a user's class cannot be built again, so its conduct comes from the frame
    traitors_by_scenario += [
        [Traitors(noun="traitor", conduct=conduct, parameter="conduct")]
        for conduct in _list_conducts_without_scenario(distinct_runs)
    ]

    by_noun: dict[str, list[Traitors]] = {}
    for traitors in chain.from_iterable(traitors_by_scenario):
        by_noun.setdefault(traitors.noun, []).append(traitors)

    given_parameters = {get_field_name(factor) for factor in factors}
    assumptions = []
    for noun in sorted(by_noun, key=lambda noun: noun != "traitor"):  # plain traitors come first
        occurrences = by_noun[noun]
        first = occurrences[0]
        conducts = tuple(dict.fromkeys(without_folders(traitors.conduct) for traitors in occurrences))
        full_conduct = resolved.get(first.conduct, "") if len(conducts) == 1 else ""
        subject = f"faulty {noun}s" if first.implied else f"{noun}s"
        is_default = bool(first.parameter) and first.parameter not in given_parameters
        assumptions.append(
            Assumption(
                AssumptionKind.CONDUCT,
                first.parameter,
                conducts,
                _name_traitors(occurrences, scenario_count=len(traitors_by_scenario)),
                resolved=without_folders(full_conduct),
                subject=subject,
                is_default=is_default,
            )
        )
    return assumptions + _list_conduct_notes(model, [*chain.from_iterable(traitors_by_scenario)])


def _list_conduct_notes(model: type[AgreementModel], kinds: Sequence[Traitors]) -> list[Assumption]:
    conducts = [conduct for traitors in kinds for conduct in _NAME_WITH_PARAMETERS.findall(traitors.conduct)]
    explanations = dict.fromkeys(map(model.reported_assumptions.explain_conduct, conducts))
    return [Assumption(AssumptionKind.CONDUCT_NOTE, explanation=words) for words in explanations if words]


def _drop_runs_with_same_traitors(
    model: type[AgreementModel], runs: pd.DataFrame, factors: Sequence[str]
) -> pd.DataFrame:
    """Keep one run for each combination of the factors that affect the traitors."""
    if TRAITOR_SHARE in factors:  # other factors, such as "network.n", then change the number of traitors too
        relevant_factors = factors
    else:
        traitor_parameters = (*model.Scenario.of_traitors, TRAITOR_SHARE)
        relevant_factors = [factor for factor in factors if get_field_name(factor) in traitor_parameters]
    is_repeat = number_groups(runs, relevant_factors).duplicated().to_numpy()
    return runs[~is_repeat]


def _list_conducts_without_scenario(runs: pd.DataFrame) -> list[str]:
    """Return the conducts of the runs whose scenarios cannot be built again, because they need a user's class."""
    if "traitors" not in runs.columns:
        return []
    runs = select_finished_runs(runs[pd.to_numeric(runs["traitors"], errors="coerce").fillna(0) > 0])
    factors = list_settings(find_model_class(runs), runs.columns)
    parameters = [factor for factor in factors if "." not in factor]  # "network", but not "network.n"
    # the cells become objects again, or UNKNOWN if accord does not know their class
    parameter_columns = [read_field_values(runs, parameter) for parameter in parameters]

    cells = runs["conduct"].tolist() if "conduct" in runs.columns else read_field_values(runs, "conduct")
    has_varied_parameters = any(factor.startswith("conduct.") for factor in factors)

    conducts = []
    for conduct, *values_of_run in zip(cells, *parameter_columns, strict=True):
        needs_user_class = any(value is UNKNOWN for value in values_of_run)
        if needs_user_class and conduct is not UNKNOWN:
            conducts.append(strip_parameters(str(conduct)) if has_varied_parameters else str(conduct))
    return conducts


def _name_traitors(occurrences: Sequence[Traitors], scenario_count: int) -> Explanation:
    """Return the words for one kind of traitors, such as "liars".

    `occurrences` has one item for each scenario that has this kind, out of `scenario_count` scenarios.

    A model can add faulty parties by itself: if the user sets `traitors` but not `faulty_servers`, some servers become
    faulty too. The user has never seen their number, so the words include it: "2 servers that became faulty with
    them", where "them" means the traitors of the previous clause.
    """
    noun = occurrences[0].noun
    added_counts = [traitors.implied for traitors in occurrences]  # 0 if the user chose the number
    if not any(added_counts):
        return Explanation(f"{noun}s")

    is_same_everywhere = len(occurrences) == scenario_count and len(set(added_counts)) == 1
    prefix = "" if is_same_everywhere else "up to "
    count = max(added_counts)
    added = f"{prefix}{plural(count, noun)}"
    verb = "becomes" if count == 1 else "become"
    return Explanation(
        f"{added} that became faulty with them", remark=f"{added} {verb} faulty with the traitors"
    )


def strip_parameters(conduct: str) -> str:
    """Return "name" for "name(x=1)". A combination of conducts, such as "first(x=1) + second", stays whole."""
    return conduct if " + " in conduct else conduct.partition("(")[0]
