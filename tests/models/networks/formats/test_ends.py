"""The choice of the columns with the ends of links."""

import re

import networkx as nx
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.networks import network

from .link_tables import draw_tables


def list_links(found):
    names = found.node_labels
    return {frozenset((names[one], names[other])) for one, other in zip(*found.edge_list[:2], strict=True)}


def save_table(frame, form, path):
    if form == "frame":
        return frame
    if form == "workbook":
        frame.to_excel(path.with_suffix(".xlsx"), index=False)
        return path.with_suffix(".xlsx")
    frame.to_csv(path, index=form == "index", header=form != "no header", sep=";", decimal=",")
    return path


@pytest.mark.heavy
@pytest.mark.parametrize("form", ["file", "index", "no header", "frame", "workbook"])
@pytest.mark.parametrize(("n", "rows"), [(12, 30), (40, 120), (5000, 300)])
def test_no_table_gives_a_wrong_network_and_plain_ones_are_read(tmp_path, n, rows, form):
    for number, table in enumerate(draw_tables(n, rows, seed=1)):
        given = save_table(table.frame, form, tmp_path / f"{number}.csv")
        try:
            found = network(given, connected="any", weight=None)
        except InputError:
            assert not (table.is_plain_without_header if form == "no header" else table.is_plain), number
            continue
        pairs = table.frame[table.ends].astype(str).to_numpy().tolist()
        assert list_links(found) == {frozenset(pair) for pair in pairs if pair[0] != pair[1]}, number


@pytest.mark.parametrize("as_frame", [False, True])
@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("year,exporter,importer,value|2019,Peru,Cuba,5|2020,Cuba,Chile,3", "Chile-Cuba:3 Cuba-Peru:5"),
        ("id,friend,years|1,2,10|2,3,7|3,1,12", "1-2 1-3 2-3"),
        ("id,friend1,friend2|1,2,3|2,3,4|3,4,5|4,5,1|5,1,2", "1-2 1-3 1-4 1-5 2-3 2-4 2-5 3-4 3-5 4-5"),
        ("id,age,friend1,friend2|1,14,2,-99|2,15,3,1|3,14,-99,-99", "1-2 2-3"),
        ("id,name,class,friend1,friend2|1,Ann,2,2,|2,Bob,2,3,1|3,Cy,1,,", "1-2 2-3"),
        ('"","id","friend1","friend2"|"1",11,12,13|"2",12,13,NA|"3",13,11,NA', "11-12 11-13 12-13"),
        ("Timestamp,Name,Friend 1,Friend 2|1/2/2020,Ann,Bob,Zed|1/2/2020,Bob,Ann,", "Ann-Bob Ann-Zed"),
        ("school,friend1,friend2|N,Ann,Bob|N,Bob,Cy|S,Ann,Dia", "Ann-Bob Ann-Dia Bob-Cy"),
        ("caller,callee,minutes|1,7,2|3,9,1|4,8,7|2,6,3|5,10,9", "1-7 10-5 2-6 3-9 4-8"),
        (",farmer,trader,kg|0,a,x,50|1,b,x,20|2,c,y,50", "a-x b-x c-y"),
    ],
)
def test_known_names_decide(links, rows, expected, as_frame):
    assert links(rows, as_frame=as_frame)[0] == expected


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("11 1 0.5|11 3 5|12 3 2|13 5 4", "1-11:0.5 11-3:5 12-3:2 13-5:4"),  # a fraction
        ("a x 1|b x 2|b y 7|c y 2", "a-x b-x:2 b-y:7 c-y:2"),  # numbers beside words
        ("1 7 2024-03-01|1 8 2024-03-02|2 8 2024-03-02|2 9 2024-04-01", "1-7 1-8 2-8 2-9"),
        ("1 2 2|2 3 2|3 4 1|4 1 4", "1-2:2 1-4:4 2-3:2 3-4"),  # weights that sometimes equal each end
        ("0 1 9|0 2 8|1 3 9|1 4 7|2 5 8", "0-1:9 0-2:8 1-3:9 1-4:7 2-5:8"),  # a tree
        ("1 1 1082040961|1 2 1082040999|2 3 1082050000|3 1 1082060000", "1-2 1-3 2-3"),  # events with a loop
        ("% bip posweighted|1 1 5|2 1 3|2 2 4|3 2 1", "1-4:5 2-4:3 2-5:4 3-5"),
        ("# id,source,target|0,5,6|1,6,7", "5-6 6-7"),
        ("# edges from to|1 2 3|2 3 4|3 1 5|1 4 2|2 4 2", "1-2:3 1-3:5 1-4:2 2-3:4 2-4:2"),
    ],
)
def test_further_columns_are_evidently_not_ids(links, rows, expected):
    assert links(rows)[0] == expected


