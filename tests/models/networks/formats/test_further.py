"""Weights, ids of edges, and lists of all pairs."""

import pytest
from accord.core.errors import InputError


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("# source, target, label, weight|0,1,7001,2|1,2,7002,5", "0-1:2 1-2:5"),
        ("# source,target,id,strength|0,1,71,2|1,2,75,5", "0-1:2 1-2:5"),
        ("# source,target,strength|0,1,2|1,2,5", "0-1:2 1-2:5"),
        ("# source,target,id|0,1,2|1,2,5", "0-1 1-2"),
        ("# u v weight|a x 2|b y 5", "a-x:2 b-y:5"),
        ("# FromNodeId\tToNodeId|a\tb|b\tc", "a-b b-c"),
        ("a b 7001 2|b c 7002 5|c d 7003 1", "a-b:2 b-c:5 c-d"),
        ("a b 1|b c 2|c d 3", "a-b b-c:2 c-d:3"),
        ('SOURCE,TARGET,WEIGHT|a,b,15%|b,c,"1,200.5"', "a-b:0.15 b-c:1200.5"),
    ],
)
def test_the_column_with_the_weights(links, rows, expected):
    assert links(rows)[0] == expected


def test_a_named_column_also_has_a_number(links):
    assert links("# source,target,a,b|0,1,2,3", weight=4)[0] == "0-1:3"


@pytest.mark.parametrize("weight", ["weight", None, 3])
@pytest.mark.parametrize("header", ["ego,alter,tie|", "from,to,weight|", ""])
def test_all_pairs_have_links_only_where_the_value_is_1(links, header, weight):
    pairs = "|".join(
        f"{a},{b},{int(abs(a - b) == 1 and a + b < 7)}" for a in range(1, 5) for b in range(1, 5)
    )
    assert links(header + pairs, weight=weight)[0] == "1-2 2-3 4"


@pytest.mark.parametrize("as_frame", [False, True])
def test_ties_can_be_words_under_any_name(links, as_frame):
    assert links("from,to,x|a,b,TRUE|a,c,FALSE|b,c,TRUE", as_frame=as_frame)[0] == "a-b b-c"


def test_a_flag_removes_no_links(links):
    assert links("from,to,kin|a,b,1|b,c,0|c,d,1")[0] == "a-b b-c c-d"
    found, notes = links("from,to,km,kin|a,b,4,1|b,c,2,0|a,c,3,1")
    assert found == "a-b a-c b-c"
    assert "weight=kin links only those with 1" in notes


def test_several_kinds_of_ties_need_a_choice(links):
    with pytest.raises(InputError, match="such as weight=x"):
        links("from,to,x,y|a,b,1,0|a,c,0,1|b,c,1,0")
