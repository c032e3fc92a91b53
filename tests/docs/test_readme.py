"""The examples of the README run, and the README shows what they print and draw."""


def test_the_readme_shows_the_outputs_of_its_examples(check_outputs):
    runs = check_outputs("README.md").names["runs"]

    gains = runs.groupby("mechanism").honest_gain
    assert gains.mean()["quorum"] < 0
    assert gains.min()["merkle"] >= 0  # only false entries cause losses
