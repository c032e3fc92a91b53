"""Commands that list and explain what users can choose by name."""

import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from accord.analysis.reports.catalogue_entries import KINDS, load_catalogue

Called = Callable[..., int]


def test_list_shows_every_entry_of_every_catalogue(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("list", "all") == 0
    shown = capsys.readouterr().out
    for kind in KINDS:
        assert all(name in shown for name in load_catalogue(kind))
    assert called("list", "conduct") == 0
    assert (
        "equivocating    Tell each neighbour something different.\n                models: averaging,"
        in capsys.readouterr().out
    )


def test_list_without_a_kind_fits_on_one_screen_and_its_examples_work(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("list") == 0
    shown = capsys.readouterr().out
    assert len(shown.splitlines()) < 24
    assert max(map(len, shown.splitlines())) < 80
    assert all(f"{kind} ({len(load_catalogue(kind))})" in shown for kind in KINDS)
    assert all(name in shown for name in load_catalogue("model"))
    assert [called(*each.split()) for each in re.findall("as in: accord (.*)", shown)] == [0, 0]


@pytest.mark.parametrize("kind", list(KINDS))
def test_show_explains_every_entry(called: Called, kind: str, capsys: pytest.CaptureFixture[str]) -> None:
    for name in load_catalogue(kind):
        assert called("show", f"{kind}:{name}") == 0
        assert f"{name} ({kind})" in capsys.readouterr().out


def test_show_describes_files(called: Called, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    flat = Path(__file__).parents[1] / "models" / "bargaining" / "bargains" / "flat.toml"
    (tmp_path / "market.csv").write_text("trader;side;value\nann;buyer;8,5\nbob;seller;3\nbob;seller;4\n")
    (tmp_path / "units.toml").write_text("demand = 5\nunits.one = { a = 1, b = 0, low = 0, high = 9 }\n")
    for name, line in (
        (f"domain:{flat}", "a flat: 4 issues, 324 outcomes, tenant, landlord\n"),
        (f"valuation:{tmp_path / 'market.csv'}", "1 buyer with 1 unit, 1 seller with 2 units\n"),
        (f"case:{tmp_path / 'units.toml'}", "units.toml: 1 unit, a demand of 5 MW\n"),
    ):
        assert called("show", name) == 0
        assert capsys.readouterr().out.endswith(line)


@pytest.mark.parametrize(
    ("name", "results", "inputs"),
    [
        ("validity", ["valid"], "validity of the frame runs"),
        (
            "collusion",
            ["price", "settled"],
            "institution, trader of the frame runs; step, price of the frame steps",
        ),
        (
            "clusters",
            ["ended", "large", "epsilon"],
            "termination of the frame runs; run, step, role, opinion of the frame parties",
        ),
        (
            "language-models",
            ["advantage", "texts_agree"],
            "tactic, rivals, deals, ended, utility, frontier_distance, nash_distance of the frame runs; "
            "the frame offers",
        ),
    ],
)
def test_show_of_a_measure_names_its_result_columns_and_its_input_columns(
    called: Called, name: str, results: list[str], inputs: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("show", f"measure:{name}") == 0
    returns = capsys.readouterr().out.partition("\nReturns\n")[2]
    assert all(f"`{column}`" in returns for column in results)
    assert returns.count("`failed`") == 1
    assert returns.endswith(f"\nInput columns: {inputs}\n")


def test_show_has_parameters_bounds_defaults_and_references(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    called("show", "w-msr")
    shown = capsys.readouterr().out
    assert "doi:10.1109/JSAC.2013.130413" in shown
    assert "  f: int | None, at least 0, default None" in shown
    called("show", "averaging")
    shown = capsys.readouterr().out
    assert (
        "  network: Topology, default karate\n      network of the parties; neighbours hear each other's opinions"
        in shown
    )
    assert (
        " one of colluding, crash, drift, equivocating, extreme, honest, language-model, plausible, random, silent, "
        "stubborn " in " ".join(shown.split())
    )
    assert "\n  validity (safety): no honest opinion" in shown
    called("show", "model:market")
    assert "  sellers: Trader | None, default None" in capsys.readouterr().out
    called("show", "model:treaty")
    assert "  draft: passable | selfish | utilitarian, default passable" in capsys.readouterr().out


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_the_network_of_a_file_is_described(
    called: Called, tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("mine.csv").write_text("source,target,value\na,b,1\nb,c,2\nc,b,3\n")
    line = "mine.csv: 3 nodes, 2 edges, weights from `value`, 1 parallel edge merged"
    assert called("show", "mine.csv") == 0
    assert capsys.readouterr().out == f"{line}\n"
    assert called("sweep", "averaging", "network=mine.csv", "max_steps=2", "--out", "r") == 0
    assert capsys.readouterr().out.splitlines()[0] == f"read     {line}"
    assert called("plot", "r") == 0
    assert f"| {line} |" in Path("r/report.md").read_text()
    assert called("show", "nowhere.csv") == 2
    assert "there is no such file" in capsys.readouterr().err


@pytest.mark.parametrize(
    "name", ["out.club", "links.ncol", "karate (1).csv", "club [new].save", "data/out.club"]
)
def test_a_file_is_found_under_any_name(
    called: Called,
    name: str,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("data").mkdir()
    Path(name).write_text("*Vertices 3\n*Edges\n1 2\n2 3\n" if name.endswith("save") else "a b\nb c\n")
    line = f"{Path(name).name}: 3 nodes, 2 edges\n"
    assert called("show", name) == 0
    assert capsys.readouterr().out == line
    assert called("sweep", "averaging", f"network={name}", "max_steps=2", "--out", "r") == 0
    assert capsys.readouterr().out.startswith(f"read     {line}")


def test_a_file_of_unknown_content_is_explained(
    called: Called, tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("flat.save").write_text("[issues]\n")
    assert called("show", "flat.save") == 2
    assert "flat.save, line 1: the line has one entry" in (told := capsys.readouterr().err)
    assert "name its kind, as in domain:flat.save" in told


def test_show_lists_all_kinds_with_the_same_name(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    called("show", "random")
    shown = capsys.readouterr().out
    assert "random (conduct)" in shown
    assert "random (placement)" in shown


@pytest.mark.parametrize(
    ("typed", "kind"),
    [("tactics", "tactic"), ("Tactic", "tactic"), ("STUDIES", "study"), ("weight", "weights")],
)
def test_list_accepts_plurals_and_capitals(
    called: Called, typed: str, kind: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("list", kind) == 0
    expected = capsys.readouterr().out
    assert called("list", typed) == 0
    assert capsys.readouterr().out == expected


@pytest.mark.parametrize(
    ("typed", "first"),
    [
        ("Time-Dependent", "time-dependent (tactic)"),
        ("time_dependent", "time-dependent (tactic)"),
        ("Tactics:Time_Dependent", "time-dependent (tactic)"),
        ("W_MSR", "w-msr (rule)"),
        ("petersens", "petersen (network)"),
        ("boulware", "time-dependent (tactic)"),
        ("tactic:boulware", "time-dependent (tactic)"),
        ("SAOP", "alternating-offers (procedure)"),
        ("mediator", "single-text (procedure)"),
    ],
)
def test_show_finds_other_forms_and_names_from_the_literature(
    called: Called, typed: str, first: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("show", typed) == 0
    assert capsys.readouterr().out.splitlines()[0] == first


def test_show_lists_all_entries_with_the_same_name_from_the_literature(
    called: Called,
    capsys: pytest.CaptureFixture[str],
) -> None:
    assert called("show", "degroot") == 0
    lines = capsys.readouterr().out.splitlines()
    names = {"mechanism:averaging", "rule:linear", "weights:trust", "weights:uniform"}
    assert {line.split()[0] for line in lines} == names
    assert all(len(line.split()) > 3 for line in lines)


def test_an_entry_of_that_name_wins_over_names_from_the_literature(
    called: Called,
    capsys: pytest.CaptureFixture[str],
) -> None:
    assert called("show", "paxos") == 0  # raft lists "Multi-Paxos"
    shown = capsys.readouterr().out
    assert shown.startswith("paxos (protocol)\n")
    assert "raft (protocol)" not in shown


def test_show_of_a_kind_lists_its_entries(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    assert called("list", "tactic") == 0
    expected = capsys.readouterr().out
    assert called("show", "tactics") == 0
    assert capsys.readouterr().out == expected


@pytest.mark.parametrize(
    ("typed", "told"),
    [
        (
            "averagin",
            r"unknown name 'averagin'; the closest names are averaging, [\w-]+, [\w-]+; accord list .*",
        ),
        (
            "boulwear",
            r"unknown name 'boulwear'; the closest name is boulware; accord list .*",
        ),
        ("conduct:randon", r"unknown conduct 'randon'; the closest name is random; .*"),
    ],
)
def test_an_unknown_name_is_answered_with_the_closest_names(
    called: Called, typed: str, told: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("show", typed) == 2
    assert re.fullmatch(f"accord: {told}\n", capsys.readouterr().err)


@pytest.mark.heavy
def test_a_search_imports_no_entry() -> None:
    code = (
        "import sys\n"
        "from accord.__main__ import main\n"
        "try:\n    main(['show', 'degroot'])\n"
        "except SystemExit:\n    pass\n"
        "loaded = {'accord.agents.opinions.rules.linear', 'accord.agents.bargaining.tactics.time_dependent'}\n"
        "print('LOADED', *sorted((loaded | {'mesa', 'pandas'}) & set(sys.modules)))"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert "rule:linear" in done.stdout
    assert done.stdout.splitlines()[-1] == "LOADED"


def test_show_of_each_kind_has_its_entries(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    shown = {}
    for kind in KINDS:
        assert called("list", kind) == 0
        entries = capsys.readouterr().out
        assert called("show", kind) == 0
        shown[kind] = capsys.readouterr().out
        assert entries in shown[kind]
    assert "(domain)" not in shown["trader"]
    assert shown["exchange"].startswith("exchange (model)")
    assert shown["network"].startswith("network (kind of entries)")
    assert "network (view)" in shown["network"]


def test_the_list_of_studies_gives_their_runs_without_loading_them() -> None:
    code = (
        "import sys, accord\n"
        "print(accord.catalogue('studies'))\n"
        "print('LOADED', *{'mesa', 'pandas', 'accord.experiments.study'} & set(sys.modules))"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    *lines, loaded = done.stdout.splitlines()
    assert loaded == "LOADED"
    assert all(re.match(r"\S+ +[\d,]+ runs  \w", line) for line in lines)
    assert "byzantine-threshold  788,800 runs  The Byzantine threshold" in done.stdout
