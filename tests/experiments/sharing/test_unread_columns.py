"""An archive has no column of an input table that no run read, unless the user asks for it."""

import json
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import networkx as nx
import openpyxl
import pandas as pd
import pytest
from accord import fit
from accord.__main__ import app
from accord.agents.language import scripted_server
from accord.analysis import write_fit
from accord.core.errors import InputError
from accord.experiments import Result, bundle, read_run, resume, sweep, verify, write_run
from accord.experiments.designs.design import grid
from accord.experiments.designs.own_levels import import_classes_and_rename_levels
from accord.experiments.storage.outputs import write_outputs
from accord.models import Generals
from typer.testing import CliRunner

from ..user_code.test_own_parts import RULE, forget
from .test_bundling import texts, unpacked

LINKS = "source,target\nA,B\nB,C\n"
SURVEY = (
    "name,email,opinion,age\nA,a@example.org,0.1,0.2\nB,b@example.org,0.35,0.7\nC,c@example.org,0.9,0.4\n"
)
OPINION = "attribute(name=opinion)"
SOCIETY = """
import mesa
from accord import Society

class Town(Society):
    def __init__(self, **settings):
        super().__init__(mesa.Agent, **settings)
"""


@pytest.fixture(autouse=True)
def _in_own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.chdir(tmp_path)
    Path("links.csv").write_text(LINKS)
    Path("survey.csv").write_text(SURVEY)
    yield
    forget()


def find_refused(factors: Any, model: str = "averaging") -> str:
    """Return what the refusal of a sweep's archive names; empty if the archive is written."""
    sweep(model, factors, seed=1, out="results")
    try:
        bundle("results")
    except InputError as error:
        assert not Path("results.zip").exists()
        return str(error).partition("no run reads (")[2].rpartition("); remove them")[0]
    return ""


def build_graph() -> nx.Graph:
    graph = nx.Graph()
    for name, opinion in zip("ABC", (0.1, 0.35, 0.9), strict=True):
        graph.add_node(name, opinion=opinion, email=f"{name}@example.org")
    graph.add_edges_from([("A", "B"), ("B", "C")], weight=2.0, story="met at example.org")
    return graph


@pytest.mark.parametrize(
    ("factors", "expected"),
    [
        ({"initial": OPINION}, "survey.csv: email, age"),
        ({"initial": "attribute(name=Opinion)", "network": "links.csv"}, "survey.csv: email, age"),
        ({"initial": [OPINION, "attribute(name=age)"]}, "survey.csv: email"),
        ({"initial": OPINION, "parties.where": "Age < 1"}, "survey.csv: email"),
        ({"initial": OPINION, "parties.names": "email"}, "survey.csv: name, age"),
        (
            {"initial": OPINION, "rule": "deffuant", "rule.epsilon": "attribute(name=age)"},
            "survey.csv: email",
        ),
    ],
)
def test_columns_of_parties(factors: dict[str, Any], expected: str) -> None:
    assert find_refused({"parties": "survey.csv", **factors}) == expected


