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
    check_head_start(names["lead"])
    check_methods(names["result"], names["check"])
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


def check_head_start(lead):
    assert lead.query("head_start == True").true_share_low.item() > 0
    assert lead.query("head_start == False").true_share.item() < 0


def check_methods(result, check):
    paragraph = " ".join(re.findall("^> (.*)", TEXT, re.MULTILINE))
    run = result.runs.iloc[0]
    plan = result.manifest["plan"]

    for fact in (
        f"accord {accord.__version__} ",
        f"{run['nodes']} servers, each linked to its {2 * run['edges'] // run['nodes']} nearest",
        f"without the head start ({check.manifest['plan']['replicates']} replicates)",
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
    first, *others = [example["code"].strip() for example in EXAMPLE.finditer(TEXT)]
    assert cells == [f"{first}\nfigure", *others]
    assert "```text" not in notebook
    assert "figures/" not in notebook
