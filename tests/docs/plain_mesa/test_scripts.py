"""The plain Mesa models are short, independent of accord, and print the expected tables."""

import re
from runpy import run_path

import pytest

from .comparison import PLAIN_MODELS

pytestmark = pytest.mark.quick

LAST_ROWS = {
    "averaging": "2 1.0 0.0 0.0 0.8",
    "market": "8 0.57 0.20",
    "negotiation": "20 0.50 0.55",
    "price_ledger": "4 0.0 0.26",
}


@pytest.mark.parametrize("name", LAST_ROWS)
def test_a_model_is_short_and_imports_nothing_from_accord(name):
    source = (PLAIN_MODELS / f"{name}.py").read_text(encoding="utf-8")
    assert len(source.splitlines()) <= 220
    assert not re.search(r"^\s*(from|import) (accord|\.)", source, re.MULTILINE)


@pytest.mark.slow
@pytest.mark.parametrize("name", LAST_ROWS)
def test_a_script_prints_the_table_of_its_sweep(name, capsys, monkeypatch):
    # mesa.batch_run would change how all later tests start their processes
    monkeypatch.setattr("multiprocessing.set_start_method", lambda method, force: None)
    run_path(str(PLAIN_MODELS / f"{name}.py"), run_name="__main__")
    last_row = capsys.readouterr().out.splitlines()[-1]
    assert last_row.split() == LAST_ROWS[name].split()