@pytest.mark.parametrize("header", ["session,subject,partner,offer", ",sitzung,wer,wen"])
def test_a_square_list_is_no_matrix(links, header):
    with pytest.raises(InputError, match="unclear"):
        links(f"{header}|0,3,27,15|1,3,17,83|2,4,32,91|3,3,20,78")


def test_the_weighted_karate_club(tmp_path):
    nx.write_weighted_edgelist(nx.karate_club_graph(), tmp_path / "karate.txt")
    found = network(tmp_path / "karate.txt")
    assert (found.n, found.m, found.edge_list[2].sum()) == (34, 78, 231)


@pytest.mark.parametrize("partners", [range(21, 41), [1, 2, 3] * 6 + [1, 2]])
def test_as_many_rounds_as_subjects_are_no_network(partners):
    rows = [
        (turn, subject, partners[(turn + subject) % 20]) for turn in range(1, 21) for subject in range(1, 21)
    ]
    with pytest.raises(InputError, match="unclear"):
        network(pd.DataFrame(rows))


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("session,subject,partner,offer|1,5,6,40|1,6,7,35|2,7,5,50", "5-6 5-7 6-7"),
        ("t,i,j|20,1,2|20,2,3|40,1,3|40,3,4", "1-2 1-3 2-3 3-4"),
        ("user,rating,item|1,5,10|1,3,11|2,4,10|3,5,11", "1-10 1-11 10-2 11-3"),
        ("name,floor,partner|Ann,3,Bob|Bob,3,Cy|Cy,4,Ann", "Ann-Bob Ann-Cy Bob-Cy"),
        ("edge,a,b|e1,x,y|e2,y,z", "x-y y-z"),
        ("subject,partner,choice1,choice2|1,2,1,1|2,3,1,2|3,1,2,2|1,3,1,1|4,1,1,1", "1-2 1-3 1-4 2-3"),
        ("140 2 5 A B|140 1 3 A A|160 1 4 A B|180 4 2 B B", "1-3 1-4 2-4 2-5"),  # SocioPatterns
        ("2019,4,8,5.5|2019,8,12,3|2020,12,4,2", "12-4:2 12-8:3 4-8:5.5"),
        ("2020-01-01,Ann,Bob|2020-01-02,Bob,Cy|2020-01-05,Cy,Dia", "Ann-Bob Bob-Cy Cy-Dia"),
        ("1082040961 5 7|1082155839 7 9", "5-7 7-9"),
        ("0 1 2|0 2 3|0 3 1|0 4 2|0 5 4", None),  # a star with weights, or one session
        ("11 1 5|11 3 5|12 3 2|13 5 4|13 2 3", None),  # two modes with weights, or three sessions
        ("low 1 7|low 2 8|high pilot 7|high 3 9", None),
        ("a,b,friend|b,c,colleague", "a-b b-c"),
        ("a;b;c|b;c;d|c;a;d|d;a;e|e;a;b", "a-b a-c a-d a-e b-c b-d b-e c-d d-e"),
        ("a,b,c,|b,a,,|c,a,b,d|d,,,", "a-b a-c b-c c-d"),
        ("# flows from to|1 2 30|2 3 40|3 1 50|1 4 20", "1-2:30 1-3:50 1-4:20 2-3:40"),
    ],
)
def test_other_tables_are_refused_with_the_likeliest_reading_first(links, rows, expected):
    with pytest.raises(InputError, match=r"Header: .* First rows: ") as refusal:
        links(rows)
    found = network(re.search('network="(.*?)"', str(refusal.value))[1].replace(")", ", connected=any)"))
    if expected is not None:
        assert list_links(found) == {frozenset(link.split(":")[0].split("-")) for link in expected.split()}


