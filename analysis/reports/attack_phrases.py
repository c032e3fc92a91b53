"""The words with which an answer limits a claim to the attacks that were run."""

import re

from ...core.assumptions import AssumptionKind
from ..runs.traitor_conducts import list_conducts, strip_parameters
from .main_settings import Chart

__all__ = ["name_attack"]


def name_attack(chart: Chart) -> str:
    """Return an opening such as "under the attack “bluff”, "; empty if the lines name their attacks."""
    if chart.scope:
        return "under all attacks tried, "
    if "conduct" in [factor.partition(".")[0] for factor in chart.factors]:
        return ""
    kinds = [kind for kind in list_conducts(chart.result.runs) if kind.kind is AssumptionKind.CONDUCT]
    names = {strip_parameters(conduct) for kind in kinds for conduct in kind.values}
    if len(names) > 1:
        return "under the attacks tried, "
    name = next(iter(names), "")
    return f"under the attack “{name}”, " if re.fullmatch(r"[\w-]+", name) else "under the attack tried, "
