import accord
import pytest
from accord.analysis.figures import figure
from accord.analysis.styles.lettering import formulas_in, keep_as_text, keep_in_legend, text_width
from matplotlib.figure import Figure

PRICE = "$5 or 10% of $50"


@pytest.fixture
def ax():
    return Figure().subplots()


def test_dollar_signs_are_drawn_but_powers_of_ten_stay_formulas(ax):
    ax.plot([0, 1], [1, 1000], label=PRICE)
    ax.set_xticks([0, 1], [PRICE, r"a\$b"])
    ax.set(title=PRICE, xlabel="Pay $40 or at most $60.", yscale="log")
    ax.legend()
    keep_as_text(ax.figure)
    ax.figure.draw_without_rendering()
    assert formulas_in(ax.figure) == set()
    assert all(each.get_parse_math() for each in ax.get_yticklabels())
    assert text_width(PRICE, 10) > text_width(PRICE.replace("$", ""), 10)


def test_formulas_on_the_axes_of_the_user_stay(ax):
    result = accord.sweep("averaging", {"traitors": [0, 1], "max_steps": 2}, progress=False)
    ax.set_title(r"$\alpha$", loc="right")
    result.plot(ax=ax)
    result.replay(0).plot(ax=ax, panel=-1)
    assert formulas_in(ax) == {r"$\alpha$"}


def test_a_figure_of_the_user_keeps_its_formulas_but_gets_none_from_the_data(tmp_path):
    @figure(needs=("network",))
    def mine(runs, *, ax):
        ax.plot([0], [0], label=r"$\beta$")
        ax.set(xlabel=r"$\alpha$", ylabel=runs["network"].iloc[0])

    (tmp_path / f"{PRICE}.csv").write_text("source,target\na,b\nb,c\n")
    result = accord.sweep(
        "averaging", {"network": [str(tmp_path / f"{PRICE}.csv")], "max_steps": 1}, progress=False
    )
    page = mine(result)
    assert PRICE in page.axes[0].get_ylabel()
    assert formulas_in(page) == {r"$\alpha$", r"$\beta$"}


def test_a_name_with_an_underscore_is_in_the_legend(ax):
    ax.plot([0], [0])
    ax.errorbar([0], [0], [1], label="_old")
    keep_in_legend(ax)
    assert [each.get_text().strip("\u200b") for each in ax.legend().get_texts()] == ["_old"]
