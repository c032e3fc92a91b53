"""The settings of the traitors that follow a change on a page. All controls and comparisons share these rules.

If the network or the number of traitors changes, the default placement replaces the chosen nodes, and the conducts of
single nodes give way to the most common of them. Conducts of roles stay on a new network, but not with a new number.
"""

from collections.abc import Iterable
from contextlib import suppress
from statistics import mode

from ...agents.conducts.named import Named
from ...core.cautions import CautionKind
from ...core.errors import InputError
from ...models.placements.given import Given
from ...models.scenario import Scenario
from ...models.shares import RIVALS

__all__ = ["choose_acting_conduct", "drop_named_nodes", "explain_idle_comparison", "explain_idle_conduct"]

_PLAIN_CONDUCTS = ("breach", "bluff", "silent")


def drop_named_nodes(scenario: Scenario, paths: Iterable[str]) -> dict[str, str]:
    """Return the settings that replace the traitors' names if the network or the number of traitors changes.

    `paths` are the settings that the user changes, which are never replaced.

    >>> from accord.models import Averaging
    >>> drop_named_nodes(Averaging.Scenario(traitors=1, placement="given(nodes=[33])"), ["network"])
    {'placement': 'random'}
    """
    fields = {path.partition(".")[0] for path in paths}
    if fields.isdisjoint({"network", *RIVALS}):
        return {}

    settings = {}
    placement = scenario.collect_given_parameters().get("placement")
    if "placement" not in fields and isinstance(placement, Given):
        # `default_of` would return the nodes that the conduct names
        field = type(scenario).model_fields["placement"]
        settings["placement"] = str(field.get_default(call_default_factory=True))

    conduct = getattr(scenario, "conduct", None)
    if "conduct" in fields or not isinstance(conduct, Named):
        return settings

    conducts = [str(own) for own in conduct.by_node if own]
    if fields.isdisjoint(RIVALS):
        if not conduct.names_nodes:  # roles also exist on the new network
            return settings
        settings["traitors"] = str(len(conducts))
    settings["conduct"] = mode(conducts or [str(scenario.default_of("conduct"))])
    return settings


def explain_idle_conduct(scenario: Scenario) -> str:
    """Return why the conduct of the traitors has no effect. The text is empty if they act, or if there are none."""
    if not getattr(scenario, "traitors", 0):
        return ""
    for caution in scenario.list_all_cautions():
        if caution.kind == CautionKind.IDLE_SETTING and caution.subject == "conduct":
            return str(caution)
    return ""


def explain_idle_comparison(scenario: Scenario, paths: Iterable[str]) -> str:
    """Return why a comparison of these settings needs traitors. The text is empty if it has some or needs none."""
    fields = {path.partition(".")[0] for path in paths}
    lacks_traitors = getattr(scenario, "traitors", None) == 0 and fields.isdisjoint(RIVALS)
    if lacks_traitors and fields & {"conduct", "placement"}:
        return "This comparison needs traitors. Add one to the run, or also vary their number."
    return ""


def choose_acting_conduct(scenario: Scenario) -> dict[str, str]:
    """Return the setting of a conduct that acts, if none was chosen and the default one has no effect."""
    if "conduct" in scenario.model_fields_set or not explain_idle_conduct(scenario):
        return {}
    for conduct in _PLAIN_CONDUCTS:
        with suppress(InputError):
            if not explain_idle_conduct(scenario.but(conduct=conduct)):
                return {"conduct": conduct}
    return {}
