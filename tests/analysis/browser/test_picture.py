import matplotlib as mpl
import pytest
from accord import sweep
from accord.analysis.browser.picture import offered, picture
from accord.core.errors import InputError
from accord.experiments import Result


@pytest.fixture(scope="module")
def result() -> Result:
    """Return runs that the figure `disagreement` can show."""
    return sweep("averaging", {"network": ["petersen", "ring(n=5)"]}, replicates=2)


@pytest.mark.heavy
def test_a_figure_of_some_runs_is_an_image(result: Result) -> None:
    before = dict(mpl.rcParams)
    whole = picture(result, "disagreement")
    assert whole.startswith(b"\x89PNG")
    assert picture(result.only([0, 1]), "disagreement") != whole
    assert b"<svg" in picture(result, "disagreement", "svg")
    assert dict(mpl.rcParams) == before


def test_a_figure_that_does_not_fit_says_why(result: Result) -> None:
    with pytest.raises(InputError, match=r"Message cost does not fit these runs: .*needs"):
        picture(result, "message-cost")
    with pytest.raises(InputError, match="unknown figure"):
        picture(result, "../../etc")


@pytest.mark.heavy
def test_only_figures_that_fit_are_offered_and_those_of_the_study_come_first(result: Result) -> None:
    assert offered(result) == (
        [],
        ["disagreement", "opinion-network", "rule-tolerance", "tolerance-map", "trajectories"],
    )
    result.manifest["study"] = {"figures": ["trajectories", "no-longer-there", "efficiency", "disagreement"]}
    own, others = offered(result)
    assert own == ["trajectories", "disagreement"]
    assert "disagreement" not in others
