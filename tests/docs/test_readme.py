"""The examples of the README run, and the README shows what they print and draw."""


def test_the_readme_shows_the_outputs_of_its_examples(check_outputs):
    check_outputs("README.md")