@pytest.mark.parametrize(
    ("name", "content", "settings", "expected"),
    [
        ("n.csv", LINKS, {}, ""),
        ("n.csv", "source,target,source\nA,B,x\nB,C,y\n", {}, "n.csv: source"),
        ("n.csv", "source,target,weight,id,note\nA,B,2,x,y\nB,C,3,u,v\n", {}, "n.csv: id, note"),
        ("n.csv", "source,target,weight\nA,B,2\nB,C,3\n", {"network.weight": None}, "n.csv: weight"),
        ("n.csv", "source,target,x,y\nA,B,2,5\nB,C,3,7\n", {"network.weight": ["x", "y"]}, ""),
        ("n.csv", "source,target,x,y\nA,B,2,5\nB,C,3,7\n", {"network.weight": [3, 4]}, ""),
        (
            "n.csv",
            "source,target,wave,note\nA,B,1,x\nB,C,1,y\n",
            {"network.where": "wave == 1"},
            "n.csv: note",
        ),
        ("n.csv", "source,target,tie\nA,B,1\nB,C,1\nA,C,0\n", {}, ""),
        ("n.csv", "name,email,friend1,friend2\nA,x,B,C\nB,y,A,C\nC,z,A,B\n", {}, "n.csv: email"),
        ("n.txt", "0 1 2.5 1700000000\n1 2 3.5 1700000900\n", {}, "n.txt: column 4"),
        ("n.txt", "A B {'weight': 2, 'note': 'x'}\nB C {'weight': 3}\n", {}, "n.txt: note"),
        ("n.csv", ",A,B,C\nA,0,1,0\nB,1,0,2\nC,0,2,0\n", {}, ""),
        ("n.net", "*Vertices 2\n*Edges\n1 2\n*Vector pay\n*Vertices 2\n5\n7\n", {}, "n.net: *vector pay"),
        (
            "n.dl",
            "dl n=2 nm=2\nlevel labels:\nlike hate\ndata:\n0 1\n1 0\n0 2\n2 0\n",
            {"network.weight": "like"},
            "n.dl: matrix hate",
        ),
        (
            "n.net",
            '*Vertices 2\n*Edges :1 "like"\n1 2\n*Edges :2 "hate"\n1 2\n',
            {"network.weight": "like"},
            "n.net: relation hate",
        ),
        (
            "n.gml",
            'graph [ node [ id 0 home [ city "x" ] ] node [ id 1 ] edge [ source 0 target 1 ] ]',
            {},
            "n.gml: home",
        ),
        (
            "n.json",
            '{"nodes": [{"id": 0, "mails": ["x"]}, {"id": 1}], "links": [{"source": 0, "target": 1}]}',
            {},
            "n.json: mails",
        ),
    ],
)
def test_columns_of_networks(name: str, content: str, settings: dict[str, Any], expected: str) -> None:
    Path(name).write_text(content)
    assert find_refused({"network": name, **settings}) == expected


@pytest.mark.parametrize("suffix", ["graphml", "gexf", "gml"])
def test_attributes_in_files(suffix: str) -> None:
    getattr(nx, f"write_{suffix}")(build_graph(), f"n.{suffix}")
    refused = find_refused({"network": f"n.{suffix}", "initial": OPINION})
    assert refused == f"n.{suffix}: story; n.{suffix}, attributes of nodes: email"


WAVES = "source,target,wave\nA,B,1\nB,C,1\nA,C,2\nA,B,2\nB,C,3\n"
STACK = "wave,A,B,C\n1,0.5,0.5,0\n1,0.2,0.3,0.5\n1,0,0.5,0.5\n2,0.4,0.6,0\n2,0.1,0.4,0.5\n2,0,0.5,0.5\n"
NAMED_STACK = "wave,name,A,B,C\n" + "".join(
    f"{wave},A,0,0.5,0.5\n{wave},B,0.2,0,0.8\n{wave},C,0.4,0.6,0\n" for wave in (1, 2)
)


