"""Classes of agents as levels: in Python, in the shell, in studies, on pages and in folders."""

import os
import pickle
import subprocess
import sys

import accord
import mesa
import pytest
import solara
from accord.__main__ import main
from accord.agents import InputError
from accord.analysis.browser.address import Address
from accord.analysis.browser.model_page import ModelPage
from accord.core.user_classes import OWN
from accord.models import Averaging, Generals, Market, Servers, Treaty, Vectors
from accord.models.catalogue import models

CODE = '''
import accord

class Haggler(accord.Negotiator):
    """Move towards the neighbours."""
    settles = True
    reporters = ["speed"]

    def __init__(self, model, speed=0.5):
        super().__init__(model)
        self.speed = speed

    def step(self):
        self.opinion += self.speed * (sum(self.heard.values()) / len(self.heard) - self.opinion)

class Hard(Haggler):
    def step(self):
        pass

class Voter(accord.Server):
    def step(self):
        self.say(self.opinion)
        if self.inbox:
            self.decide(min(mail.value for mail in self.inbox))

class Liar(accord.Traitor):
    settles = True

    def quote(self, listener):
        return listener.node % 2
'''


class Haggler(accord.Negotiator):
    settles = True

    def __init__(self, model, speed=0.5):
        super().__init__(model)
        self.speed = speed

    def step(self):
        self.opinion += self.speed * (sum(self.heard.values()) / len(self.heard) - self.opinion)


class Hard(accord.Negotiator):
    settles = True

    def step(self):
        pass


class Voter(accord.Server):
    def step(self):
        self.decide(0)


class Liar(accord.Traitor):
    settles = True

    def quote(self, listener):
        return 1


@pytest.fixture
def mine(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "mine.py").write_text(CODE)
    yield tmp_path / "mine.py"
    for name in [each for each in OWN if each.startswith("mine.py:")]:
        del OWN[name]


def called(*words):
    with pytest.raises(SystemExit) as end:
        main(list(words))
    assert not end.value.code


def test_a_class_is_a_level_with_its_name_and_its_parameters():
    result = accord.sweep("averaging", {"rule": Haggler, "rule.speed": [0.25, 0.5], "network": "petersen"})
    assert result.runs["rule"].tolist() == ["haggler"] * 2
    assert result.runs["steps"].is_monotonic_decreasing
    assert result.replay(0).party(0).speed == 0.25


def test_parties_can_have_different_classes():
    given = {"network": "florentine-families", "rule": {"Medici": Hard, "*": Haggler}, "rule.speed": 0.9}
    model = Averaging(**given, rng=1)
    (medici,) = model.agents.select(agent_type=Hard)
    price = medici.opinion
    assert (medici.label, str(model.scenario.rule)) == ("Medici", "haggler(speed=0.9) + hard(only=[Medici])")
    assert model.run().opinions == pytest.approx([price] * 15, abs=1e-5)
    assert pickle.loads(pickle.dumps(model.scenario)) == model.scenario
    assert accord.sweep("averaging", {**given, "rule.speed": [0.5, 0.9]}).counts == {"ok": 2}


class Lazy(accord.Negotiator):
    pass


class Double(Hard):
    def advance(self):
        pass


class Needy(Hard):
    def __init__(self, model, wealth):
        super().__init__(model)


@pytest.mark.parametrize(
    ("kind", "given", "message"),
    [
        (Averaging, {"rule": Lazy}, "Lazy does nothing; give it a method step"),
        (Averaging, {"rule": Double}, "Double.advance would not be called"),
        (Averaging, {"rule": Needy}, "wealth has no default"),
        (
            Averaging,
            {"rule": mesa.Agent},
            "plain agent of Mesa; derive a class .*accord.agents.Negotiator",
        ),
        (Averaging, {"rule": Voter}, "cannot be the rule.*accord.agents.Negotiator"),
        (Averaging, {"rule": {0: Hard}}, "exactly one class must be for all other parties"),
        (Averaging, {"rule": {"Ann": Hard, "*": Haggler}}, "unknown party.*'Ann'"),
        (Averaging, {"rule": Haggler, "rule.sped": 1}, "did you mean 'speed'"),
        (Generals, {"protocol": Haggler}, "cannot be the protocol"),
        (Market, {"trader": Haggler}, "accord.agents.Trader"),
        (Market, {"conduct": Liar, "traitors": 1}, "would not call the step"),
        (Servers, {"protocol": Voter}, "would not call the step"),
        (Treaty, {"protocol": Voter}, "would not call the step"),
        (Vectors, {"rule": Haggler}, "would not call the step"),
    ],
)
def test_what_would_not_act_is_refused(kind, given, message):
    with pytest.raises(InputError, match=message):
        kind(**given)


