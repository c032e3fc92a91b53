"""A number on the screen is that of the data and the address, or the screen says how it differs."""

from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pandas as pd
import pytest

from .visitor import Visitor

pytestmark = pytest.mark.heavy


def test_the_offers_say_how_they_count_rounds(visitor: Visitor) -> None:
    visitor.switch_to("/?model=negotiation&step=2")
    with visitor.page.expect_download() as saved:
        visitor.button("Data").click()
    with ZipFile(BytesIO(Path(saved.value.path()).read_bytes())) as archive:
        assert pd.read_csv(archive.open("offers.csv"))["round"].min() == 0
    assert visitor.page.locator(".accord-offers li").first.inner_text().startswith("Round 1:")
    assert "Rounds and sessions count from 1 here, but from 0 in the data." in visitor.text


def test_a_game_says_how_it_counts_parties(visitor: Visitor) -> None:
    visitor.switch_to("/?model=negotiation&tactic=person")
    assert "The game’s party 2 is party 1 in the charts and the data." in visitor.text
