"""Every kind of table accepts a condition on its rows."""

from io import StringIO
from pathlib import Path

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.questions.fitting.observed import read_observed
from accord.core.errors import InputError
from accord.experiments.designs.tables import read_table_points
from accord.models import Averaging
from accord.models.market.valuations import valuations
from accord.models.networks.schemes import schemes
from accord.models.networks.topologies import topologies
from accord.models.optimisation.data_sets import data_sets
from accord.models.parties.tables import tables
from accord.models.spreadsheets.choice import choose

HEADER = ["name", "Wave", "net pay", "ok", "note"]
ROWS = [
    ["NA", "1", "1.250", "TRUE", "#REF!"],
    ["Bob", "2", "980,5", "false", ""],
    ["Cy", "NA", "", "true", ""],
]
STACKED = "wave,name,a,b,c\n1,a,0,1,0\n1,b,1,0,0\n1,c,1,0,0\n2,a,0,.25,.75\n2,b,.5,0,.5\n2,c,1,0,0\n"


@pytest.fixture(params=["file", "frame"])
def part(request, tmp_path):
    def make(catalogue, text, where, name="frame", field="frame", **more):
        if request.param == "frame":
            return catalogue.choose(
                {"name": name, field: pd.read_csv(StringIO(text)), "where": where, **more}
            )
        (file := tmp_path / "a.csv").write_text(text)
        kind = "trust" if name == "trust" else "file"
        found = catalogue.choose({"name": kind, "path": str(file), "where": where, **more})
        assert catalogue.choose(str(found)) == found
        assert ("where" in found.canonical()) == (where is not None)
        return found

    return make


def links(network):
    names = network.node_labels
    return {names[u] + names[v]: weight for u, v, weight in network.to_networkx().edges(data="weight")}


@pytest.mark.parametrize(
    ("where", "places"),
    [
        ("wave == 2", [1]),
        ("Wave != 2", [0, 2]),
        ("`net pay` > 1000", [0]),
        ("`column 3` < 1000", [1]),
        ("ok and name != 'note'", [0, 2]),
        ("name in ['NA', 'Cy'] & not name.str.contains('y')", [0]),
    ],
)
def test_conditions(where, places):
    assert [*choose("a", HEADER, ROWS, where).rows] == places


def test_an_excluded_row_still_shows_what_a_point_means():
    assert choose("a", HEADER, ROWS, "wave == 1").rows[0][2] == "1250"


@pytest.mark.parametrize(
    ("where", "message"),
    [
        ("year == 2", "'year' is not defined.*the columns are name, Wave"),
        ("wave == 3", "excludes all 3 rows"),
        ("wave", "must be true or false"),
        ("note != 'x'", "note has the error #REF!"),
        ("name.upper() == 'X'", "is not allowed"),
    ],
)
def test_refusals(where, message):
    with pytest.raises(InputError, match=message):
        choose("a", HEADER, ROWS, where)


@pytest.mark.parametrize(
    ("text", "where", "expected"),
    [
        ("source,target,weight\na,b,2\nb,c,-3\nc,a,4\n", "weight > 0", {"ab": 2, "ca": 4}),
        ("name,a,b,c\na,0,2,-1\nb,0,0,3\nc,4,0,0\n", "weight > 0", {"ab": 2, "bc": 3, "ca": 4}),
        (STACKED, "wave == 2", {"ab": 0.25, "ac": 0.75, "ba": 0.5, "bc": 0.5, "ca": 1}),
    ],
)
def test_networks(part, text, where, expected):
    network = part(topologies, text, where, "given", "network", directed=True, connected="any").build()
    assert links(network) == expected
    assert any(f"chosen by {where}" in note for note in network.notes)


def test_the_advice_for_negative_ratings_keeps_only_trust(tmp_path):
    (file := tmp_path / "a.csv").write_text("7,8,2\n8,9,-3\n9,7,4\n8,5,1\n5,9,-1\n7,5,-1\n")
    with pytest.raises(InputError, match=r"line 2: .* where='`column 3` > 0' keeps only the positive ones$"):
        topologies.choose(str(file)).build()
    assert topologies.choose(f"file(path={file}, where='`column 3` > 0')").build().m == 3


def test_an_index_chooses_a_matrix():
    frame = pd.read_csv(StringIO(STACKED), index_col=[0, 1])
    network = topologies.choose({"name": "given", "network": frame, "where": "wave == 2"}).build()
    assert links(network) == {"ab": 0.25, "ac": 0.75, "ba": 0.5, "bc": 0.5, "ca": 1}


def test_a_sweep_prints_the_notes_on_each_choice(tmp_path, caplog):
    (file := tmp_path / "a.csv").write_text(STACKED)
    sweep("averaging", {"network": str(file), "network.where": ["wave == 1", "wave == 2"]}, replicates=1)
    assert [caplog.text.count(f"rows chosen by wave == {wave}") for wave in (1, 2)] == [1, 1]


def test_trust(part):
    matrix = part(schemes, STACKED, "wave == 2", "trust", "values").given
    assert matrix.entries.toarray().tolist() == [[0, 0.25, 0.75], [0.5, 0, 0.5], [1, 0, 0]]


def test_people(part):
    text = "name,wave,seats\nAnn,1,3\nAnn,2,4\nBob,2,5\n"
    assert part(tables, text, "wave == 2", "given").roster.values("seats") == (4, 5)
    assert "where" not in part(tables, text, None, "given").canonical()


def test_valuations(part):
    text = "trader,side,value,lab\na,buyer,9,x\na,buyer,7,y\nb,seller,2,y\n"
    valuation = part(valuations, text, "lab == 'y'")
    assert (valuation.build().values, valuation.notes) == (((7,),), ("2 of 3 rows chosen by lab == 'y'",))


def test_a_column_that_only_chooses_samples_is_no_feature(part):
    text = "split,age,target\ntrain,20,1\ntest,30,2\ntrain,40,3\ntrain,9,4\n"
    assert "2 samples, 1 feature" in part(data_sets, text, "split == 'train' and age > 18").summary


def test_points_and_observed_data(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("a.csv").write_text("lab,traitors\nx,1\ny,2\nz,3\n")
    assert read_table_points("file(path=a.csv, where=\"lab != 'x'\")", ["traitors"]) == {"traitors": (2, 3)}
    Path("b.csv").write_text("group,lab,range@2\nA,x,1\nB,y,2\nC,z,3\n")
    for data in ("b.csv", pd.read_csv("b.csv")):
        assert read_observed(data, Averaging, where="lab != 'x'").frame["range@2"].to_dict() == {
            "B": 2,
            "C": 3,
        }
