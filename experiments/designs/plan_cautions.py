"""The cautions that are known before the runs of a plan start."""

from ...core.errors import NoEffectWarning, SettingWarning
from ...core.user_line import warn_at_user_line
from .plan import Plan
from .setting_warnings import describe_unmatched_texts

__all__ = ["list_setting_warnings", "warn_of_settings"]


def warn_of_settings(plan: Plan) -> None:
    """Issue a warning for each setting that cannot change the runs, or that decides them unnoticed."""
    for warning in list_setting_warnings(plan):
        warn_at_user_line(warning)


def list_setting_warnings(plan: Plan) -> list[SettingWarning]:
    """Return the warnings of `warn_of_settings`."""
    unmatched = map(NoEffectWarning, describe_unmatched_texts(plan.model.Scenario, plan.design))
    unreached = map(SettingWarning, plan.remarks.reach.warnings)
    # a level that network.n has missed keeps its default size, and already has its warning
    sizes = [] if plan.remarks.reach.warnings else plan.points.warnings.of_default_sizes()
    return [*unreached, *sizes, *plan.points.warnings.of_sweep(plan.design.levels), *unmatched]
