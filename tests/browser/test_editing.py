"""A user edits a file while its page is open."""

from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from .visitor import STILL, WATCH, Visitor, serving

SERVER = """import accord

class Patient(accord.Server):
    settles = True

    def __init__(self, model):
        super().__init__(model)
        self.votes = accord.Votes()

    def step(self):
        self.votes.count(self.inbox)
        price = self.opinion if self.is_witness else self.votes.plurality({votes})
        if self.decision is None and price is not None:
            self.decide(price)
            self.say(price)
"""
RUN = "/?model=price-ledger&network=ring(n=12)&mechanism=mine.py:Patient&traitors=0&step=99"
ALL_TRUE = "100 % of the prices are true"


@pytest.mark.heavy
def test_reset_and_reload_run_the_edited_file(browser: Any, tmp_path: Path) -> None:
    file = tmp_path / "mine.py"
    file.write_text(SERVER.format(votes=99))
    with (
        serving((*WATCH, "price-ledger", f"mechanism={file}:Patient")) as (address, _),
        closing(Visitor(browser, address)) as visitor,
    ):
        visitor.context.add_init_script(STILL)
        visitor.open(RUN)
        assert not visitor.running
        assert ALL_TRUE not in visitor.text

        file.write_text(SERVER.format(votes=1))
        visitor.button("Reset").click()
        visitor.wait_for_step(0)
        visitor.button("To the end").click()
        visitor.page.get_by_text(ALL_TRUE).wait_for()

        file.write_text(SERVER.format(votes="1 +"))
        visitor.page.reload()
        visitor.page.get_by_text("mine.py, line 12: SyntaxError").wait_for()
        assert not visitor.troubles
