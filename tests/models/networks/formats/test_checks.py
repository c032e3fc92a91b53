"""A guess that does not explain its table is refused, and each form of a table gives the same network."""

import csv
from itertools import permutations

import numpy as np
import openpyxl
import pytest
from accord.core.errors import InputError
from accord.models.networks import network
from hypothesis import example, given, settings
from hypothesis import strategies as st

PEOPLE = ["Ann Lee", "Bob O'Ray", "Cy", "Dia Moor-Fox", "Eli Park", "Ánh Vu", "Gil", "Hal Wood", "Ida Hill"]
IN_R = ["Ann.Lee", "Bob.O.Ray", "Cy", "Dia.Moor.Fox", "Eli.Park", "Ánh.Vu", "Gil", "Hal.Wood", "Ida.Hill"]
NUMBERS = [str(number) for number in range(1, 10)]
STYLES = {
    "names": (PEOPLE, PEOPLE),
    "numbers": (NUMBERS, NUMBERS),
    "ids": ([f"id{number}" for number in NUMBERS],) * 2,
    "nodes": ([f"node{number}" for number in NUMBERS],) * 2,
    "friends": ([f"friend {number}" for number in NUMBERS],) * 2,
    "names in R": (PEOPLE, IN_R),
    "numbers in R": (NUMBERS, [f"X{number}" for number in NUMBERS]),
    "questions": (PEOPLE, [f"Do you trust [{name}]?" for name in PEOPLE]),
}
"""The names of the persons, and their names above a matrix."""

HEADERS = [("source", "target", "weight"), ("ego", "alter", "closeness"), ("pupil", "named", "value")]


def written(rows, file):
    if file.suffix == ".csv":
        with file.open("w", encoding="utf-8", newline="") as stream:
            csv.writer(stream).writerows(rows)
    else:
        book = openpyxl.Workbook()
        for row in rows:
            book.active.append([int(cell) if str(cell).isdecimal() else cell or None for cell in row])
        book.save(file)
    return str(file)


@pytest.mark.heavy
@settings(max_examples=20, deadline=None)
@given(seed=st.integers(0, 10**6), style=st.sampled_from([*STYLES]), most=st.sampled_from([1, 4]))
@example(seed=1, style="names in R", most=1)
@example(seed=2, style="nodes", most=4)
def test_all_forms_of_a_table_give_the_same_network_or_a_refusal(tmp_path_factory, seed, style, most):
    rng, folder, (names, above) = np.random.default_rng(seed), tmp_path_factory.mktemp("forms"), STYLES[style]
    n = int(rng.integers(4, 10))
    pairs, rows, columns = [*permutations(range(n), 2)], rng.permutation(n), rng.permutation(n)
    linked = {(a, b) for a, b in pairs if b == (a + 1) % n or rng.random() < 0.25}
    arcs = {pair: int(rng.integers(1, most + 1)) for pair in sorted(linked)}
    header, corner = HEADERS[rng.integers(3)], str(rng.choice(["", "id", "name"]))
    tables = {
        "list": [(*header[:2], "weight"), *((names[a], names[b], value) for (a, b), value in arcs.items())],
        "pairs": [header, *((names[a], names[b], arcs.get((a, b), 0)) for a, b in pairs)],
        "melted": [header, *((names[a], above[b], arcs.get((a, b), 0)) for a, b in pairs)],
        "matrix": [
            (corner, *(above[b] for b in columns)),
            *((names[a], *(arcs.get((a, b), 0) for b in columns)) for a in rows),
        ],
    }
    if style == "questions":
        del tables["melted"]
    in_workbook = rng.choice([*tables])  # workbooks are slow
    for form, table in tables.items():
        for suffix in (".csv", ".xlsx") if form == in_workbook else (".csv",):
            try:
                found = network(written(table, folder / f"{form}{suffix}"), directed=True, connected="any")
            except InputError:
                assert form == "melted" or (form == "pairs" and "closeness" in header and most > 1)
                continue
            labels = found.node_labels
            assert sorted(labels) == sorted(names[:n])
            assert {(labels[a], labels[b]): value for a, b, value in zip(*found.edge_list, strict=True)} == {
                (names[a], names[b]): value for (a, b), value in arcs.items()
            }


