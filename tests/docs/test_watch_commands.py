"""Each documented `accord watch` opens what its page promises. The tests replace the server, and need no browser."""

import re
import shlex
import shutil
from pathlib import Path
from unittest.mock import patch

import accord
import networkx as nx
import pytest
from accord.__main__ import main
from accord.analysis.browser.node_colours import get_ledger
from accord.analysis.browser.page import opened
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.selection import Selection
from accord.analysis.browser.site import SITE
from accord.analysis.browser.views import fitting
from accord.experiments import read_run
from accord.models.catalogue import models

from .outputs import EXAMPLE, ROOT
from .test_pasted_commands import find_commands, read_pages

PROMISES = {}


def register_promise(*commands):
    """Make a function the check of some documented commands."""

    def register(check):
        PROMISES.update(dict.fromkeys(commands, check))
        return check

    return register


@pytest.fixture(autouse=True)
def _isolate_folder_and_site(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copytree(ROOT / "docs/examples", "docs/examples")
    with patch.dict(vars(SITE)):
        yield


def run_command(command):
    with pytest.raises(SystemExit) as end:
        main(shlex.split(command)[1:])
    return end.value.code or 0


def open_site(command):
    """Set up the site of a command, and return the address of its first page."""
    with patch("accord.commands.watching.serve") as serve:
        assert run_command(command) == 0
    site, path = serve.call_args.args
    vars(SITE).update(vars(site))
    return path


def play_run(command, steps=1000):
    address, _ = opened(open_site(command))
    playback = Playback(SITE.model(address.model), address)
    playback.go(steps)
    return playback


def read_page(name):
    return (ROOT / "docs" / name).read_text(encoding="utf-8")


def copy_classes(page, file):
    """Write the classes of a page into a file, as a reader would."""
    classes = re.findall(r"^class \w+\(.*\n(?:    .*\n|\n)+", read_page(page), re.MULTILINE)
    Path(file).write_text("\n".join(["import accord, math, mesa", *classes]), encoding="utf-8")


def write_own_model():
    Path("mine.py").write_text("from accord.models import Averaging\nclass MyModel(Averaging):\n    pass\n")


@register_promise("accord watch", "accord watch --host 0.0.0.0")
def check_all_models_are_offered(command):
    assert open_site(command) == "/"
    assert list(SITE.models) == list(models)


@register_promise('accord watch averaging "network=complete(n=10)" traitors=2 conduct=stubborn rule=w-msr')
def check_honest_parties_agree(command):
    verdict = str(play_run(command).model.verdict)
    assert re.search("agreement +held", verdict)
    assert re.search("validity +held", verdict)


@register_promise(
    "accord watch price-ledger network=ring.edgelist mechanism=mine.py:Cautious conduct=mine.py:Discounter "
    "traitors=6 --seed 4"
)
def check_both_prices_spread(command):
    copy_classes("tutorial.md", "mine.py")
    assert "ring = nx.circulant_graph(30, [1, 2, 3, 4])" in read_page("tutorial.md")
    nx.write_edgelist(nx.circulant_graph(30, [1, 2, 3, 4]), "ring.edgelist", data=False)

    outcome = play_run(command).model.outcome()
    assert outcome["true_share"] > 0.2
    assert outcome["false_share"] > 0.2


@register_promise("accord watch docs/examples/stakes.py:Oracle traitors=5 liars=moving")
def check_captured_oracle(command):
    oracle = play_run(command, steps=4).model.mesa_model
    assert oracle.published == pytest.approx(1.2 * oracle.price)


@register_promise('accord watch docs/examples/sybils.py:Poll "network=ring(n=20)" budget=10')
def check_new_identities(command):
    model = play_run(command, steps=1).model
    assert (model.network.n, model.network.m) == (30, 20 + 4 * 10)
    assert model.present_traitors.tolist() == [*range(20, 30)]


@register_promise('accord watch docs/examples/resale.py:Resale traitors=9 "conduct=stubborn(value=100)"')
def check_liars_deceive_buyers(command):
    ledger = get_ledger(play_run(command, steps=1).model)
    honest_entries = {entry for node, entry in enumerate(ledger.entries) if node not in ledger.liars}
    assert len(ledger.liars) == 9
    assert honest_entries >= {ledger.price, 100}


@register_promise('accord watch docs/examples/bazaar.py:Bazaar traitors=4 "placement=among(Notary)"')
def check_lying_servers_raise_opinions(command):
    bazaar = play_run(command, steps=10).model.mesa_model
    assert bazaar.notaries.get("claim") == [80] * 7
    assert min(bazaar.traders.get("opinion")) > 70


@register_promise("accord watch gifts.py:Gifts")
def check_gifts_make_some_people_poor(command):
    copy_classes("mesa.md", "gifts.py")
    assert play_run(command, steps=3).model.outcome()["poor"] > 0


@register_promise("accord watch swarm")
def check_robots_are_shown(command):
    assert "Robots" in [view.title for view in fitting(play_run(command, steps=1).model)]


@register_promise("accord watch negotiation tactic=person domain=flat")
def check_game_waits_for_a_move(command):
    assert play_run(command).turn is not None


@register_promise("accord watch explored/minimum-termination.json", "accord watch FILE.json")
def check_counterexample_is_repeated(command):
    assert run_command(EXAMPLE.search(read_page("exploration.md"))["command"]) == 1
    playback = play_run(command.replace("FILE", "explored/minimum-termination"))
    recorded = read_run("explored/minimum-termination.json")
    assert playback.model.schedule == recorded.schedule
    assert str(playback.model.verdict) == str(recorded.verdict)
    assert "minimum may block" in str(playback.model.verdict)
    assert playback.list_cautions() == []


@register_promise("accord watch mine.py:MyModel")
def check_own_model_runs(command):
    write_own_model()
    playback = play_run(command, steps=2)
    assert (playback.kind.__name__, playback.step) == ("MyModel", 2)


@register_promise("accord watch mine.py:MyModel --results FOLDER")
def check_own_results_are_offered(command):
    write_own_model()
    accord.sweep("mine.py:MyModel", max_steps=2, replicates=1, out="FOLDER")
    open_site(command)
    assert SITE.results == Path("FOLDER")
    assert "my-model" in SITE.models


@register_promise("accord watch results/traitors")
def check_results_open(command):
    accord.sweep("averaging", max_steps=2, replicates=1, out="results/traitors")
    assert Selection.asked(open_site(command))
    assert SITE.results == Path("results/traitors")


def test_each_documented_command_has_a_promise():
    commands = [command for _, page in read_pages() for command, _ in find_commands(page)]
    matches = [re.search(r"\baccord watch\b.*", command) for command in commands]
    assert {match[0] for match in matches if match} == set(PROMISES), "use register_promise in this file"


@pytest.mark.parametrize("command", PROMISES)
def test_a_command_keeps_its_promise(command):
    PROMISES[command](command)


def test_the_classic_failures_have_the_same_verdicts_in_the_browser():
    examples = [example for example in EXAMPLE.finditer(read_page("failures.md")) if example["command"]]
    assert len(examples) == 4
    for example in examples:
        command = re.sub(r" --(from|to) \d+", "", example["command"]).replace("replay", "watch")
        assert str(play_run(command).model.verdict).splitlines()[0] in example["printed"].splitlines()
