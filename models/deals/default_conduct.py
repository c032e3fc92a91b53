"""The caution about traitors whose default conduct is too mild to show in the results."""

from typing import TYPE_CHECKING

from ...agents.conducts.misreport import Misreport
from ...core.cautions import Caution, CautionKind
from ..scenario import Scenario

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["HARMED_RESULTS", "list_mild_conduct_cautions"]

HARMED_RESULTS = ("efficiency", "realised_efficiency", "deal_share", "total_gain", "honest_gain")
"""The results in which readers look for the harm that traitors do."""


def list_mild_conduct_cautions(
    runs: "pd.DataFrame", scenario_class: type[Scenario], lie: str
) -> list[Caution]:
    """Return a caution if there are traitors, but the user chose no conduct. `lie` has the settings of a larger lie."""
    default = scenario_class.model_fields["conduct"].get_default(call_default_factory=True)
    is_chosen = any(name.partition(".")[0] == "conduct" for name in runs.columns)
    has_traitors = "traitor_nodes" in runs.columns and runs["traitor_nodes"].dropna().ne("").any()
    if is_chosen or not has_traitors or str(default) != str(Misreport()):
        return []

    caution = Caution(
        "by default, traitors misreport by only 10 %, so their effect can be small; for broken deals, use "
        f'conduct="breach", and for larger lies, {lie}',
        CautionKind.MILD_CONDUCT,
        subject="conduct",
        results=HARMED_RESULTS,
        caption="the default traitors misreport by only 10 %",
        plain="the traitors misreport by only 10 %, so stronger attacks could do more harm",
    )
    return [caution]
