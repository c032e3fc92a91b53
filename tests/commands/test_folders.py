"""Commands that check folders of results."""

from collections.abc import Callable
from pathlib import Path

import pytest


def test_verify_names_faulty_files_and_what_repairs_them(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str]
) -> None:
    called("sweep", "averaging", "network=petersen", "max_steps=5", "--out", "a")
    capsys.readouterr()
    assert called("verify", "a") == 0
    assert capsys.readouterr().out == "verified    a\n"
    Path("a/steps-00000.parquet").unlink()
    assert called("verify", "a") == 1
    assert capsys.readouterr().out.splitlines()[-1] == "next        accord resume a"
    assert called("resume", "a") == 0
    assert called("verify", "a") == 0


def test_verify_lists_what_is_not_a_result(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str]
) -> None:
    called("sweep", "averaging", "network=petersen", "max_steps=5", "--out", "a")
    for number in range(12):
        Path(f"a/{number:02}.py").touch()
    Path("a/report.md").symlink_to("diary.txt")
    capsys.readouterr()
    assert called("verify", "a") == 0
    code, (*more, link, last) = "code        {:02}.py".format, capsys.readouterr().out.splitlines()
    assert more == [*map(code, range(10)), "code        and 2 more"]
    assert (link, last) == ("link        report.md", "verified    a")


@pytest.mark.heavy
def test_compare_is_like_diff(called: Callable[..., int], capsys: pytest.CaptureFixture[str]) -> None:
    for name, rule in (("a", "linear"), ("b", "w-msr")):
        called("sweep", "averaging", "network=petersen", "max_steps=5", f"rule={rule}", "--out", name)
    capsys.readouterr()
    assert called("compare", "a", "a") == 0
    assert capsys.readouterr().out == "equal                 1 run\n"
    assert called("compare", "a", "b", "--out", "table.csv") == 1
    first, *_, last = capsys.readouterr().out.splitlines()
    assert (
        first
        == "rule                  1 run with other values; for example run 0 | run 0: linear | w-msr(f=None)"
    )
    assert last == "table                 table.csv"
    assert Path("table.csv").read_text().startswith("network,max_steps,column,runs,")
    assert called("compare", "a", "c") == 2
    assert "c holds no results" in capsys.readouterr().err
