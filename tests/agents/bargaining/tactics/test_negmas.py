"""The name of a guest is code, and the rules of the league of 2024."""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord import Result, sweep
from accord.__main__ import main
from accord.agents import InputError, Tactic
from accord.agents.bargaining.question import Question
from accord.analysis.browser.address import Address
from accord.core.user_classes import GUESTS, OWN
from accord.experiments.replays.run_file import read_run
from accord.experiments.sweeps import resume
from accord.experiments.user_code import own_parts
from accord.models import Negotiation

BRIEF = {"domain": "random(issues=2, levels=4, reservation=0.2)", "deadline": 9}
CODE = """
from pathlib import Path
from negmas.sao import LinearTBNegotiator
Path({mark!r}).touch()
class Guest(LinearTBNegotiator):
    pass
"""


def forget() -> None:
    """Make this process like a new one."""
    for known in (GUESTS, OWN, own_parts._guests, sys.modules):
        for name in [each for each in known if "marking" in each]:
            del known[name]


@pytest.fixture
def mark(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """The file that the module `marking` creates when it is imported."""
    pytest.importorskip("negmas")
    (tmp_path / "marking.py").write_text(CODE.format(mark=str(tmp_path / "mark")))
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path / "sender"))
    yield tmp_path / "mark"
    forget()


NAMES = pytest.mark.parametrize("name", ["marking:Guest", "marking.py:Guest"])


@NAMES
def test_a_received_folder_imports_nothing_until_the_user_allows_it(
    name: str, mark: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent = sweep(
        "negotiation", {**BRIEF, "tactic": f"negmas(agent={name})"}, out="sent", workers=1, progress=False
    )
    assert sent.runs["status"].tolist() == ["ok"]
    mark.unlink()
    forget()
    monkeypatch.setenv("XDG_CONFIG_HOME", str(mark.with_name("receiver")))
    received = Result.open("sent")
    received.summary(), received.plot()
    for door in (lambda: received.replay(0), lambda: resume("sent")):
        with pytest.raises(InputError, match=f"if you trust this code, import it with: accord show {name}"):
            door()
    assert not mark.exists()

    with pytest.raises(SystemExit) as end:
        main(["show", name])
    assert not end.value.code
    forget()
    assert received.replay(0).outcome()["advantage"] == sent.runs["advantage"][0]

    forget()
    mark.unlink()
    with Path("marking.py").open("a") as code:
        code.write("changed = True\n")
    with pytest.raises(InputError, match="has changed"):
        received.replay(0)
    assert not mark.exists()


@NAMES
def test_tables_addresses_and_run_files_import_nothing(name: str, mark: Path) -> None:
    tactic = f"negmas(agent={name})"
    pd.DataFrame({"name": ["ann", "bob"], "tactic": [tactic, "micro"]}).to_csv("people.csv", index=False)
    people = {"parties": "people.csv", "tactic": "attribute(name=tactic)"}
    scenario = Address.read(f"/?model=negotiation&tactic={tactic}").scenario(Negotiation)
    for door in (lambda: Negotiation(scenario), lambda: Negotiation(**people)):
        with pytest.raises(InputError, match=f"{name} is code that accord has not imported"):
            door()
    assert "has not imported" in sweep("negotiation", people, workers=1, progress=False).runs["error"][0]
    run = {
        "format": 1,
        "model": "negotiation",
        "scenario": {"tactic": tactic},
        "seed": 0,
        "replicate": 0,
        "choices": [],
        "verdict": {},
        "made_by": {"versions": {}, "code": {}, "factors": {}},
        **{"until": None, "prompt": False, "cut": False},
    }
    Path("run.json").write_text(json.dumps(run))
    with pytest.raises(InputError, match="has no schedule"):
        read_run(Path("run.json"))
    assert not mark.exists()


@pytest.mark.heavy
def test_two_workers_give_the_runs_of_one(mark: Path) -> None:
    factors = {
        **BRIEF,
        "tactic": "negmas",
        "tactic.agent": ["RandomNegotiator", "marking:Guest", "marking.py:Guest"],
    }
    one, two = (
        sweep("negotiation", factors, replicates=2, seed=1, workers=n, progress=False).runs for n in (1, 2)
    )
    assert set(two["status"]) == {"ok"}
    pd.testing.assert_frame_equal(one.drop(columns="seconds"), two.drop(columns="seconds"))


def test_validation_does_not_need_negmas_but_a_run_says_how_to_install_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    for name in [each for each in sys.modules if each.startswith("negmas.")]:
        monkeypatch.delitem(sys.modules, name)
    monkeypatch.setitem(sys.modules, "negmas", None)
    scenario = Negotiation.Scenario(tactic="negmas(agent=GAgentK)")
    for use in (lambda: Negotiation(scenario), lambda: sweep("negotiation", {"rivals": "negmas"})):
        with pytest.raises(
            InputError,
            match=r"needs NegMAS; install accord's extra `league` with: .* -m pip install 'negmas>=",
        ):
            use()


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"deadline": None}, "needs a deadline"),
        ({"procedure": "monotonic-concession"}, "needs alternating offers"),
        ({"domain": "random(parties=3)", "network": "complete(n=3)"}, "needs sessions of two parties"),
        ({"tactic": "negmas(accept=time)"}, "omit accept"),
        ({"tactic": "negmas(agent='a b')"}, "names no class"),
        ({"tactic": "zeuthen", "information": "utilities"}, "use information='complete'"),
    ],
)
def test_what_cannot_work_is_refused(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Negotiation.Scenario(**{"tactic": "negmas", **settings})


def test_unknown_and_unfit_guests_are_refused_before_a_sweep() -> None:
    pytest.importorskip("negmas")
    with pytest.raises(InputError, match="did you mean 'MiCRONegotiator'"):
        sweep("negotiation", {"tactic": "negmas(agent=MiCRONegotiater)"})
    with pytest.raises(InputError, match="derive it from"):
        sweep("negotiation", {"tactic": "negmas(agent=pathlib:Path)"})


def test_known_utilities_come_without_a_reservation_value() -> None:
    views = []

    class Spy(Tactic):
        def bid(self, view: Any) -> int:
            views.append(view)
            return int(view.profile.order[0])

    (table,) = Negotiation(**BRIEF, rivals=Spy(), information="utilities", rng=1).run().tables
    assert views[0].rivals == ()
    rules = Question(views[0], None).rules  # for language models and persons
    assert (rules.count("points for a deal are"), rules.count("Without a deal")) == (2, 1)
    assert [each.tolist() for each in views[0].rival_utilities] == [table.profiles[0].utilities.tolist()]


def test_advantage_is_the_share_of_the_greatest_gain() -> None:
    model = Negotiation(**{**BRIEF, "deadline": 50}, rng=1).run()
    row, (first, second) = model.outcome(), model.tables[0].profiles
    assert row["deals"] == 1
    assert row["advantage"] == pytest.approx((row["utility"] - 0.2) / (first.best - 0.2))
    assert row["rival_advantage"] == pytest.approx((row["rival_utility"] - 0.2) / (second.best - 0.2))
    row = (
        Negotiation(
            domain="pie(steps=10)",
            tactic="stubborn",
            rivals="stubborn",
            deadline=4,
            traitors=1,
            conduct="silent",
        )
        .run()
        .outcome()
    )
    assert row["advantage"] == row["rival_advantage"] == 0
