"""The notebook for a class: it runs without warnings, and its texts are true and need only what it has introduced."""

import ast
import json
import re
import warnings
from pathlib import Path
from typing import Any

import accord
from accord.models.catalogue import models

NOTEBOOK = Path(accord.__file__).with_name("docs") / "class.ipynb"
CELLS = json.loads(NOTEBOOK.read_text())["cells"]
TEXT = "\n".join("".join(each["source"]) for each in CELLS)


def last_value(source: str, names: dict[str, Any]) -> Any:
    """Run a cell, and return the value of its last line, if this is an expression."""
    code = ast.parse(source)
    last = code.body.pop() if isinstance(code.body[-1], ast.Expr) else None
    exec(compile(code, "cell", "exec"), names)
    return None if last is None else eval(compile(ast.Expression(last.value), "cell", "eval"), names)


def test_every_cell_runs_and_shows_what_the_text_says() -> None:
    cells = [each for each in CELLS if each["cell_type"] == "code"]
    names: dict[str, Any] = {}
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        shown = [last_value("".join(each["source"]), names) for each in cells]
    assert len(shown) > 15
    for value in shown[1:]:  # the first cell has the imports
        assert hasattr(value, "_repr_html_") or hasattr(value, "savefig")
    assert not any(each["outputs"] for each in cells)  # readers compute them
    check_solutions(names)


def check_solutions(names: dict[str, Any]) -> None:
    def means(sweep: str, result: str, factor: str) -> dict[Any, float]:
        return names[sweep].summary(result).set_index(factor)[result].to_dict()

    efficiency = names["check"].runs.pivot_table("efficiency", index="shouts", columns="traitors")
    loss = efficiency[0] - efficiency[8]
    assert 0 < loss[1100] < loss[200] / 2

    gains = names["bluffs"].runs.pivot(index="domain.cost", columns="conduct.share", values="traitor_gain")
    assert gains.idxmax(axis=1).to_dict() == {10: 0.6, 30: 0.3, 50: 0.3, 70: 0}
    assert (gains.loc[30:, 0.6] == 0).all()
    assert 0.2 < means("breaches", "efficiency", "traitors")[11] < 0.3
    none, own, accusers = means("thefts", "stolen", "reputation").values()
    assert 0.4 < own / none < 0.5 < accusers / own < 0.6
    four, five, six = means("neighbours", "tolerated", "network.d").values()
    assert 0 == four <= five < six == 1
    assert [n for n, share in means("generals", "agreement", "network.n").items() if share < 1] == [5]


def test_the_exercises_use_only_models_that_the_lesson_has_run() -> None:
    lesson, exercises, solutions = re.split("^## (?:Exercises|Solutions)", TEXT, flags=re.MULTILINE)
    introduced = {name for name, model in models.items() if f"{model.__name__}(" in lesson}
    for text in (exercises, solutions):
        used = {
            name for name, model in models.items() if re.search(rf"[`\"]{name}[`\"]|{model.__name__}\(", text)
        }
        assert {"negotiation", "market"} <= used <= introduced


def test_the_parts_take_90_minutes() -> None:
    assert sum(map(int, re.findall(r"^## .*\((\d+) minutes\)", TEXT, re.MULTILINE))) == 90
