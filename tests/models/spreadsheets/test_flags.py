"""Columns of true and false in a table of people."""

import json
import pickle
from dataclasses import replace
from io import BytesIO

import accord
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.core.errors import SettingWarning
from accord.models import Averaging
from accord.models.networks.stored import _read, serialise_networks
from accord.models.networks.topologies.given import Given


def build_village(answers, **settings):
    return accord.Society(parties=pd.DataFrame({"name": [*"abcd"], "insured": answers}), rng=1, **settings)


def read_answers(society):
    return [agent.data["insured"] for agent in society.at]


@pytest.mark.parametrize(
    "answers",
    [
        [False, True, False, False],
        pd.array([False, True, None, False], dtype="boolean"),
        [False, True, np.nan, False],
        ["FALSE", "tRue", "NA", "false"],
    ],
)
def test_only_true_is_true(answers):
    village = build_village(answers, traitors=1, placement="among(True, attribute=insured)")
    assert [answer is True for answer in read_answers(village)] == [False, True, False, False]
    assert [agent.label for agent in village.at if agent.is_traitor] == ["b"]


def test_the_flags_of_a_file_are_booleans(tmp_path):
    file = tmp_path / "people.csv"
    file.write_text("name;insured\na;FALSE\nb; true\nc;\nd;False\n", encoding="utf-8")
    assert repr(read_answers(accord.Society(parties=file, rng=1))) == "[False, True, None, False]"


@pytest.mark.parametrize("answers", [["FALSE", "true", "False"], np.array([False, True, False])])
def test_the_flags_of_a_graph_are_booleans(answers):
    graph = nx.path_graph(4)
    nx.set_node_attributes(graph, dict(enumerate(answers)), "insured")
    assert repr(read_answers(accord.Society(network=graph, rng=1))) == "[False, True, False, None]"


def test_a_placement_can_name_a_flag_as_the_file_spells_it():
    village = build_village(
        ["FALSE", "FALSE", "TRUE", "FALSE"], traitors=1, placement="among('TRUE', insured)"
    )
    assert [agent.label for agent in village.at if agent.is_traitor] == ["c"]


def test_pickled_flags_of_0_14_0_load_as_booleans():
    stored = (
        b"\x80\x04\x95J\x00\x00\x00\x00\x00\x00\x00]\x94(\x8c accord.models.spreadsheets.flags\x94\x8c\x04Flag\x94"
        b"\x93\x94\x8c\x05FALSE\x94\x85\x94\x81\x94h\x03\x8c\x04TRUE\x94\x85\x94\x81\x94e."
    )
    assert repr(pickle.loads(stored)) == "[False, True]"


def test_a_column_with_other_words_has_plain_strings_and_causes_one_warning():
    with pytest.warns(SettingWarning, match="the column 'insured' has 'maybe', 'unknown', so") as caught:
        village = build_village(["true", "false", "maybe", "unknown"])
    assert len(caught) == 1
    assert {*map(type, read_answers(village))} == {str}


def test_other_words_matter_only_if_code_of_the_user_can_read_them():
    class Crook(accord.Traitor):
        def quote(self, listener):
            return 1

    people = pd.DataFrame({"name": [*"abcd"], "insured": [True, False, "unknown", False]})
    assert Averaging.Scenario(parties=people, traitors=1).cautions() == []
    (caution,) = Averaging.Scenario(parties=people, traitors=1, conduct=Crook).cautions()
    assert "'unknown'" in caution


def test_a_stored_network_keeps_its_flags(tmp_path):
    network = build_village([False, True, False, False], network="path(n=4)").initial_network
    result = accord.sweep("averaging", network=network, max_steps=500, seed=1, out=tmp_path)
    (file,) = (result.folder / "networks").iterdir()
    assert _read(file, "stored").attributes["insured"] == (False, True, False, False)


def test_a_network_of_0_14_0_has_booleans_and_keeps_its_checksum_in_a_new_folder(tmp_path):
    texts = ("FALSE", "TRUE", None)
    as_text = replace(accord.models.networks.network("path(n=3)"), attributes={"insured": texts})
    ((name, content),) = serialise_networks([as_text]).items()
    arrays = dict(np.load(BytesIO(content)))
    details = json.loads(arrays["details"].tobytes()) | {"flags": ["insured"]}
    np.savez(tmp_path / name, **arrays | {"details": np.frombuffer(json.dumps(details).encode(), np.uint8)})

    for _ in ("old folder", "new folder"):
        stored = _read(tmp_path / name, "stored")
        assert stored.attributes["insured"] == (False, True, None)
        assert Given(stored).canonical() == Given(as_text).canonical()
        (tmp_path / name).write_bytes(serialise_networks([stored])[name])


def test_networkx_can_write_a_network_with_flags():
    graph = build_village([False, True, False, False], network="path(n=4)").initial_network.to_networkx()
    assert "".join(nx.generate_graphml(graph)).count(">False<") == 3
