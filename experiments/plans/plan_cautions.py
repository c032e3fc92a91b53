"""The cautions that are known before the runs of a plan start."""

from ...core.cautions import Caution
from ...core.user_line import warn_at_user_line
from ..designs.lost_levels import describe_lost_levels
from ..designs.setting_cautions import is_about_network_sizes
from ..designs.shadowed_parameters import describe_shadowed_parameters
from ..designs.shared_seeds import list_sample_cautions
from ..designs.typed_levels import describe_shared_labels
from .plan import Plan

__all__ = ["list_plan_cautions", "warn_of_settings"]


def warn_of_settings(plan: Plan) -> None:
    """Issue a warning for each setting that cannot change the runs, or that decides them unnoticed."""
    for caution in list_plan_cautions(plan):
        warn_at_user_line(caution.to_warning())


def list_plan_cautions(plan: Plan) -> list[Caution]:
    """Return the cautions that `warn_of_settings` issues."""
    unreached = plan.origin.reach.warnings
    cautions = list(unreached)
    # a level that network.n has missed keeps its default size, and already has its caution
    if not any(map(is_about_network_sizes, cautions)):
        cautions += plan.points.cautions.of_default_sizes()

    collected = plan.points.cautions
    of_points = collected.of_sweep(plan.design.levels)
    cautions += [collected.name_levels(caution, plan.design) for caution in of_points]

    lost = describe_lost_levels(plan.model.Scenario, plan.design)
    cautions += [caution for caution in lost if caution not in unreached]
    cautions += describe_shadowed_parameters(plan.design.levels)
    cautions += list_sample_cautions(plan.design)
    cautions += describe_shared_labels(plan.model, plan.design.levels)
    return cautions