@pytest.mark.parametrize(
    ("content", "setting", "conditions", "expected"),
    [
        ("name,consent\nA,yes\nB,no\nC,yes\n", "parties", "consent == 'yes'", "1 row"),
        (WAVES, "network", "wave == 1", "3 rows"),
        (WAVES, "network", ["wave == 1", "wave == 2"], "1 row"),
        (WAVES, "network", ["wave == 1", "wave > 1"], ""),
        (WAVES, "network", ["wave == 1", None], ""),
        (NAMED_STACK, "network", "wave == 1", "3 rows"),
        (STACK, "weights", "wave == 1", "3 rows"),
        (NAMED_STACK, "weights", "wave == 1", "3 rows"),
        (NAMED_STACK, "weights", ["wave == 1", "wave == 2"], ""),
        (",A,B,C\nA,0,3,1\nB,3,0,2\nC,1,2,0\n", "network", "weight > 1", "2 rows"),
        ("name,friend1,friend2\nA,B,C\nB,A,C\nC,A,B\n", "network", "name != 'C'", "1 row"),
        ("trader,side,value\nA,buyer,5\nB,seller,2\nC,seller,9\n", "valuation", "value < 9", "1 row"),
        ("x,target\n1,2\n2,5\n4,6\n9,9\n", "data", "x < 9", "1 row"),
    ],
)
def test_rows_that_every_condition_leaves_out(
    content: str, setting: str, conditions: Any, expected: str
) -> None:
    Path("t.csv").write_text(content)
    part = "trust(path=t.csv)" if setting == "weights" else "file(path=t.csv)"
    factors = {setting: part, f"{setting}.where": conditions}
    if setting == "data":
        factors |= {"network": "links.csv", "max_steps": 2}
    model = {"valuation": "market", "data": "optimisation"}.get(setting, "averaging")
    assert find_refused(factors, model) == (f"t.csv: {expected} left out by where" if expected else "")


def test_the_excluded_rows_of_a_data_frame_are_stored_and_therefore_refused() -> None:
    people = pd.DataFrame({"name": [*"ABC"], "consent": [True, False, True]})
    assert find_refused({"parties": people, "parties.where": "consent"}).endswith(": 1 row left out by where")


def test_a_column_of_the_table_hides_an_attribute_of_the_network() -> None:
    nx.write_graphml(build_graph(), "n.graphml")
    refused = find_refused({"network": "n.graphml", "parties": "survey.csv", "initial": OPINION})
    assert "attributes of nodes: opinion, email" in refused


def test_one_file_can_have_links_and_parties() -> None:
    Path("n.csv").write_text("name,email,opinion,friend1,friend2\nA,x,0.1,B,C\nB,y,0.2,A,C\nC,z,0.7,A,B\n")
    assert find_refused({"network": "n.csv", "parties": "n.csv", "initial": OPINION}) == "n.csv: email"


def test_a_graph_from_python() -> None:
    refused = find_refused({"network": build_graph(), "initial": OPINION})
    assert refused.startswith("the graph #")
    assert refused.endswith(", attributes of nodes: email")


def test_further_data_of_edges_from_python_are_not_stored() -> None:
    links = pd.DataFrame({"source": ["A", "B"], "target": ["B", "C"], "story": "met at example.org"})
    graph = nx.DiGraph([("A", "B", {"story": "example.org"}), ("B", "C"), ("C", "A")])
    assert find_refused({"network": [links, graph], "network.reverse": [False]}) == ""
    folder = unpacked(Path("results.zip"), Path("reader"))
    assert "example.org" not in texts(folder)
    for stored in folder.glob("networks/*.npz"):
        assert b"example.org" not in ZipFile(stored).read("details.npy")


def test_the_index_of_a_data_frame_is_a_column_unless_it_numbers_the_rows() -> None:
    people = pd.read_csv("survey.csv", index_col="email")[["name", "opinion"]].rename_axis(None)
    assert find_refused({"parties": people, "initial": OPINION}).endswith(": index")
    shutil.rmtree("results")
    assert find_refused({"parties": people.set_axis([4, 0, 7]), "initial": OPINION}) == ""


@pytest.mark.parametrize("is_file", [True, False])
def test_columns_of_a_valuation(is_file: bool) -> None:
    units = pd.DataFrame({"Trader": ["A", "B"], "side": ["buyer", "seller"], "value": [5, 2], "phone": "x"})
    units.to_csv("units.csv", index=False)
    factors = {"valuation": "units.csv" if is_file else units, "periods": 1}
    assert find_refused(factors, "market").endswith(": phone")


