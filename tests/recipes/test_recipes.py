"""The recipes of docs/extending.md: each file in these folders is an extension, under its path in the package.

The tests add these folders to the search paths of the catalogues. The extensions need no other registration.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from shutil import copytree, ignore_patterns
from typing import Any

import accord
import networkx as nx
import numpy as np
import pytest
from accord.__main__ import main
from accord.analysis.reports.catalogue_entries import KINDS, load_catalogue
from accord.analysis.run_plots.diagrams import diagrams
from accord.models import Generals, Market, Negotiation, Servers
from accord.models.networks import network

HERE, ROOT = Path(__file__).parent, Path(accord.__file__).resolve().parent
FILES = [file for file in sorted(HERE.rglob("*.py")) if file.parent != HERE]
FOLDERS = sorted({file.parent.relative_to(HERE) for file in FILES})


def package_of(folder: Path) -> str:
    return ".".join(("accord", *folder.parts))


def forget_names() -> None:
    """Make each catalogue read its folders again, and forget the entries that were chosen by their text."""
    vars(diagrams).pop("modules", None)
    for kind in KINDS:
        vars(load_catalogue(kind)).pop("modules", None)
        load_catalogue(kind)._chosen.clear()


@pytest.fixture(autouse=True)
def _added(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    for folder in FOLDERS:
        package = import_module(package_of(folder))
        monkeypatch.setattr(package, "__path__", [*package.__path__, str(HERE / folder)])
    forget_names()
    yield
    monkeypatch.undo()
    forget_names()


def entry(file: Path) -> tuple[str, str]:
    """Return the kind and the name of the catalogue entry in a file."""
    package = package_of(file.relative_to(HERE).parent).replace("run_plots.diagrams", "browser.views")
    kind = next(kind for kind in KINDS if package in load_catalogue(kind)._packages)
    return kind, file.stem.replace("_", "-")


@pytest.mark.parametrize("file", FILES, ids=lambda file: str(file.relative_to(HERE)))
def test_list_and_show_find_it(file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    kind, name = entry(file)
    for command in (["list", kind], ["show", f"{kind}:{name}"]):
        with pytest.raises(SystemExit) as end:
            main(command)
        assert not end.value.code
        assert name in capsys.readouterr().out


@pytest.mark.heavy_except(
    "averaging-conduct-boasting-others4",
    "averaging-rule-imitation-others3",
    "generals-scheduler-latest-others10",
    "negotiation-domain-house-others11",
)
@pytest.mark.parametrize(
    ("model", "factor", "level", "others"),
    [
        ("averaging", "network", "caveman(cliques=3)", {}),
        ("averaging", "weights", "half", {}),
        ("averaging", "initial", "camps", {}),
        ("averaging", "rule", "imitation", {}),
        ("averaging", "conduct", "boasting", {"traitors": 1}),
        ("averaging", "placement", "lowest-degree", {"traitors": 1}),
        ("generals", "protocol", "echo", {}),
        ("servers", "protocol", "sequencer", {"commands": 2}),
        ("generals", "conduct", "stuttering", {"traitors": 1}),
        ("generals", "channel", "constant + jitter", {}),
        ("generals", "scheduler", "latest", {}),
        ("negotiation", "domain", "house", {}),
        ("negotiation", "tactic", "nice", {}),
        ("negotiation", "tactic", "time-dependent(accept=most)", {}),
        ("negotiation", "tactic", "time-dependent(trade_off=0.1, opponent=last-offer)", {}),
        ("negotiation", "procedure", "auction", {}),
        ("market", "institution", "third-price", {"trader": "truthful", "periods": 1}),
        ("market", "trader", "follower", {"periods": 2}),
        ("market", "reputation", "strikes", {"network": "complete(n=22)", "accidents": 0.1, "periods": 2}),
        ("gossip", "confidence", 0.2, {}),
    ],
)
def test_a_sweep_takes_it_as_a_level(model: str, factor: str, level: Any, others: dict[str, Any]) -> None:
    runs = accord.sweep(model, {factor: level, "max_steps": 500, **others}, replicates=2, seed=1).runs
    assert list(runs["status"]) == ["ok", "ok"]
    assert set(runs[factor]) == {level}


@pytest.mark.heavy
def test_a_study_writes_a_report_with_its_measure_and_figure(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    with pytest.raises(SystemExit) as end:
        main(["run", "my-question", "--small", "--out", "out"])
    assert not end.value.code
    assert "steps with 5 parties, and up to" in (tmp_path / "out" / "report.md").read_text()
    assert list(tmp_path.rglob("longest*.pdf"))


@pytest.mark.heavy
def test_contract_tests_cover_it(tmp_path: Path, pytestconfig: pytest.Config) -> None:
    """Copy the package, add the files to its folders, and run the contract tests of the new entries."""
    copy = tmp_path / "accord"
    copytree(ROOT, copy, ignore=ignore_patterns(".*", "results", "build", "docs", "benchmarks"))
    (copy / "docs").mkdir()
    (copy / "docs/columns.md").write_bytes(
        (ROOT / "docs/columns.md").read_bytes()
    )  # a contract test reads it
    for folder in {folder.parts[0] for folder in FOLDERS}:
        copytree(HERE / folder, copy / folder, dirs_exist_ok=True)
    new = {entry(file)[1] for file in FILES}
    # pytest also chooses tests of other entries if their names contain a new one, such as "call-auction"
    longer = {
        each
        for kind in KINDS
        for each in load_catalogue(kind)
        if any(name in each for name in new) and each not in new
    }
    chosen = " and not ".join([f"({' or '.join(sorted(new))})", *sorted(longer)])
    done = subprocess.run(
        [
            *(sys.executable, "-m", "pytest", "-v", "-p", "no:randomly", "-k", chosen, "tests/contracts"),
            f"--assert={pytestconfig.getoption('assertmode')}",  # the details that this run shows, too
        ],
        cwd=copy,
        env={
            **os.environ,
            "PYTHONPATH": str(tmp_path),
            # hypothesis keeps the constants of all modules here, so that it need not read the copied modules
            "HYPOTHESIS_STORAGE_DIRECTORY": str(ROOT / ".hypothesis"),
        },
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stdout
    assert all(
        f"{noun}:{name}]" in done.stdout for noun, name in [("rule", "imitation"), ("protocol", "echo")]
    )


# Known answers, as in the test file of each recipe ----------------------------------------------------


def test_caveman_is_the_graph_of_networkx() -> None:
    built = network("caveman", cliques=4, k=5)
    expected = nx.connected_caveman_graph(4, 5)
    assert set(zip(*(ends.tolist() for ends in built.edge_list[:2]), strict=True)) == {
        (min(edge), max(edge)) for edge in expected.edges
    }


@pytest.mark.parametrize(
    ("heard", "weights", "after"),
    [([0.1, 0.9], [0.4, 0.2], 0.1), ([0.1, 0.9], [0.3, 0.3], 0.9), ([np.nan, 0.9], [0.4, 0.2], 0.9)],
)
def test_imitation(heard: list[float], weights: list[float], after: float) -> None:
    rule = load_catalogue("rule")["imitation"]()
    assert rule(0.5, heard, weights) == after
    assert rule(0.5, [np.nan, np.nan], weights) == 0.5


def test_echo_takes_n_times_n_plus_1_messages() -> None:
    for n in (4, 7, 10):
        model = Generals(protocol="echo", network=f"complete(n={n})", rng=1).run()
        # messages of a party to itself do not count
        assert model.outcome()["messages"] == n * (n + 1) - (1 + n)


def test_echo_needs_its_quorum() -> None:
    def violated(quorum: int) -> int:
        return sum(
            "agreement"
            in Generals(
                protocol=f"echo(quorum={quorum})",
                network="complete(n=4)",
                traitors=1,
                conduct="equivocating",
                placement="first",
                rng=seed,
            )
            .run()
            .verdict.violated
            for seed in range(20)
        )

    assert violated(3) == 0
    assert violated(2) > 0


def test_the_sequencer_takes_n_plus_1_messages_and_2_delays_for_a_command() -> None:
    for n in (2, 3, 5):
        model = Servers(protocol="sequencer", network=f"complete(n={n})", clients=1, commands=4, rng=1).run()
        outcome = model.outcome()
        assert (outcome["covered"], outcome["answered"], outcome["latency"]) == (True, 4, 2)
        assert outcome["messages"] == 4 * (n + 1)


def test_ledgers_stay_equal_if_the_sequencer_crashes() -> None:
    model = Servers(
        protocol="sequencer", traitors=1, conduct="crash(at=9, reach=0.5)", placement="first", rng=1
    )
    assert model.run().verdict.violated == ()
    assert model.outcome()["ended"] != "answered"


def test_stuttering_doubles_the_messages_of_a_traitor() -> None:
    def sent(conduct: str) -> int:
        settings = {"protocol": "bracha", "traitors": 1, "placement": "last", "conduct": conduct, "rng": 1}
        return int(Generals(**settings).run().outcome()["messages"])

    assert sent("stuttering") > sent("selective(share=0)")


def test_nice_accepts_any_offer_above_its_reservation_value() -> None:
    model = Negotiation(domain="pie(steps=4)", tactic="stubborn", rivals="nice", rng=1).run()
    assert [offer.outcome for offer in model.tables[0].offers] == [4]


def test_followers_repeat_the_price_of_the_call_auction() -> None:
    model = Market(institution="call-auction", trader="follower", periods=3, rng=1).run()
    assert [deal.outcome for deal in model.deals] == [2.0] * 18  # the equilibrium of Smith's market
    alone = Market(trader="follower", periods=1, rng=1).run()
    assert alone.verdict.rationality == "held"


@pytest.mark.parametrize("strikes", [1, 2, 3])
def test_a_thief_cheats_each_partner_once_for_each_strike(strikes: int) -> None:
    model = Market(
        network="complete(n=3)",
        valuation="uniform(buyers=1, sellers=2)",
        institution="call-auction(price_rule=pairs)",
        trader="truthful",
        periods=10,
        traitors=1,
        conduct="breach(lure=true)",
        reputation=f"strikes(strikes={strikes})",
        rng=1,
    )
    assert model.run().outcome()["cheated"] == strikes * (2 if model.session.buys[model.traitors[0]] else 1)


def test_gossip_keeps_the_mean_and_may_end_in_clusters() -> None:
    gossip = accord.models.Gossip
    model = gossip(rng=1)
    mean = model.opinions.mean()
    assert model.run().verdict.agreement == "held"
    assert model.opinions.mean() == pytest.approx(mean)
    assert gossip(confidence=0.05, rng=1).run().outcome()["clusters"] > 1
