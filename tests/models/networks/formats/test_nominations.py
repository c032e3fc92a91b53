"""Entries that name nobody, or several nodes."""

import pytest
from accord.models.networks.formats import nominations


@pytest.mark.parametrize("as_frame", [False, True])
@pytest.mark.parametrize("code", ["NA", "-99", "-1", "0", "999", "none", "-", ""])
def test_a_code_is_no_friend_and_hides_none(links, code, as_frame):
    rows = "id,friend1,friend2|1,2,X|2,3,4|3,1,X|4,X,X|5,X,X".replace("X", code)
    assert links(rows, as_frame=as_frame)[0] == "1-2 1-3 2-3 2-4 5"


@pytest.mark.parametrize(
    ("rows", "expected", "note"),
    [
        ("from,to|Ann,Bob|Dia,NA|Eli,NA", "Ann-Bob Dia Eli", "NA read as nobody in 2 cells"),
        ("Ann Bob|Dia NA|Eli NA", "Ann-Bob Dia Eli", "NA read as nobody in 2 cells"),
        ("from,to,weight|1,2,3|4,-99,NA", "1-2:3 4", "-99 read as nobody in 1 cell"),
        ("Ann,Bob,NA|Bob,Cy|Cy,Ann,Bob", "Ann-Bob Ann-Cy Bob-Cy", "NA read as nobody"),
        ("from,to|ZA,NA|ZA,BW", "BW-ZA NA-ZA", "NA read as the name of a node; nobody=NA leaves it out"),
        ("from,to|Peru,NA|NA,Cuba", "Cuba-NA NA-Peru", "NA read as the name of a node"),
        ("from,to|1,2|2,1|4,0|5,0", "0-4 0-5 1-2", "nobody=0 leaves it out"),
        ("from,to|-2,-1|-2,0", "-1--2 -2-0", ""),
        ('name,friends|Ann,"Bob, Cy"|Bob,Cy|Cy,', "Ann-Bob Ann-Cy Bob-Cy", "read as several names"),
        ("name,friends|Ann,Bob;Cy|Bob,Cy;Dia", "Ann-Bob Ann-Cy Bob-Cy Bob-Dia", "read as several names"),
        ("id,friends|1,2 3|2,3|3,4", "1-2 1-3 2-3 3-4", "read as several names"),
        ("from,to|a,\"['b', 'c']\"|b,['c']|c,[]", "a-b a-c b-c", "read as several names"),
        ('from,to|"Lee, A","Fox, B"|"Fox, B","Orr, C"', "Fox, B-Lee, A Fox, B-Orr, C", ""),
    ],
)
def test_codes_and_lists_are_noted(links, rows, expected, note):
    found, notes = links(rows)
    assert found == expected
    assert note in notes


def test_the_user_names_the_codes(links):
    assert links("from,to|Peru,NA|Peru,Cuba", nobody=[])[0] == "Cuba-Peru NA-Peru"
    assert links("from,to|1,2|3,0|4,", nobody=0)[0] == "1-2 3 4"


def test_a_code_in_a_late_row_is_found(links, monkeypatch):
    monkeypatch.setattr(nominations, "_SAMPLE", 2)
    assert links("from,to|Ann,Bob|Bob,Cy|Dia,NA")[0] == "Ann-Bob Bob-Cy Dia"


def test_a_remark_below_a_name_is_no_person(links):
    found, notes = links('source,target|Ann,"Bob|see above"|Bob,Cy')
    assert found == "Ann-Bob\nsee above Bob-Cy"
    assert "read as one name" in notes
    assert links('source,target|Ann,"Bob|Cy"|Bob,Cy')[0] == "Ann-Bob Ann-Cy Bob-Cy"


@pytest.mark.parametrize(
    "rows",
    [
        "name,friend 1,friend 2|Ann,Bob,Cy|Bob,Ann,Cy|Cy,Ann,",
        "name,friend 1,friend 2|Ann,Bob,Cy|Bob,Ann,Cy|Cy,Ann",
        "name,Who do you ask for advice|Ann,Bob|Bob,Cy",
    ],
)
def test_a_note_says_who_listens_in_a_survey(links, rows):
    assert "the named person listens to the respondent, unless reverse=true" in links(rows, directed=True)[1]
    assert "listen to each other; with directed=true and reverse=true" in links(rows)[1]
    assert "listen" not in links(rows, directed=False)[1]


def test_other_links_have_no_respondents(links):
    assert "listen" not in links("source,target|Ann,Bob|Bob,Cy", directed=True)[1]