def test_a_data_set_reads_all_but_the_names_of_its_rows() -> None:
    Path("data.csv").write_text(",x,target\nann,1,2\nbob,2,5\ncy,4,6\n")
    factors = {"data": "data.csv", "network": "links.csv", "max_steps": 2}
    assert find_refused(factors, "optimisation") == "data.csv: index"


@pytest.mark.heavy
def test_sheets_of_a_workbook() -> None:
    pytest.importorskip("python_calamine")
    book = openpyxl.Workbook()  # its first sheet stays empty
    for title, content in {"Links": LINKS, "People": SURVEY, "Pay": "name,pay\nA,3"}.items():
        sheet = book.create_sheet(title)
        for line in content.splitlines():
            sheet.append(line.split(","))
    book["Pay"].sheet_state = "hidden"
    book.save("b.xlsx")
    factors = {"network": "b.xlsx", "parties": "file(path=b.xlsx, sheet=People)", "initial": OPINION}
    assert find_refused(factors) == "b.xlsx, whole sheets: Pay; b.xlsx, sheet People: email, age"


def test_prompts_are_no_table() -> None:
    Path("polite.toml").write_text(
        '[negotiation]\nquestion = "$history $state Be polite. Your move: $moves?"'
    )
    tactic = "language-model(model=scripted, prompts=polite.toml)"
    with scripted_server():
        assert find_refused({"domain": "pie(steps=10)", "tactic": tactic, "deadline": 2}, "negotiation") == ""


def test_a_file_that_no_point_has_is_unread() -> None:
    Path("other.csv").write_text("source,target\nX,Y\n")
    design = grid({"network": ["links.csv", "other.csv"]}, where="~network.str.contains('other')")
    assert find_refused(design) == "other.csv: source, target"


def test_the_copy_counts_if_the_file_has_lost_the_column() -> None:
    sweep("averaging", {"parties": "survey.csv", "initial": OPINION}, out="results")
    pd.read_csv("survey.csv")[["name", "opinion"]].to_csv("survey.csv", index=False)
    with pytest.raises(InputError, match=r"\(survey.csv: email, age\)"):
        bundle("results")


def test_the_advice_works_and_the_archive_continues(monkeypatch: pytest.MonkeyPatch) -> None:
    factors = {"network": "links.csv", "parties": "survey.csv", "initial": OPINION}
    assert find_refused(factors)
    pd.read_csv("survey.csv")[["name", "opinion"]].to_csv("survey.csv", index=False)
    values = sweep("averaging", factors, seed=1, out="new").runs["value"].tolist()
    folder = unpacked(bundle("new"), Path("reader").absolute())
    assert "example.org" not in texts(folder)

    monkeypatch.chdir(folder)
    verify(".")
    Result.open(".").replay(0)
    assert resume(".").runs["value"].tolist() == values
    assert bundle(".", "../again.zip").is_file()
    assert CliRunner().invoke(app, ["run", "study.toml", "--out", "../extended"]).exit_code == 0
    assert Result.open("../extended").runs["value"].tolist() == values


def test_the_option_publishes_the_columns_and_names_them(caplog: pytest.LogCaptureFixture) -> None:
    sweep("averaging", {"parties": "survey.csv", "initial": OPINION}, out="results")
    assert "a@example.org" in texts(unpacked(bundle("results", "a.zip", all_columns=True), Path("reader")))
    assert "the archive publishes data that no run reads (survey.csv: email, age)" in caplog.text
    assert CliRunner().invoke(app, ["bundle", "results"]).exit_code != 0
    assert CliRunner().invoke(app, ["bundle", "results", "--all-columns"]).exit_code == 0


