"""The picture of a settlement shows bids, servers and a proof."""

from typing import Any

from accord.analysis.browser.scenes import named
from accord.analysis.run_plots.diagrams.settled_blocks import settled_blocks
from accord.analysis.run_plots.picture import picture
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
    assert sketch.texts[-1].text == "4. Proof of a transfer in block 1: ✓ accepted"


def scene(name: str) -> Any:
    run, kind = named(name).side.run, models["settlement"]
    return settled_blocks(kind(run.scenario(kind), rng=run.seed).run())


def test_the_false_price_is_below_the_true_one() -> None:
    sketch = scene("three-liars-price")
    assert sketch.title[1] == "The price is 1.00, but the true price is 2.00."
    depths = {text.text: text.at[1] for text in sketch.texts}
    assert depths["price 1.00"] > depths["true price 2.00"] + 0.1


def test_the_missing_votes_are_counted() -> None:
    sketch = scene("no-quorum")
    assert sketch.title[1] == "15 blocks failed with 4 votes; 5 would be enough."
    assert sorted(row(sketch, f"server {node}")[0] for node in range(7)) == ["no vote"] * 3 + ["waits"] * 4


def test_earlier_thefts_stay_in_the_picture() -> None:
    sketch = scene("thieves")
    assert sketch.title[1] == "Traitors have stolen 8 units."
    assert [text.text for text in sketch.texts if "stolen" in text.text] == [
        "1 stolen",
        "2 stolen",
        "3 stolen",
    ]


def test_no_proof_is_shown_if_nobody_checks_one() -> None:
    (ax,) = picture(models["settlement"](proofs=False, periods=1, rng=1).run()).axes
    assert "4. Traders check no proofs." in [each.get_text() for each in ax.texts]
