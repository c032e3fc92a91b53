"""The command that fits a model to data."""

from collections.abc import Callable
from pathlib import Path

import accord
import pandas as pd
import pytest

INCOMES = str(Path(accord.__file__).parent / "docs" / "examples" / "germany_incomes.csv")
SAVINGS = [
    *("fit", "exchange", "exchange=savings", "exchange.propensity=0..0.9", "network=complete(n=200)"),
    *("endowment=equal(amount=1)", "max_steps=20", "--data", INCOMES, "--runs", "100"),
]


@pytest.mark.usefixtures("blank_figures")
def test_fit_finds_the_propensity_of_theory(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str]
) -> None:
    assert called(*SAVINGS, "--ignore", "top_share") == 0
    *lines, report, _, replay = capsys.readouterr().out.splitlines()
    folder = Path("results/fit-exchange-germany_incomes")
    assert any(each.startswith("answer   The model reproduces") for each in lines)
    assert report == f"report   {folder / 'report.md'}"
    # the Gamma distribution with the Gini coefficient 0.3145 has the shape 2.96 = 1 + 3 s / (1 - s)
    assert pd.read_csv(folder / "tables" / "parameters.csv")["median"][0] == pytest.approx(0.395, abs=0.04)
    assert called(*replay.split()[2:]) == 0
    for command in ("resume", "plot"):
        assert called(command, str(folder)) == 2
        assert (
            f"repeat that command to continue it and to write its report, or give one sweep, such as {folder}"
            in (capsys.readouterr().err)
        )


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (["--ignore", "gini, top_share"], "no observed values"),
        (["--against", " "], "--against is empty"),
        (["--against", "exchange='coin"], "lacks a quotation mark"),
        (["--against", "exchange=yard-sale stake"], "'stake' is not a setting"),
    ],
)
def test_invalid_options_start_no_run(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str], options: list[str], message: str
) -> None:
    assert called(*SAVINGS, *options) == 2
    assert message in capsys.readouterr().err
    assert not Path("results").exists()
