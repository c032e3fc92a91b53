"""The released names of the layer `commands`."""

from ..entries import Alias, Entry

NAMES: dict[str, dict[str, Entry]] = {
    "commands.reports": {
        name: Alias(f"commands.outcome_lines:{name}") for name in ("show_result", "study_of")
    },
}
