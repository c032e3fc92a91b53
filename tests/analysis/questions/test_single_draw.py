"""A sensitivity analysis warns if it ranks the parameters by a single random draw."""

import pytest
from accord import sensitivity
from accord.agents import SettingWarning

pytestmark = pytest.mark.usefixtures("blank_figures")

FACTORS = {"network": "complete", "network.n": [4, 5, 9]}


@pytest.mark.heavy
def test_a_random_response_needs_replicates(tmp_path):
    with pytest.warns(SettingWarning, match="replicates=10") as caught:
        found = sensitivity("averaging", FACTORS, "initial_mean", samples=8, out=tmp_path)
    assert [warning.filename for warning in caught] == [__file__]
    assert "one replicate" in found.report.first_screen.answer[0]
    assert found.report.read_text().count("single random draw") == str(found).count("single random draw") == 1

    assert not sensitivity(
        "averaging", FACTORS, "initial_mean", samples=8, replicates=10, out=tmp_path
    ).cautions


def test_a_response_without_chance_needs_none(tmp_path):
    assert not sensitivity("averaging", FACTORS, "edges", samples=8, out=tmp_path).cautions


def test_a_users_model_is_not_tried(analysed):
    assert "if the model is random" in analysed.cautions[0]
