"""The examples of the README run, and the README shows what they print and draw."""

from unittest.mock import patch


def test_the_readme_shows_the_outputs_of_its_examples(check_outputs):
    with patch("accord.core.side_effects._install_hooks") as install_hooks:
        runs = check_outputs("README.md").names["runs"]
    install_hooks.assert_not_called()  # the audit hook would stay for the rest of the user's process

    gains = runs.groupby("mechanism").honest_gain
    assert gains.mean()["quorum"] < 0
    assert gains.min()["merkle"] >= 0  # only false entries cause losses
