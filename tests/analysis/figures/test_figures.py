"""Contract of every figure: it draws one run and many, with labels and a legend, and names missing columns."""

import re
from collections.abc import Callable
from contextlib import suppress
from functools import cache
from io import BytesIO
from typing import Any

import matplotlib as mpl
import pandas as pd
import pytest
from accord import Result, named, sweep
from accord.analysis.figures import Figure, figures
from accord.analysis.runs.frames import select_finished_runs
from accord.analysis.runs.scenarios import described, join_run_settings
from accord.core.errors import InputError
from accord.models.catalogue import models
from matplotlib.axes import Axes
from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.collections import QuadMesh
from matplotlib.figure import Figure as Page
from matplotlib.text import Text

PANELS: dict[str | None, set[str]] = {
    "network": {"Complete (n = 6)", "Petersen"},
    "topology": {"Circulant (n = 9)", "Torus (rows = 3, columns = 3)"},
    "rule": {"Linear", "W-MSR", "Median"},
    "protocol": {"Ben-Or", "Bracha"},
    "game": {"Bluff (share = 0.4)", "Bluff (share = 0.6)"},
    "nodes": {"n = 6", "n = 7"},
    "traitors": {"0 traitors", "1 traitor"},
    "cost": {"Messages per command", "Rounds to the answer", "Bytes per command"},
    "quantity": set(),
    "quota": {"Majority", "Unanimity"},
    "deadline": {"10 rounds", "20 rounds"},
    "matching": {"Replacement (rounds = 5)", "Leaving"},
    "trader": {"Zero-intelligence", "Truthful"},
    "loss": {"p = 0.2", "p = 0.5"},
    "kind": {"Constant", "Sensor"},
    "rival_offers": {"Told", "Signed"},
    "conduct": set(),
    "places": set(),
    "shown": {"Variance of waiting time", "Transfers or messages per turn"},
    "against": {"By number of shards", "By risk"},
    "quality": {
        "Transactions per round",
        "Rounds until final",
        "Messages per transaction",
        "Share of stale blocks",
        "Share of safe runs",
        "Share of live runs",
    },
    "side": {"Traitors", "Honest traders"},
    "forwarding": {"With proofs", "Without proofs"},
    "who": {"All", "Honest", "Liars"},
    "tactic": {"Time-dependent (β = 1)", "Equilibrium", "MiCRO"},
    "liars": {
        f"{conduct} traitors, {who}"
        for conduct in ("Silent", "Colluding")
        for who in ("honest proposer", "one of whom proposes")
    },
    "setting": {
        "0 traitors,\nLinear, ring (n = 6)",
        "1 traitor,\nLinear, ring (n = 6)",
        "1 traitor,\nW-MSR, ring (n = 6)",
        "1 traitor,\nW-MSR, complete (n = 6)",
    },
    "compared": {"One defence missing", "One defence alone"},
    "measured": {"Throughput in commands per round", "Mean latency in rounds"},
    "tax": {"Tax = 0", "Tax = 0.01"},
    "institution": {
        "Smith",
        "Gode-Sunder (market = 3)",
    },  # there is one institution, so the rows have the titles
    "panel": {"Period 1", "Period 2"},
    "group": set(),  # equal members are one group
    "domain": set(),
    None: set(),
}
LEDGERS = {"HotStuff", "PBFT"}
CODE_OR_HINT = re.compile(r"[A-Za-z]_[A-Za-z]|\w=\w|[a-z]{2}[.(][a-z]|`|See also|; (use|add|try) ")


@pytest.fixture(params=list(figures))
def figure(request: pytest.FixtureRequest) -> Figure:
    return figures[request.param]


@pytest.fixture
def ax() -> Axes:
    return Page().add_subplot()


@pytest.fixture
def own(
    figure: Figure,
    result: Result,
    agreements: Result,
    matchings: Result,
    bounded: Result,
    loads: Result,
    legislatures: Result,
    taxes: Result,
    talks: Result,
    rivalries: Result,
    markets: Result,
    bluffers: Result,
    jobs: Result,
    settlements: Result,
    sweeps: tuple[Result, ...],
) -> Result:
    """Runs of a model that the figure applies to."""
    if figure is figures["alternatives"]:
        return rivalries
    if figure is figures["stable-prices"]:
        return jobs
    if figure is figures["incentives"]:
        return bluffers
    if figure in (figures["reputation"], figures["collusion"], figures["lie-effects"]):
        return markets
    if figure is figures["deterrence"]:
        return sweep("market", {"traitors": [0, 1], "periods": 1, "conduct": "breach"}, replicates=2)
    if figure is figures["condition-number"]:
        return sweep("averaging", {"network": ["ring(n=5)", "star(n=6)"], "weights": "best-constant"})
    if figure is figures["gode-sunder"]:
        return sweep("market", {"valuation": "gode-sunder", "periods": 1}, replicates=2)
    if figure is figures["price-averaging"]:
        return settlements
    if figure is figures["clusters"]:
        return bounded
    if figure is figures["offered-load"]:
        return loads
    if figure is figures["network-gains"]:
        return matchings
    if figure is figures["voting-power"]:
        return legislatures
    if figure is figures["language-models"]:
        return talks
    if figure is figures["gini"] or figure is figures["wealth-distribution"]:
        return taxes
    suited = (each for each in sweeps if set(figure.needs) <= columns_of(figure, each))
    return next(suited, agreements if "protocol" in figure.needs else result)