def test_a_refusal_shows_the_first_rows(links):
    with pytest.raises(
        InputError, match=r"source=2, target=3.* Header: none. First rows: 13 \| 1 \| 2 / 17 "
    ):
        links("13 1 2|17 2 3|25 1 3|40 3 4")


@pytest.mark.parametrize("as_frame", [False, True])
@pytest.mark.parametrize(
    ("parameters", "expected"),
    [
        ({"source": "B", "target": "c"}, "x-z y-z"),
        ({"source": 2, "target": 3}, "x-z y-z"),
        ({"source": "a", "target": ["b", 3]}, "p-x p-z q-y q-z"),
    ],
)
def test_the_user_names_the_ends(links, parameters, expected, as_frame):
    assert links("a,b,c|p,x,z|q,y,z", as_frame=as_frame, **parameters)[0] == expected


@pytest.mark.parametrize(
    ("parameters", "told"),
    [
        ({"source": "frist", "target": 2}, "first"),
        ({"source": 1, "target": 4}, "use a number from 1 to 3"),
        ({"source": 1, "target": "first"}, "name a column twice"),
        ({"source": 1}, "only one end"),
    ],
)
def test_wrong_columns_are_refused(links, parameters, told):
    with pytest.raises(InputError, match=told):
        links("first,b,c|p,x,z|q,y,z", **parameters)


@pytest.mark.parametrize("as_frame", [False, True])
@pytest.mark.parametrize(
    ("rows", "first_offer"),
    [
        ("value,exporter,importer,from,to|1,a,b,1990,1995|1,b,c,1995,2003", ("exporter", "importer")),
        ("director,colleague,from,to|a,b,2020-01-05,2021-03-01|b,c,2019-11-30,", ("director", "colleague")),
        ("acquirer,target,source|a,b,SDC|b,c,SDC|c,a,Zephyr", ("acquirer", "target")),
        ("acquirer,target,source|a,v,SDC|b,w,FT|c,x,SDC|d,y,WSJ|a,z,FT", ("acquirer", "target")),
        ("loan_no,bank,obligor|1,2,3|2,3,1|3,1,2|4,3,2|5,2,1", ("bank", "obligor")),
    ],
)
def test_a_name_with_another_meaning_is_refused(links, rows, first_offer, as_frame):
    with pytest.raises(InputError, match="source=") as error:
        links(rows, as_frame=as_frame)
    assert re.search(r"source='?(\w+)'?, target='?(\w+)", str(error.value)).groups() == first_offer


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("from,to,line|1990,1995,red|1995,2003,blue", "1990-1995 1995-2003"),
        ("target,source,remark|a,b,old|b,c,new", "a-b b-c"),
        ("source,target,parent|x,a,b|y,b,a", "a-x b-y"),
    ],
)
def test_known_names_without_a_rival_are_the_ends(links, rows, expected):
    assert links(rows)[0] == expected


def test_a_first_line_with_counts_is_no_edge(links):
    edges = "1 2|2 3|3 4|4 5|5 1|1 3|2 4"
    with pytest.raises(InputError, match="count 5 nodes and 7 edges"):
        links(f"5 7|{edges}")
    assert "5-7" in links(f"5 7|{edges}", source=1, target=2)[0]
    assert "4-7" in links(f"4 7|{edges}")[0]
