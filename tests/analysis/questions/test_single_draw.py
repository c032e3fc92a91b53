"""A sensitivity analysis warns if it ranks the parameters by a single random draw."""

import pytest
from accord import sensitivity
from accord.agents import SettingWarning
from accord.agents.language.scripted import scripted_server

pytestmark = pytest.mark.usefixtures("blank_figures")

FACTORS = {"network": "complete", "network.n": [4, 5, 9]}


@pytest.mark.heavy
def test_a_random_response_needs_replicates(tmp_path):
    with pytest.warns(SettingWarning, match="replicates=10") as caught:
        found = sensitivity("averaging", FACTORS, "initial_mean", samples=8, replicates=1, out=tmp_path)
    assert [warning.filename for warning in caught] == [__file__]
    assert "one replicate" in found.report.first_screen.answer[0]
    assert found.report.read_text().count("single random draw") == str(found).count("single random draw") == 1

    by_default = sensitivity("averaging", FACTORS, "initial_mean", samples=8, out=tmp_path)
    assert by_default.result.replicates == 10
    assert not by_default.cautions


def test_a_response_without_chance_needs_none(tmp_path):
    assert not sensitivity("averaging", FACTORS, "edges", samples=8, replicates=1, out=tmp_path).cautions


def test_a_users_model_is_not_tried(analysed):
    assert "if the model is random" in analysed.cautions[0]


@pytest.mark.heavy
@pytest.mark.parametrize(("replicates", "expected"), [(None, 1), (2, 2)])
def test_a_language_model_at_any_point_gets_one_replicate(replicates, expected, tmp_path):
    factors = {"tactic": ["time-dependent", "language-model(model=scripted)"], "deadline": [2, 3]}
    with scripted_server():
        found = sensitivity("negotiation", factors, "steps", samples=8, replicates=replicates, out=tmp_path)
    assert found.result.replicates == expected
