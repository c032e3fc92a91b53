"""Several relations in a DL or Pajek file are refused with their names, and one can be chosen."""

import ast
import re

import pytest
from accord import InputError
from accord.models import Averaging
from accord.models.networks.files import read

FIRST = [[0, 2, 0], [0, 0, 1], [0, 0, 0]]
SECOND = [[0, 0, 3], [0, 0, 4], [3, 4, 0]]
FORMS = {
    "matrix.dl": 'DL N=3 NM=2 LEVEL LABELS: "{}" "{}" DATA:\n0 2 0\n0 0 1\n0 0 0\n0 0 3\n0 0 4\n3 4 0\n',
    "list.dl": 'DL N=3 NM=2 FORMAT=EL1 LEVEL LABELS: "{}" "{}" DATA:\n1 2 2\n2 3\n!\n1 3 3\n3 1 3\n2 3 4\n3 2 4\n',
    "sections.net": '*Vertices 3\n*Arcs :1 "{}"\n1 2 2\n2 3\n*Edges :2 "{}"\n1 3 3\n2 3 4\n',
    "lines.net": '*Vertices 3\n*Arcs :1 "{}"\n*Arcs :2 "{}"\n*Arcs\n1: 1 2 2\n2 3\n*Edges\n2: 1 3 3\n2: 2 3 4\n',
    "matrix.net": '*Vertices 3\n*Matrix :1 "{}"\n0 2 0\n0 0 1\n0 0 0\n*Matrix :2 "{}"\n0 0 3\n0 0 4\n3 4 0\n',
    "project.paj": "*Network {}\n*Vertices 3\n*Arcs\n1 2 2\n2 3\n*Network {}\n*Vertices 3\n*Edges\n1 3 3\n2 3 4\n",
}


@pytest.fixture(params=FORMS)
def write(request, tmp_path):
    def write_file(first="trusts", second="avoids"):
        file = tmp_path / f"wave 1, (new) {request.param}"
        file.write_text(FORMS[request.param].format(first, second))
        return str(file)

    return write_file


def list_entries(network):
    return network.adjacency.toarray().tolist()


@pytest.mark.parametrize(
    "names",
    [("trusts", "avoids"), ("Ann's, old", "1990"), ("weight", "b"), ("none", "b"), ("a", "a"), ("2", "1")],
)
def test_the_refusal_names_all_relations_and_a_setting_that_reads_the_first(write, names):
    with pytest.raises(InputError, match=re.escape(f"({', '.join(names)})")) as error:
        read(write(*names))
    (typed,) = re.findall(r'network=(".*")$', str(error.value))
    assert list_entries(Averaging(network=ast.literal_eval(typed), rng=1).network) == FIRST


@pytest.mark.parametrize("weight", ["avoids", "2"])
def test_the_chosen_relation_has_its_own_weights_and_directions(write, weight):
    network = read(write(), weight=weight)
    assert (list_entries(network), network.directed) == (SECOND, False)


@pytest.mark.parametrize(
    ("options", "told"),
    [
        ({"weight": "loves"}, r"\(trusts, avoids\), and 'loves' does not identify one"),
        ({"weight": None}, "which also reads its weights; weight=none needs a file with only one"),
        ({"directed": True}, r"weight=trusts, directed=true\)"),
    ],
)
def test_the_refusal_follows_the_settings(write, options, told):
    with pytest.raises(InputError, match=told):
        read(write(), **options)


@pytest.mark.parametrize(
    "text",
    ['*Vertices 2\n*Arcs :4 "trusts"\n2 1 3\n', "DL N=2 FORMAT=EL1 LEVEL LABELS: trusts DATA:\n2 1 3\n"],
)
@pytest.mark.parametrize("weight", ["weight", "trusts"])
def test_a_single_relation_needs_no_choice(tmp_path, text, weight):
    (tmp_path / "a.txt").write_text(text)
    assert list_entries(read(str(tmp_path / "a.txt"), weight=weight)) == [[0, 0], [3, 0]]
