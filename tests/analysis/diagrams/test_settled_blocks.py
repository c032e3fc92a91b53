"""The picture of a settlement shows bids, servers and a proof."""

from typing import Any

from accord.analysis.diagrams.settled_blocks import settled_blocks
from accord.models.catalogue import models


def row(sketch: Any, name: str) -> list[str]:
    """Return the texts in the first row with a name."""
    (x, y), *_ = (each.at for each in sketch.texts if each.text == name)
    return [each.text for each in sketch.texts if each.at[1] == y and each.at[0] > x]


def test_a_settlement_shows_its_liars_and_a_checked_proof() -> None:
    model = models["settlement"](traitors=2, conduct="equivocating", faulty_servers=1, periods=2, rng=1).run()
    sketch = settled_blocks(model)
    assert sum(dot.is_traitor for dot in sketch.dots) == 2 * 2 + 1  # two bids of each trader, and a server
    assert sorted(row(sketch, f"server {each}")[0] for each in range(4)) == ["lies", "yes", "yes", "yes"]
    assert row(sketch, "transfer")[1:] == [
        f"root {model.book.blocks[-1].header.root.hex()[:6]}",
        "✓ accepted",
    ]