RING = ["Ann,Bob", "Bob,Cy", "Cy,Dia", "Dia,Eli", "Eli,Ann", "Ann,Cy"]
WIDE = "0,1,0,0,2,0|1,0,2,0,0,0|0,0,0,1,0,1|0,0,1,0,2,0|2,0,0,1,0,0"


@pytest.mark.parametrize("as_frame", [False, True])
@pytest.mark.parametrize(
    ("rows", "message"),
    [
        (
            "|".join(["school,room,a,b", *(f"North,7b,{pair}" for pair in RING)]),
            "school is no usual name for nodes",
        ),
        (
            "|".join(["school,room,a,b", *(f"N,{'xy'[at % 2]},{pair}" for at, pair in enumerate(RING))]),
            "use .*source=.?a.?, target=.?b",
        ),
        ("a,b,x|Ann,Ann,1|Bob,Bob,5|Cy,Cy,2|Dia,Dia,2", "each row links a node to itself"),
        (f"a,b,c,d,e,f|{WIDE}", "c could also have nodes"),
        ("from,to|Ann Lee,Bo.Ray|Bo Ray,Cy|Cy,Ann.Lee", "'Ann Lee' and 'Ann.Lee' seem to be one person"),
        ("from,to,x|a,b,2|a,c,|a,d,|b,c,3|b,d,|c,d,1", "'x' has 0 or nothing in 3 of them; where=\"x > 0\""),
        ("from,to,met|a,b,x|a,c,|a,d,|b,c,x|b,d,|c,d,x", "where=\"met == 'x'\" keeps only the links"),
        ("from,to,x|a,b,2|a,c,0|b,c,3", "'x' has 0 in 1 of them; weight=x links only"),
        ("from,to,x,y|a,b,2,7|a,c,0,7|a,d,0,8|b,c,-3,9|b,d,0,7|c,d,1,7", "'x' has 0 in 3 of them"),
    ],
)
def test_results_that_explain_nothing_are_refused(links, rows, message, as_frame):
    with pytest.raises(InputError, match=message):
        links(rows, as_frame=as_frame)
    assert links(rows, as_frame=as_frame, source=1, target=2, weight=None)


@pytest.mark.parametrize("as_frame", [False, True])
@pytest.mark.parametrize("rows", ["from,to|a,b|b,#REF!", "from,to,weight|a,b,2|#NAME?,b,1"])
def test_the_error_of_a_formula_is_no_node(links, rows, as_frame):
    with pytest.raises(InputError, match="is not a node name"):
        links(rows, as_frame=as_frame)


def test_an_error_in_the_first_row_is_no_comment(links):
    with pytest.raises(InputError, match="#REF! is not a node name"):
        links("#REF!,b|a,b|b,c")


def test_a_note_says_that_negative_ratings_became_links(links):
    assert 'where="trust > 0" keeps only the links' in str(links("from,to,trust|a,b,2|a,c,-4|b,c,3")[1])


def test_two_spellings_are_found_in_a_plain_list(links):
    with pytest.raises(InputError, match="'ann' and 'ANN'"):
        links("ann BOB|bob CY|cy ANN")


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("a,b,weight,kin|x,y,2,0|x,z,3,0|y,z,4,1", "x-y:2 x-z:3 y-z:4"),
        ("a,b,km|x,x,0|x,y,2|x,z,3|y,y,0|y,z,4|z,z,0", "x-y x-z y-z"),
        ("a,b,day|x,y,1|x,y,2|x,y,5", "x-y"),
        ("from,to,remark|a,b,old|a,c,|a,d,|b,c,|b,d,|c,d,", "a-b a-c a-d b-c b-d c-d"),
        ("node1,node2|node2,node3|node3,node4", "node1-node2 node2-node3 node3-node4"),
        ("id1,id2,5|id2,x,3", "id1-id2:5 id2-x:3"),
        ("id1,id2,weight|id1,id3,2|id2,id3,3", "id1-id3:2 id2-id3:3"),
        ("node1,node2|1,2|2,3", "1-2 2-3"),
        ("a A|b A|b B", "A-a A-b B-b"),
    ],
)
def test_unusual_networks_are_read(links, rows, expected):
    assert links(rows)[0] == expected
