"""The picture of generals shows two faces, and only real ones."""

from typing import Any

import pytest
from accord.analysis.run_plots.diagrams.told_values import told_values
from accord.analysis.run_plots.picture import picture
from accord.analysis.styles.style import BLUE, ORANGE
from accord.models.catalogue import models

BELOW = {"allow_below_bound": True, "traitors": 1}


def row(sketch: Any, name: str) -> list[str]:
    """Return the texts in the first row with a name."""
    (x, y), *_ = (each.at for each in sketch.texts if each.text == name)
    return [each.text for each in sketch.texts if each.at[1] == y and each.at[0] > x]


def test_two_faces_are_arrows_of_two_colours() -> None:
    settings = {"network": "complete(n=3)", "protocol": "berman-garay-perry", "placement": "last", "f": 1}
    sketch = told_values(models["generals"](**settings, **BELOW, conduct="equivocating", rng=0).run())
    assert sketch.title == [
        "Honest generals decided both 0 and 1.",
        "Step 5: general 2 tells one 0, and another 1.",
    ]
    lies = {(each.end[1], each.colour) for each in sketch.strokes if each.width > 2}
    assert [colour for _, colour in sorted(lies)] == [BLUE, ORANGE]
    assert (row(sketch, "general 0")[-1], row(sketch, "general 1")[-1]) == ("decides 0", "decides 1")


def test_a_traitor_that_only_crashes_has_one_face() -> None:
    model = models["generals"](protocol="flood-set", traitors=1, conduct="crash(at=0.5)", rng=2)
    assert len(told_values(model.run()).title) == 1


def test_omitted_generals_are_counted() -> None:
    (ax,) = picture(models["generals"](network="complete(n=13)", rng=1).run()).axes
    assert "10 of 13" in [each.get_text() for each in ax.texts]


@pytest.mark.parametrize(
    ("protocol", "key"),
    [
        ("phase-king", {"retreat (0)": BLUE, "attack (1)": ORANGE}),
        ("two-phase-commit", {"abort (0)": BLUE, "commit (1)": ORANGE}),
        ("approximate", {"value 0": BLUE, "value 1": ORANGE}),
    ],
)
def test_the_key_names_the_two_orders(protocol: str, key: dict[str, str]) -> None:
    assert (
        told_values(
            models["generals"](protocol=protocol, initial="halves", network="complete(n=6)", rng=1)
        ).key
        == key
    )