@pytest.mark.heavy_except("True")
@pytest.mark.parametrize("is_model", [True, False])
def test_own_code_can_read_the_parties_but_not_the_columns_of_links(
    is_model: bool, caplog: pytest.LogCaptureFixture
) -> None:
    Path("mine.py").write_text(SOCIETY if is_model else RULE)
    model = "mine.py:Town" if is_model else "averaging"
    factors = {"parties": "survey.csv", "max_steps": 1}
    if not is_model:
        factors["rule"] = import_classes_and_rename_levels("mine.py:Midrange")
    Path("n.csv").write_text("source,target,story\nA,B,x\nB,C,y\n")
    assert find_refused({**factors, "network": "n.csv"}, model) == "n.csv: story"

    shutil.rmtree("results")
    sweep(model, {**factors, "network": "links.csv"}, seed=1, out="results")
    with pytest.raises(InputError, match=r"data that your code may not need \(survey.csv: email, "):
        bundle("results")
    bundle("results", all_columns=True)
    assert "all columns that your code can read (survey.csv: name, email, opinion, age)" in caplog.text


def test_own_code_needs_the_columns_that_it_or_a_setting_names() -> None:
    Path("survey.csv").write_text("person,age,spy\nA,30,no\nB,41,yes\nC,52,no\n")
    Path("mine.py").write_text(f"{SOCIETY}        self.age = self.at[0].data['age']\n")
    factors = {"parties": "survey.csv", "max_steps": 1}
    sweep("mine.py:Town", factors, seed=1, out="without")
    with pytest.raises(InputError, match=r"data that your code may not need \(survey.csv: spy\);"):
        bundle("without")
    sweep("mine.py:Town", factors, placement="attribute(name=spy)", conduct="honest", seed=1, out="with")
    assert bundle("with").is_file()


def test_a_run_file_with_other_inputs_is_refused() -> None:
    sweep("generals", {"network": "complete(n=3)"}, out="results")
    write_run(Generals(parties="survey.csv", rng=1).run(), "results/shrunk/0.json")
    with pytest.raises(InputError, match="is not a run file of these results"):
        bundle("results")


def test_a_run_file_in_an_archive_replays() -> None:
    Path("all.csv").write_text(LINKS + "A,C\n")
    result = sweep("generals", {"network": str(Path("all.csv").absolute())}, out="results")
    write_run(result.replay(0), "results/shrunk/0.json")
    folder = unpacked(bundle("results"), Path("reader"))
    Path("all.csv").unlink()
    (path,) = json.loads((folder / "shrunk" / "0.json").read_text())["files"]
    assert path.startswith("$FOLDER/../files/")
    assert read_run(folder / "shrunk" / "0.json").network.m == 3


@pytest.mark.heavy
def test_the_sweeps_of_a_fit_are_checked_and_its_data_keep_only_what_was_fitted() -> None:
    Path("observed.csv").write_text("group,steps,email\n1,10,a@example.org\n2,13,b@example.org\n3,11,c\n")
    factors = {"network": "links.csv", "rule": "deffuant", "rule.mu": "0.1..0.5"}
    options: dict[str, Any] = {"ignore": ["email"], "runs": 100, "seed": 0}
    write_fit(fit("averaging", factors, "observed.csv", out="first", **options))
    assert "example.org" not in texts(unpacked(bundle("first"), Path("reader")))

    fit("averaging", {**factors, "parties": "survey.csv"}, "observed.csv", out="second", **options)
    with pytest.raises(InputError, match=r"\(survey.csv: email, opinion, age\)"):
        bundle("second")


def test_a_table_that_the_user_has_added_stays_out(tmp_path, caplog):
    folder = sweep("averaging", max_steps=1, out=tmp_path / "own").folder
    write_outputs(folder, {"tables/means.csv": b"mean\n0.3\n"})
    (folder / "tables/means.csv").write_text("average\n0.3\n")
    (folder / "tables/raw.csv").write_text("email\nann@example.org\n")
    with ZipFile(bundle(folder)) as archive:
        assert [name for name in archive.namelist() if "tables" in name] == ["own/tables/means.csv"]
    assert "leaves out tables/raw.csv" in caplog.text
