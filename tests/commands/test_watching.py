"""The command that opens models and results in the browser."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from accord.experiments import read_run

Called = Callable[..., int]


@pytest.fixture
def served(monkeypatch: pytest.MonkeyPatch) -> list[tuple[Any, str, dict[str, Any]]]:
    """Replace the server, and return the list of calls to it."""

    asked: list[tuple[Any, str, dict[str, Any]]] = []
    monkeypatch.setattr(
        "accord.commands.watching.serve", lambda site, page, **where: asked.append((site, page, where))
    )
    return asked


@pytest.mark.parametrize(
    ("arguments", "page"),
    [
        ([], "/"),
        (["price-ledger", "traitors=0"], "/?model=price-ledger&traitors=0"),
        (["price-ledger", "--seed", "0"], "/?model=price-ledger&step=0"),
        (["averaging"], "/?model=averaging"),
        (["averaging", "traitors=2", "rule=w-msr"], "/?model=averaging&rule=w-msr&traitors=2"),
        (
            ["averaging", "--set", "network=ring(n=12)", "--seed", "7"],
            "/?model=averaging&network=ring(n=12)&seed=7",
        ),
        (["averaging", "network=ring", "network.n=12"], "/?model=averaging&network=ring(n=12)"),
    ],
)
def test_watch_opens_the_requested_page(
    called: Called, served: list[tuple[Any, str, dict[str, Any]]], arguments: list[str], page: str
) -> None:
    assert called("watch", *arguments) == 0
    ((_, shown, where),) = served
    assert shown == page
    assert (where["host"], where["port"], where["show"]) == ("localhost", 8765, True)


def test_only_a_language_model_on_the_command_line_is_allowed(
    called: Called, served: list[tuple[Any, str, dict[str, Any]]]
) -> None:
    assert (
        called("watch", "negotiation")
        == called("watch", "negotiation", "rivals=language-model(model=m)")
        == 0
    )
    (plain, _, _), (site, page, _) = served
    assert (plain.allowance.named, str(site.allowance.named)) == (None, page)


def test_watch_shows_results_and_user_models(
    called: Called, served: list[tuple[Any, str, dict[str, Any]]]
) -> None:
    assert called("sweep", "averaging", "traitors=0,1", "--out", "a") == 0
    Path("own.py").write_text("from accord.models import Averaging\nclass MyModel(Averaging):\n    pass\n")
    assert called("watch", "--results", "a", "--no-open", "--port", "0") == 0
    assert called("watch", "own.py:MyModel", "traitors=1", "--name", "a.org", "--name", "b.org") == 0
    (results, page, where), (own, address, there) = served
    assert (where["names"], there["names"]) == ((), ["a.org", "b.org"])
    assert (results.results, page, where["port"], where["show"]) == (Path("a"), "/?results", 0, False)
    assert address == "/?model=my-model&traitors=1"
    assert own.model("my-model").__name__ == "MyModel"


def test_watch_opens_a_folder(called: Called, served: list[tuple[Any, str, dict[str, Any]]]) -> None:
    assert called("sweep", "averaging", "traitors=0,1", "--out", "a") == 0
    Path("market").mkdir()  # the name of a model remains a model
    assert called("watch", "a") == called("watch", "market") == 0
    assert [(site.results, page) for site, page, _ in served] == [
        (Path("a"), "/?results"),
        (None, "/?model=market"),
    ]
    assert called("watch", "a", "--results", "a") == called("watch", "./market") == 2


def test_watch_opens_counterexamples(called: Called, served: list[tuple[Any, str, dict[str, Any]]]) -> None:
    assert called("explore", "minimum", "--crashes", "1", "--property", "termination") == 1
    assert called("watch", "explored/minimum-termination.json") == 0
    ((site, page, _),) = served
    run = read_run("explored/minimum-termination.json")
    assert page.startswith("/?model=generals&")
    assert site.schedules == {page.removesuffix("&step=0"): run.schedule}
    assert site.run_file == "explored/minimum-termination.json"
    assert called("watch", "explored/minimum-termination.json", "traitors=1") == 2


@pytest.mark.parametrize(
    ("arguments", "told"),
    [
        (["averagin"], "did you mean 'averaging'"),
        (["missing.json"], "there is no file missing.json"),
        (["averaging", "traitors=99"], "use traitors <= 32"),
        (
            ["averaging", "traitors=1,2"],
            "traitors has 2 levels, but a single run needs one; give one level, or use accord sweep",
        ),
        (
            ["--set", "traitors=1"],
            "traitors cannot be set without a model; name the model: accord watch MODEL",
        ),
        (["--results", "nowhere"], "nowhere holds no results"),
    ],
)
def test_watch_does_not_start_with_invalid_input(
    called: Called, served: list[Any], arguments: list[str], told: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("watch", *arguments) == 2
    assert told in capsys.readouterr().err
    assert served == []
