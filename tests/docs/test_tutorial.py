"""The tutorial: its outputs, conclusions and methods are those of its code, and its notebook is up to date."""

import json
import re

import accord
from accord.docs.generate.notebook import build_notebook

from .outputs import EXAMPLE, ROOT

PAGE = ROOT / "docs/tutorial.md"
TEXT = PAGE.read_text(encoding="utf-8")


def test_the_tutorial_reports_what_its_examples_compute(check_outputs):
    names = check_outputs("docs/tutorial.md").names
    check_conclusions(names["result"])
    check_head_start(names["checks"])
    check_methods(names["result"], names["checks"])
    check_first_mechanisms(names["frame"])


def check_conclusions(result):
    settings = result.to_pandas().groupby(["mechanism", "conduct", "traitors"], observed=True)
    true = settings.true_share.mean()
    false = settings.false_share.mean()

    assert (true["Cautious", "Crash"] < true["Quorum of two", "Crash"]).drop(0).all()
    assert (true["Cautious", "Lie"] > true["Quorum of two", "Lie"]).drop(0).all()
    assert (false["Cautious", "Lie"] < false["Quorum of two", "Lie"]).drop(0).all()
    assert (false.xs("Crash", level="conduct") == 0).all()


def check_first_mechanisms(frame):
    true = frame.query("traitors == 6").groupby(["conduct", "mechanism"], observed=True).true_share.mean()

    assert (true["Crash"] > 0.99).all()
    assert true["Lie", "merkle"] == 1
    assert (true["Lie"].drop("merkle") < 0.5).all()


def check_head_start(checks):
    row = checks.set_index("alternative").loc["head_start=False"]
    assert row.verdict == "reverses"
    assert f"trails `Cautious` by {-row.before:.2f}, but leads by {row.after:.2f}" in TEXT


def check_methods(result, checks):
    paragraph = " ".join(re.findall("^> (.*)", TEXT, re.MULTILINE))
    run = result.runs.iloc[0]
    plan = result.manifest["plan"]
    replicates = re.search(r"\d+ replicates", str(checks))[0]

    for fact in (
        f"accord {accord.__version__} ",
        f"{run['nodes']} servers, each linked to its {2 * run['edges'] // run['nodes']} nearest",
        f"and the placement ({replicates})",
        f"{run['witnesses']} random servers witnessed",
        f"Between 0 and {result.runs.traitors.max()} random servers",
        f"{len(result.design)} settings had {plan['replicates']} replicates",
        f"({result.counts['ok']} runs, seed {plan['seed']})",
    ):
        assert fact in paragraph


def test_the_notebook_has_the_code_of_the_page_without_its_outputs():
    notebook = PAGE.with_suffix(".ipynb").read_text(encoding="utf-8")
    assert notebook == build_notebook(PAGE), "run make generate"

    cells = ["".join(cell["source"]) for cell in json.loads(notebook)["cells"] if cell["cell_type"] == "code"]
    assert cells == [example["code"].strip() for example in EXAMPLE.finditer(TEXT)]
    assert "```text" not in notebook
    assert "figures/" not in notebook
