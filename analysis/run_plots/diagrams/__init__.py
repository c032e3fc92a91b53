"""Diagrams: each picture of one run, described once as plain data. Matplotlib and the browser draw them.

A file has one function that takes a model and returns plots or a sketch. Its decorator declares the models::

    @diagram("Majority", model="sampling", place=0, main=True)
    def majority(model):
        return Plot("Step 3: half have decided", Axis("Step"), Axis("Share"), [Mark("line", ...)])

The browser shows each diagram that fits as a view, and `model.plot()` draws the main ones.
"""

from ....core.catalogue import Catalogue
from ._base import HEIGHT, Declaration, Diagram, Options, diagram, is_model
lazy from ....models.agreement import AgreementModel

__all__ = ["HEIGHT", "Declaration", "Diagram", "Options", "diagram", "diagrams", "is_model", "main_diagrams"]


# the files without a diagram
_SHARED = (
    "concession_bars",
    "dealings",
    "incidents",
    "plots",
    "session_labels",
    "shares",
    "sketch",
    "traced_run",
)
diagrams: Catalogue[Diagram] = Catalogue(__name__, "diagram", unlisted=_SHARED)


def main_diagrams(model: AgreementModel) -> list[Diagram]:
    """Return the diagrams that `model.plot()` draws, in the order of their places."""
    chosen = [found for found in diagrams.values() if found.is_main(model)]
    return sorted(chosen, key=lambda found: found.place)
