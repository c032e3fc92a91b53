"""The choice of the columns with the ends of links."""

import pytest
from accord.core.errors import InputError


@pytest.mark.parametrize("as_frame", [False, True])
@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("t,i,j|20,1,2|20,2,3|40,1,3|40,3,4", "1-2 1-3 2-3 3-4"),
        ("year,exporter,importer,value|2019,Peru,Cuba,5|2020,Cuba,Chile,3", "Chile-Cuba:3 Cuba-Peru:5"),
        ("user,rating,item|1,5,10|1,3,11|2,4,10|3,5,11", "1-10 1-11 10-2 11-3"),
        ("name,floor,partner|Ann,3,Bob|Bob,3,Cy|Cy,4,Ann", "Ann-Bob Ann-Cy Bob-Cy"),
        ("edge,a,b|e1,x,y|e2,y,z", "x-y y-z"),
        ("id,friend,years|1,2,10|2,3,7|3,1,12", "1-2 1-3 2-3"),
        ("id,friend1,friend2|1,2,3|2,3,4|3,4,5|4,5,1|5,1,2", "1-2 1-3 1-4 1-5 2-3 2-4 2-5 3-4 3-5 4-5"),
        ("id,age,friend1,friend2|1,14,2,-99|2,15,3,1|3,14,-99,-99", "1-2 2-3"),
        ('"","id","friend1","friend2"|"1",11,12,13|"2",12,13,NA|"3",13,11,NA', "11-12 11-13 12-13"),
        ("Timestamp,Name,Friend 1,Friend 2|1/2/2020,Ann,Bob,Zed|1/2/2020,Bob,Ann,", "Ann-Bob Ann-Zed"),
    ],
)
def test_the_evidence_corrects_the_first_guess(links, rows, expected, as_frame):
    assert links(rows, as_frame=as_frame)[0] == expected


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("140 2 5 A B|140 1 3 A A|160 1 4 A B|180 4 2 B B", "1-3 1-4 2-4 2-5"),  # SocioPatterns
        ("2019,4,8,5.5|2019,8,12,3|2020,12,4,2", "12-4:2 12-8:3 4-8:5.5"),
        ("2020-01-01,Ann,Bob|2020-01-02,Bob,Cy|2020-01-05,Cy,Dia", "Ann-Bob Bob-Cy Cy-Dia"),
        ("# id,source,target|0,5,6|1,6,7", "5-6 6-7"),
    ],
)
def test_times_and_ids_can_come_first(links, rows, expected):
    assert links(rows)[0] == expected


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("0 1 2|0 2 3|0 3 1|0 4 2|0 5 4", "0-1:2 0-2:3 0-3 0-4:2 0-5:4"),  # a star
        ("11 1 5|11 3 5|12 3 2|13 5 4|13 2 3", "1-11:5 11-3:5 12-3:2 13-2:3 13-5:4"),  # two modes
        ("1 7 red red|1 8 red blue|2 8 blue red", "1-7 1-8 2-8"),
        ("s,t,c|1,7,2|1,8,1|2,8,2|2,9,1", "1-7 1-8 2-8 2-9"),
        ("# edges from to|1 2 3|2 3 4|3 1 5|1 4 2|2 4 2", "1-2:3 1-3:5 1-4:2 2-3:4 2-4:2"),
    ],
)
def test_the_first_guess_needs_no_shared_names(links, rows, expected):
    assert links(rows)[0] == expected


def test_a_doubtful_guess_shows_the_first_rows(links):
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
