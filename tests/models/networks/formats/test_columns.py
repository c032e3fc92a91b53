"""The advice in errors and notes works as typed, in Python and in the shell."""

import re
import shlex
from io import StringIO
from pathlib import Path

import pandas as pd
import pytest
from accord.__main__ import main
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.networks import network

ENDS = [  # rows, and the numbers of nodes and edges that the first advice gives
    ("x,i,j|13,1,2|17,2,3|25,1,3|40,3,4", 4, 4),
    ("id,f 1,f 2|1,2,3|2,3,4|3,4,1|4,1,2", 4, 6),
    ("Who?,none,Who else?|a,b,c|b,c,d|c,a,b|d,a,b", 4, 5),
    ("name,room|Ann,7|Bob,7|Cy,7", 4, 3),
    ("a,b|0.5,1.5|1.5,2.5|0.5,2.5|2.5,3.5", 4, 4),
]
OF_FILES = [
    ("13 1 2|17 2 3|25 1 3|40 3 4", 4, 4),
    ("1,Anna|2,Anna", 3, 2),
    ("id,label|a,x|b,x", 3, 2),
    ("source,weight|A,2|A,3", 3, 2),
    ("3 1 4 12 2 1|2 5 3 1 7 8|1 2 7 1 2 3", 4, 3),
]
OTHERS = [  # rows, the advice, and the numbers of nodes and edges
    ("from,to,weight|a,b,x|b,c,2", "weight=none", 3, 2),
    ("from,to,weight|a,b,-1|b,c,2|c,a,1", "where='weight > 0'", 3, 2),
    ("from,to,x,y|a,b,1,0|a,c,0,1|b,c,1,0", "weight=x", 3, 2),
    ("from,to,x,y|a,b,1,0|a,c,0,1|b,c,1,0", "weight=none", 3, 3),
    ("from,to|a,b|b,c|c,", "nobody='NA'", 3, 2),
    ("from,to|a,b|b,c|d,e", "connected='giant'", 3, 2),
    ("from,to|a,b|b,c|d,e", "connected='any'", 5, 3),
]


@pytest.fixture(autouse=True)
def _in_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def refusal(given):
    with pytest.raises(InputError) as error:
        network(given)
    return str(error.value)


def saved(rows, request):
    name = f"my links {abs(hash(request.node.name))}.csv"
    Path(name).write_text(rows.replace("|", "\n") + "\n")
    return name


def run(*words):
    with pytest.raises(SystemExit) as end:
        main([*words])
    assert not end.value.code


@pytest.mark.parametrize(("rows", "n", "m"), ENDS + OF_FILES)
def test_advice_on_the_ends(rows, n, m, request, capsys):
    advice = re.search(r'network=".*?\)"', refusal(saved(rows, request)))[0]
    found = eval(f"Averaging({advice})", {"Averaging": Averaging}).network
    assert (found.n, found.m) == (n, m)
    run("show", shlex.split(advice)[0].removeprefix("network="))
    assert f"{n} nodes, {m} edges" in capsys.readouterr().out


def test_advice_works_in_a_sweep_that_can_be_resumed(request, capsys):
    advice = re.search(r'network=".*?\)"', refusal(saved(ENDS[1][0], request)))[0]
    run(*shlex.split(f"sweep averaging {advice} --replicates 1 --out results"))
    assert "4 nodes, 6 edges" in "".join(capsys.readouterr())
    run("resume", "results")


@pytest.mark.parametrize(("rows", "n", "m"), ENDS)
def test_advice_on_the_ends_of_a_data_frame(rows, n, m):
    frame = pd.read_csv(StringIO(rows.replace("|", "\n")))
    advice = re.search(r"use (source=.*?)(?: or |\. Header)", refusal(frame))[1]
    found = eval(f"network(frame, {advice})", {"network": network, "frame": frame})
    assert (found.n, found.m) == (n, m)


@pytest.mark.parametrize(("rows", "advice", "n", "m"), OTHERS)
def test_other_advice(rows, advice, n, m, request, capsys):
    file, frame = saved(rows, request), pd.read_csv(StringIO(rows.replace("|", "\n")))
    key, _, value = advice.partition("=")
    for given in (file, frame):
        assert advice in refusal(given)
        found = network(given, **{key: value.strip("'")})
        assert (found.n, found.m) == (n, m)
    run("show", f"file(path={file}, {advice})")
    assert key == "connected" or f"{n} nodes, {m} edges" in capsys.readouterr().out
