"""Repairs for Mesa's page SolaraViz. With ipyvuetify 3, Solara 1.58.2 shows neither its pictures nor its errors."""

from pathlib import Path
from typing import Any

import solara

from .markup import Alert, Markup

__all__ = ["repair_solara_viz"]

_BROKEN_SCRIPT = "@widgetti/vue-grid-layout@2."
# Such a Solara also puts the settings over the pictures, shows the label of a checkbox twice, and is purple.
_STYLE = """
@media (min-width: 1280px) {
  .v-application:has(.v-navigation-drawer--active) .v-main { padding-left: 400px; }
  .v-application:has(.v-navigation-drawer--active) .v-app-bar { padding-left: 400px; }
}
.v-checkbox .v-selection-control { font-size: 0; }
.v-checkbox .v-selection-control .v-icon { font-size: 24px; }
.v-application, .v-application .v-theme--light { --v-theme-primary: 25, 118, 210 !important; }
"""


def repair_solara_viz() -> None:
    """Replace Solara's grid and its box for errors, if the installed Solara has the broken ones."""
    if _BROKEN_SCRIPT in Path(solara.widgets.GridLayout.template_file).read_text(encoding="utf-8"):
        solara.GridDraggable = _PlainGrid
        solara.Error = _ErrorBox


@solara.component
def _ErrorBox(label: str, dense: bool = False, **_: Any) -> None:
    Alert("error", label, dense)


@solara.component
def _PlainGrid(items: list[solara.Element], grid_layout: list[dict[str, Any]], **_: Any) -> None:
    """Show items in the columns that a layout gives them. The user cannot move or resize them."""
    with solara.Div(style="display: grid; grid-template-columns: repeat(12, minmax(0, 1fr)); gap: 10px"):
        Markup("style", _STYLE)
        for item, place in zip(items, grid_layout, strict=False):
            solara.Div(children=[item], style=f"grid-column: {place['x'] + 1} / span {place['w']}")