def columns_of(figure: Figure, result: Result) -> set[str]:
    others = set() if figure.frame == "runs" else {*getattr(result, figure.frame), "conduct", "endowment"}
    return {*result.runs.columns, *others}


@cache
def frame_of(figure: Figure, result: Result, runs: int) -> pd.DataFrame:
    some = select_finished_runs(result.runs).iloc[:runs]
    if figure is figures["incentives"]:  # its rows are pairs of runs
        return figure.cases(result).iloc[:runs]
    if figure in (
        figures["voting-power"],
        figures["gini"],
        figures["alternatives"],
        figures["stable-prices"],
        figures["language-models"],
    ):  # they have own columns
        return figure.cases(result.only(some["run"]))
    return described(some) if figure.frame == "runs" else join_run_settings(result, figure.frame, some)


def pixels(drawn: Page) -> bytes:
    """Draw at a low resolution and without placing the panels, which takes a fraction of the time of a saved file."""
    canvas = FigureCanvasAgg(drawn)
    drawn.set_layout_engine("none")
    drawn.set_dpi(40)
    canvas.draw()
    return bytes(canvas.buffer_rgba())


def scales(ax: Axes) -> list[tuple[str, list[float], list[str]]]:
    """Return the label, the limits and the texts at the ticks of each axis of a drawing."""
    return [
        (
            axis.get_label_text(),
            axis.get_view_interval().tolist(),
            axis.major.formatter.format_ticks(axis.get_majorticklocs()),
        )
        for panel in ax.figure.axes
        for axis in (panel.xaxis, panel.yaxis)
    ]


@pytest.mark.heavy_except("deterrence")
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_draws_many_runs_with_labels_and_a_legend(figure: Figure, own: Result, ax: Axes) -> None:
    frame = frame_of(figure, own, 24)
    before, settings = frame.copy(), dict(mpl.rcParams)
    assert figure(frame, ax=ax) is ax
    pd.testing.assert_frame_equal(frame, before)
    assert dict(mpl.rcParams) == settings
    explained = [ax.get_legend() is not None, len(ax.get_figure().axes) > 1]  # a legend or a colour bar
    assert any(explained)
    if ax.axison:
        assert ax.get_xlabel()
    again = figure(frame, ax=Page().add_subplot())
    assert scales(again) == scales(ax)
    for panel in (*ax.figure.axes, *again.figure.axes):
        panel.set_axis_off()  # ticks take most of the time, and the test of pages renders them
        panel.yaxis.set_visible(False)  # otherwise its ticks are still measured to place the title
    drawn = pixels(ax.get_figure())
    assert len(set(drawn)) > 20  # different values of brightness: something is drawn
    assert pixels(again.get_figure()) == drawn  # the same runs give the same picture


@pytest.mark.heavy_except("alternatives", "disagreement", "negotiation-welfare", "safety-liveness")
def test_draws_one_run_with_its_own_columns_and_without_axes(figure: Figure, own: Result) -> None:
    from matplotlib import pyplot as plt

    repeated = figure in (figures["opinion-network"], figures["network-gains"])
    more = ["step", "seed", "replicate", "network"] if repeated else []
    drawn = figure(frame_of(figure, own, 1)[[*figure.needs, "model", *more]])
    assert drawn.figure.number in plt.get_fignums()
    plt.close(drawn.figure)


@pytest.mark.heavy_except("gode-sunder")
def test_a_page_has_a_panel_for_each_case_and_readable_texts(
    figure: Figure, own: Result, ledgers: Result, contrast: Callable[[Any, Any], float]
) -> None:
    assert figure.caption
    page = figure.page(own)
    titles = {ax.get_title() for ax in page.axes} - {""}
    if len(own.factors.get(str(figure.columns), "several")) == 1:
        assert not titles  # a single panel needs no title
    else:
        assert titles == (
            LEDGERS if own is ledgers and figure.columns == "protocol" else PANELS[figure.columns]
        )
    assert pixels(page)
    maps = [ax for ax in page.axes if any(isinstance(each, QuadMesh) for each in ax.collections)]
    in_cells = {text for ax in maps for text in ax.texts}  # the tests of heat maps check these
    colours = {text.get_color() for text in page.findobj(Text) if text.get_text() and text not in in_cells}
    assert min(contrast(colour, "white") for colour in colours) >= 4.5


def check_rules_for_print(page: Page) -> None:
    """Check the width, the size of the texts on a page of 6.5 inches, their words, and the fonts of a PDF."""
    file = BytesIO()
    page.savefig(file, format="pdf")
    assert b"/Subtype /Type3" not in file.getvalue()
    assert page.get_figwidth() <= 7.2
    texts = [text for text in page.findobj(Text) if text.get_visible() and text.get_text()]
    assert min(text.get_fontsize() for text in texts) * min(1, 6.5 / page.get_figwidth()) >= 6
    words = [text.get_text() for text in texts]
    assert list(filter(CODE_OR_HINT.search, words)) == []


