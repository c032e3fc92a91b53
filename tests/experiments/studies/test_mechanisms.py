"""The study of mechanisms: its design, its guarantees, and what `make run` does with it."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import accord
import pytest
from accord.analysis.measures import measures
from accord.analysis.reports.report import write_report
from accord.analysis.reports.study_answer import fill_in_answer
from accord.commands.outcome_lines import show_report
from accord.docs.examples import rankings
from accord.experiments.plans.planning import build_plan
from accord.experiments.studies import studies
from accord.experiments.studies._run_counts import RUN_COUNTS

STUDY = studies["mechanisms"]


def test_it_has_five_panels_with_about_four_links_per_server():
    plan = build_plan(STUDY.model, STUDY.factors, 1, STUDY.seed, STUDY.record, where=STUDY.where)
    assert len(plan.design) == 5 * 5 * 8
    for text in STUDY.factors["network"]:
        network = accord.models.PriceLedger(network=text, rng=1).network
        assert network.n == 36
        assert 68 <= network.m <= 72


def test_signatures_and_proofs_keep_their_guarantees(small):
    runs = small("mechanisms").runs
    assert set(runs["placement"]) == {"random", "highest-degree"}
    assert (runs["traitor_witnesses"] <= 6).all()
    false = runs.groupby("mechanism")["false_share"].max()
    assert set(false.index[false == 0]) == {"signed-quorum", "merkle"}


@pytest.mark.heavy
def test_the_page_has_the_rankings_of_the_scale_free_network():
    docs = Path(accord.__file__).resolve().parent / "docs"
    assert {panel["network"] for panel in rankings.TOPOLOGIES.values()} == set(STUDY.factors["network"])
    rows = "\n".join(rankings.generate_rows("Barabási-Albert"))
    assert rows in (docs / "studies" / "mechanisms.md").read_text(encoding="utf-8")


@pytest.mark.heavy
@pytest.mark.parametrize("topology", rankings.TOPOLOGIES)
def test_the_page_has_the_errors(topology):
    page = Path(accord.__file__).resolve().parent / "docs" / "studies" / "mechanisms.md"
    assert rankings.format_errors(topology) in page.read_text(encoding="utf-8")


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_the_terminal_shows_the_answer_and_a_small_table(small, tmp_path, capsys):
    show_report(write_report(small("mechanisms"), STUDY, tmp_path))
    answer, _, rest = capsys.readouterr().out.partition("\ntable ")
    table = rest.partition("\nreport ")[0].splitlines()
    assert "Merkle proofs, given a trusted root" in answer
    assert "%)" not in answer
    assert "There are too few runs for useful intervals." in " ".join(answer.split())
    assert len(table) == 7
    assert max(map(len, table)) <= 100


@pytest.mark.heavy
def test_the_answer_quotes_random_traitors_and_lying_hubs_with_intervals():
    quoted = "network.str.contains('torus') == (placement == 'random')"
    result = STUDY.at_small_size().but(factors={"traitors": 6}, where=quoted, replicates=8).run()
    answer = fill_in_answer(STUDY.answer, result, {"entries": measures["ledger-entries"].of(result)})
    assert "With 6 random traitors on the torus" in answer
    assert "right more often than trimmed averaging, but errs by more" in answer
    random, hubs = STUDY.factors["placement"]
    for mechanism, placement, words in (
        ("averaging", random, "with averaging. If the traitors are the hubs of the Barabási-Albert network"),
        ("merkle", hubs, "with proofs against"),
        ("signed-quorum", hubs, "with a signed quorum."),
    ):
        row = result.select(mechanism=mechanism, placement=placement).summary().iloc[0]
        mean, low, high = (round(100 * row[f"true_share{end}"]) for end in ("", "_low", "_high"))
        assert f"{mean} % ({low}\N{EN DASH}{high} %) {words}" in answer


def run_make(folder, given, dry_run_code):
    """Return what `make run` prints, and its calls of a stand-in for accord, whose dry runs end with a given code."""
    command = folder / ".venv/bin/accord"
    command.parent.mkdir(parents=True)
    command.write_text(
        f'#!/bin/sh\ncase "$*" in *--dry-run) exit {dry_run_code};; esac\necho "$*" >> calls\n'
    )
    command.chmod(0o755)
    makefile = Path(accord.__file__).resolve().parent / "Makefile"
    # the variables of a surrounding make must not reach this one
    lines = subprocess.run(
        [str(shutil.which("make")), f"--file={makefile}", "--old-file=.venv/with-run", "run", *given.split()],
        cwd=folder,
        env={"PATH": os.defpath},
        capture_output=True,
        text=True,
        check=True,
    ).stdout
    return lines, (folder / "calls").read_text().splitlines()


@pytest.mark.skipif(shutil.which("make") is None, reason="needs make")
@pytest.mark.parametrize(("dry_run_code", "option"), [(0, ""), (1, ""), (2, " --overwrite")])
def test_make_run_starts_afresh_only_after_a_refusal(dry_run_code, option, tmp_path):
    (tmp_path / "mine").mkdir()
    _, calls = run_make(tmp_path, "OUT=mine", dry_run_code)
    assert calls == [f"run traitors --out mine --workers 2{option}"]


@pytest.mark.skipif(shutil.which("make") is None, reason="needs make")
@pytest.mark.parametrize(
    ("given", "arguments"),
    [
        ("", "mechanisms --out results/mechanisms --workers 2"),
        ("ARGS=--small", "mechanisms --out results/mechanisms --workers 2 --small"),
        ("ARGS=--replicates=9", "mechanisms --out results/mechanisms --workers 2 --replicates=9"),
        ("STUDY=mechanisms", "mechanisms --out results/mechanisms --workers 2"),
        ("OUT=mine", "traitors --out mine --workers 2"),
    ],
)
def test_make_run_starts_one_study(given, arguments, tmp_path):
    lines, calls = run_make(tmp_path, given, dry_run_code=2)
    assert calls == [f"run {arguments}"]
    assert set(re.findall(r"STUDY=([\w-]+)", lines)) <= set(studies)
    for name, is_small in re.findall(r"STUDY=([\w-]+)( ARGS=--small)?", lines):
        full_runs, _ = RUN_COUNTS[name]
        assert is_small or full_runs < 100_000, "recommend the small version of such a large study"
