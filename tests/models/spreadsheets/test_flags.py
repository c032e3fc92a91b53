"""Columns of true and false in a table of people."""

import pickle

import accord
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.core.errors import SettingWarning
from accord.models import Averaging
from accord.models.networks.stored import _read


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
    assert [bool(answer) for answer in read_answers(village)] == [False, True, False, False]
    assert [agent.label for agent in village.at if agent.is_traitor] == ["b"]


def test_a_flag_equals_both_its_truth_value_and_its_string(tmp_path):
    file = tmp_path / "people.csv"
    file.write_text("name,insured\na,FALSE\nb,true\nc,\nd,false\n", encoding="utf-8")
    answers = read_answers(accord.Society(parties=file, rng=1))
    no, yes, missing, other_no = pickle.loads(pickle.dumps(answers))

    for same in (False, np.False_, 0, "FALSE", other_no):
        assert (no == same, no != same) == (True, False)
    for different in (True, 2, "false", "", None, yes):
        assert (no == different, no != different) == (False, True)
    assert {"FALSE": 3, "true": 5}[no] == 3
    assert missing is None


def test_sum_counts_flags_and_strings_still_join_them():
    answers = read_answers(build_village([True, False, True, True]))
    assert (sum(answers), sum(answers, 0.5), "is " + answers[1]) == (3, 3.5, "is False")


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


def test_networkx_can_write_a_network_with_flags():
    graph = build_village([False, True, False, False], network="path(n=4)").initial_network.to_networkx()
    assert "".join(nx.generate_graphml(graph)).count(">False<") == 3
