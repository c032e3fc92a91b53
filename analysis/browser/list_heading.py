"""The heading of the list of a cell's runs."""

import solara

__all__ = ["ListHeading"]


@solara.component_vue("list_heading.vue")
def ListHeading(text: str, cell: str) -> None:
    """Show a heading. If the user chooses another `cell` in a chart, scroll until the first runs are visible."""
