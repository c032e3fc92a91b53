"""A grid for the pictures of Mesa's page SolaraViz, on versions of Solara whose own grid stays empty with Vue 3."""

from pathlib import Path
from typing import Any

import solara

from .markup import Markup

__all__ = ["replace_broken_grid"]

_BROKEN_SCRIPT = "@widgetti/vue-grid-layout@2."
# These versions also put the settings over the pictures, and show the label of a checkbox twice.
_STYLE = """
@media (min-width: 1280px) {
  .v-application:has(.v-navigation-drawer--active) .v-main { padding-left: 400px; }
  .v-application:has(.v-navigation-drawer--active) .v-app-bar { padding-left: 400px; }
}
.v-checkbox .v-selection-control__input { font-size: 0; }
.v-checkbox .v-selection-control__input .v-icon { font-size: 24px; }
"""


def replace_broken_grid() -> None:
    """Let SolaraViz use a plain grid, if that of the installed Solara does not work."""
    if _BROKEN_SCRIPT in Path(solara.widgets.GridLayout.template_file).read_text(encoding="utf-8"):
        solara.GridDraggable = _PlainGrid


@solara.component
def _PlainGrid(items: list[solara.Element], grid_layout: list[dict[str, Any]], **_: Any) -> None:
    """Show items in the columns that a layout gives them. The user cannot move or resize them."""
    with solara.Div(style="display: grid; grid-template-columns: repeat(12, minmax(0, 1fr)); gap: 10px"):
        Markup("style", _STYLE)
        for item, place in zip(items, grid_layout, strict=False):
            solara.Div(children=[item], style=f"grid-column: {place['x'] + 1} / span {place['w']}")