@pytest.mark.heavy_except("gode-sunder", "safety-liveness")
def test_a_page_can_go_into_a_paper(figure: Figure, own: Result) -> None:
    check_rules_for_print(figure.page(own))


@pytest.mark.heavy_except("negotiation", "market")
@pytest.mark.parametrize(
    ("model", "settings"),
    [
        pytest.param("price-ledger", {"conduct": "misreport(factor=1.5)"}, id="price-ledger"),
        pytest.param("negotiation", {"conduct": "bluff(share=0.4)", "domain": "trade"}, id="negotiation"),
        pytest.param("negotiation", {"conduct": "breach", "network": "ring(n=14)"}, id="sessions"),
        pytest.param("market", {"conduct": "breach(p=0.2)", "periods": 2}, id="market"),
        pytest.param("averaging", {"conduct": "stubborn(value=2)", "network": "ring(n=8)"}, id="averaging"),
        pytest.param("generals", {"conduct": "crash(at=2)"}, id="generals"),
        pytest.param("generals", {"network": "complete(n=13)"}, id="sequence-chart"),
        pytest.param("servers", {"conduct": "crash(at=2)", "commands": 2}, id="servers"),
    ],
)
def test_the_plot_of_a_run_can_go_into_a_paper(model: str, settings: dict[str, Any]) -> None:
    check_rules_for_print(models[model](traitors=1, rng=1, **settings).run().plot())


def test_levels_keep_typed_parameters_and_the_users_names() -> None:
    mechanisms = ["trimmed-averaging(f=2)", "quorum(size=2)"]
    networks = named({"near-by": "ring(n=6)", "pH": "star(n=6)"})
    page = figures["ledger-entries"].page(
        sweep("price-ledger", mechanism=mechanisms, network=networks, pairs=1)
    )
    assert [ax.get_title() for ax in page.axes[:2]] == ["near-by", "pH"]
    lines = page.axes[0].lines
    assert [line.get_label() for line in lines] == [
        "Trimmed averaging (f = 2)",
        "Quorum (size = 2)",
    ]


def test_a_users_figure_gets_truetype_fonts(result: Result, ax: Axes) -> None:
    figures["tolerance-map"](result.select(rule="linear", placement="random"), ax=ax)
    file = BytesIO()
    ax.figure.savefig(file, format="pdf")
    assert b"/FontFile2" in file.getvalue()


@pytest.mark.heavy_except("connectivity-threshold", "stable-prices", "trajectories")
def test_draws_or_refuses_runs_of_other_models(
    figure: Figure, own: Result, sweeps: tuple[Result, ...]
) -> None:
    for other in sweeps:
        if other is not own:
            with suppress(InputError):  # anything else is a defect
                figure.page(other)


@pytest.mark.heavy_except("alternatives", "disagreement", "negotiation-welfare", "safety-liveness")
def test_names_the_column_that_is_missing(figure: Figure, own: Result, ax: Axes) -> None:
    frame = frame_of(figure, own, 1)
    for column in figure.needs:
        with pytest.raises(InputError, match=f"'{column}'"):
            figure(frame.drop(columns=column), ax=ax)
    with pytest.raises(InputError, match="rows"):
        figure(frame[:0], ax=ax)


@pytest.mark.heavy
@pytest.mark.parametrize(  # one for each kind of key and of axis
    "figure",
    ["tolerance-map", "tournament", "message-cost", "wealth-distribution", "offers", "coordinated-attack"],
    indirect=True,
)
def test_fits_the_width_of_a_column(figure: Figure, own: Result, flaws: Callable[[Any], list[str]]) -> None:
    with mpl.rc_context({"font.family": "serif"}):
        page = figure.page(own, width=3.4)
    assert page.get_figwidth() == 3.4
    assert flaws(page) == []


def test_a_result_with_one_panel_is_drawn_on_given_axes(result: Result, ax: Axes) -> None:
    figure = figures["tolerance-map"]
    with pytest.raises(
        InputError, match=r"ax is one panel, but figure tolerance-map needs \d, because placement varies"
    ):
        figure(result, ax=ax)
    assert not ax.has_data()
    one = result.select(rule="linear", placement="random")
    assert figure(one, ax=ax) is ax
    assert (
        [each.get_text() for each in ax.texts]
        == [each.get_text() for each in figure(one).axes[0].texts]
        != []
    )


@pytest.mark.heavy
def test_a_frame_is_drawn_with_a_width_and_the_users_colours(
    result: Result, flaws: Callable[[Any], list[str]]
) -> None:
    from matplotlib import pyplot as plt

    figure = figures["disagreement"]
    with mpl.rc_context({"axes.prop_cycle": mpl.cycler(color=["red", "lime"])}):
        ax = figure(figure.cases(result), width=3.4)
    assert ax.figure.get_figwidth() == 3.4
    assert flaws(ax.figure) == []
    assert "#ff0000" in {mpl.colors.to_hex(line.get_color()) for line in ax.lines}
    plt.close(ax.figure)