@pytest.mark.heavy_except("biased-averaging", "exchange", "negotiation", "settlement")
@pytest.mark.parametrize("name", sorted({*models} - {"averaging", "generals"}))
def test_no_other_model_ignores_a_class(name):
    refused = {"rule": Haggler, "protocol": Voter}
    if name != "price-ledger":  # this model calls a traitor's quote
        refused["conduct"] = Liar
    for field, kind in refused.items():
        with pytest.raises(InputError):
            models[name](**{field: kind})


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_a_class_in_a_file_works_in_the_shell_and_in_a_reopened_folder(mine, capsys):
    rules = "rule=linear,mine.py:Haggler(speed=0.3),mine.py:Haggler + mine.py:Hard(only=[0])"
    settings = [
        "network=petersen",
        "traitors=0,1",
        "conduct=mine.py:Liar",
        "max_steps=20",
        "--replicates",
        "1",
    ]
    called("sweep", "averaging", rules, *settings, "--workers", "1", "--out", "r")
    for name in [each for each in OWN if each.startswith("mine.py:")]:
        del OWN[name]  # as in a new process
    called("plot", "r")
    called("replay", "r", "5")
    called("resume", "r")
    called("show", "mine.py:Haggler")
    assert "speed" in capsys.readouterr().out
    assert type(accord.Result.open("r").replay(4).party(0)).__name__ == "Hard"
    mine.write_text(CODE.replace("0.5", "0.6"))
    with pytest.raises(SystemExit) as end:
        main(["sweep", "averaging", rules, *settings, "--workers", "1", "--out", "r"])
    assert end.value.code == 2
    assert "has changed" in capsys.readouterr().err


def test_a_class_in_a_file_works_in_a_study(mine):
    study = 'name = "a"\nquestion = "?"\nmodel = "generals"\nreplicates = 1\n[factors]\nprotocol = "mine.py:Voter"\n'
    (mine.parent / "a.toml").write_text(study)
    assert accord.read_study("a.toml").run(progress=False).runs["agreement"].tolist() == ["held"]


@pytest.mark.heavy_except("generals-protocol-Voter")
@pytest.mark.parametrize(
    ("model", "field", "name"), [("averaging", "rule", "Haggler"), ("generals", "protocol", "Voter")]
)
def test_a_class_in_a_file_has_a_page_and_a_picture(mine, model, field, name):
    from accord.experiments.designs.own_levels import import_classes_and_rename_levels

    settings = import_classes_and_rename_levels(
        {field: f"mine.py:{name}", "conduct": "mine.py:Liar", "traitors": "1"}
    )
    box, page = solara.render(ModelPage(models[model], Address(model, settings, step=2)), handle_error=False)
    waiting, kinds = [box], []
    while waiting:
        kinds.append(type(widget := waiting.pop()).__name__ + "Chart" * hasattr(widget, "option"))
        waiting += [each for each in getattr(widget, "children", ()) if not isinstance(each, str)]
    page.close()
    assert "Alert" not in kinds
    assert any(kind.endswith("Chart") for kind in kinds)
    assert models[model](**settings).run().plot().axes


@pytest.mark.heavy
def test_classes_of_a_notebook_run_in_two_workers_and_an_edit_is_noticed(tmp_path):
    script = f"""
def sweep(code, **options):
    exec(code, globals())
    factors = {{"rule": [Haggler, {{0: Hard, "*": Haggler}}], "traitors": [0, 1], "conduct": Liar, "max_steps": 9}}
    return accord.sweep("averaging", factors, replicates=2, progress=False, **options).runs.drop(columns="seconds")

code = {CODE!r}
runs = sweep(code, workers=2, out="r")
assert runs.equals(sweep(code, workers=1)) and set(runs["status"]) == {{"ok"}}
assert runs.equals(sweep(code, out="r"))
try:
    sweep(code.replace("self.speed * (", "self.speed / 2 * ("), out="r")
except accord.agents.InputError as error:
    print(error)
"""
    done = subprocess.run(
        [sys.executable, "-c", script], cwd=tmp_path, env=os.environ, capture_output=True, text=True
    )
    assert "code" in done.stdout, done.stderr
