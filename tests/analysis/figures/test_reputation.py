"""The figure of reputation has a labelled line for each rule, and a title that follows from its points."""

import pandas as pd
from accord.analysis.figures.reputation import reputation
from matplotlib.axes import Axes
from matplotlib.figure import Figure

QUOTA, UNLIMITED = "accusers(q=3, quota=2)", "accusers(q=3, quota=none)"


def drawn(*rows: tuple[str, int, str, float]) -> Axes:
    runs = pd.DataFrame(rows, columns=["reputation", "traitors", "conduct", "honest_gain"])
    ax = Figure().add_subplot()
    reputation(runs.assign(model="market", escrow=False, honest_due=4.0), ax=ax)
    return ax


def words(text: str) -> str:
    return " ".join(text.split())


def test_a_line_goes_through_the_worst_attacks_and_its_label_has_the_last_value() -> None:
    ax = drawn(("own", 2, "breach", -4), ("own", 0, "breach", 4), ("own", 2, "slander", 3))
    assert ax.lines[0].get_xydata().tolist() == [[0, 1], [2, -1]]
    assert [words(each.get_text()) for each in ax.texts] == ["Own experience: \N{MINUS SIGN}100 %"]


def test_the_title_has_the_best_rule_against_the_most_traitors() -> None:
    ax = drawn(
        (QUOTA, 3, "slander", 1),
        (UNLIMITED, 3, "slander", 3),
        ("own", 3, "slander", 2),
        ("own", 0, "slander", 4),
    )
    assert ax.get_title("left").splitlines() == [
        "Against 3 traitors, honest traders keep at most 75 % of their gains",
        "Best rule tried: Ban by 3 accusers, no limit",
    ]
    ax = drawn(("own", 1, "breach", 2))
    assert ax.get_title("left") == "Against 1 traitor, honest traders keep at most 50 % of their gains"
