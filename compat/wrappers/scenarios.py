"""The released methods of scenarios."""

from ...core.errors import SettingWarning
from ...models.scenario import Scenario


def setting_warnings(scenario: Scenario) -> list[SettingWarning]:
    """Return the cautions of a scenario as Python warnings."""
    return [caution.to_warning() for caution in scenario.list_all_cautions()]
