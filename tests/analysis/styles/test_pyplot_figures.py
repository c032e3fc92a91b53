"""A user's plots are figures of pyplot, which a notebook shows once. Reports and displays never use pyplot."""

import os
import sys
from io import BytesIO

import accord
import matplotlib.pyplot as plt
import pandas as pd
import pytest
from accord.analysis import threshold_figure, write_fit
from accord.analysis.browser.picture import picture
from accord.analysis.figures import figures
from accord.analysis.questions.attack_report import write_attack
from accord.models import Averaging, Generals

ATTACK = {"protocol": "bracha", "f": 1, "traitors": [0, 1, 2], "conduct": "silent"}


@pytest.fixture(scope="module")
def result():
    return accord.sweep("generals", ATTACK)


@pytest.fixture
def no_pyplot(monkeypatch):
    """Fail if pyplot makes a figure, for which it loads a backend, and may open a window."""
    monkeypatch.setattr(plt, "figure", lambda *_, **__: pytest.fail("pyplot made a figure"))


def check_current(drawn):
    assert plt.gcf() is drawn.figure
    assert len(plt.get_fignums()) == 1
    assert drawn.figure.axes


PLOTS = {
    "run": lambda _: Averaging(network="petersen", rng=1).plot(),
    "chart": lambda _: accord.plot(Generals(rng=1).run()),
    "result": lambda result: result.plot(),
    "catalogue": lambda result: result.plot(figure="message-cost"),
    "called figure": lambda result: figures["message-cost"](result),
    "tolerance": lambda result: accord.plot(result.tolerance()),
}


@pytest.mark.parametrize("name", PLOTS)
def test_pyplot_saves_the_plot(name, result):
    check_current(PLOTS[name](result))
    content = BytesIO()
    plt.savefig(content, dpi=40)
    content.seek(0)
    assert (plt.imread(content)[..., :3] < 0.9).mean() > 0.005


def test_a_plot_leaves_the_users_figures_alone(result):
    _, ax = plt.subplots()
    current = plt.figure()
    result.plot(ax=ax)
    assert plt.gcf() is current
    assert result.plot().figure is plt.gcf()
    assert (len(plt.get_fignums()), current.axes) == (3, [])


@pytest.mark.usefixtures("no_pyplot")
def test_displays_and_the_browser_do_not_use_pyplot(result):
    assert "<img" in Averaging(network="petersen", rng=1)._repr_html_()
    assert picture(result, "message-cost").startswith(b"\x89PNG")


@pytest.mark.usefixtures("no_pyplot", "blank_figures", "no_suggestions")
def test_a_report_does_not_use_pyplot(result, tmp_path):
    result.report(tmp_path)
    assert [*tmp_path.glob("figures/*.png")]


def ask_for_threshold(out):
    found = accord.threshold("generals", "traitors", response="succeeded", factors=ATTACK, runs=30, out=out)
    assert [*out.glob("figures/*.png")]
    return lambda: threshold_figure.draw(found)


def ask_for_sensitivity(out):
    factors = {"discount": "0.5..1", "network.n": [3, 5]}
    found = accord.sensitivity("legislature", factors, "proposer_share", samples=8, replicates=1, out=out)
    found.write()
    return found.plot


def ask_for_fit(out):
    parameters = {"exchange": "savings", "exchange.propensity": "0..0.9", "max_steps": 3}
    found = accord.fit("exchange", parameters, pd.DataFrame({"gini": [0.3]}), runs=100, out=out)
    write_fit(found)
    return found.plot


def ask_for_equilibria(out):
    auction = {"valuation": "private-values(buyers=2)", "institution": "second-price", "trader": "truthful"}
    menu = {"buyer": ["honest", "bluff(share=0.5)"]}
    return accord.incentives("market", auction, menu=menu, budget=0, replicates=5, checks=5, out=out).plot


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
@pytest.mark.parametrize("ask", [ask_for_threshold, ask_for_sensitivity, ask_for_fit, ask_for_equilibria])
def test_an_answer_opens_a_figure_only_on_request(ask, tmp_path):
    plot = ask(tmp_path / "runs")
    assert not plt.get_fignums()
    check_current(plot())


@pytest.mark.heavy
@pytest.mark.usefixtures("no_pyplot", "blank_figures")
def test_the_report_of_an_attack_does_not_use_pyplot(tmp_path):
    factors = {"network": "complete(n=4)", "traitors": 1, "max_steps": 5}
    found = accord.attack("averaging", factors, "final_error", budget=6, replicates=2, checks=2, out=tmp_path)
    write_attack(found, tmp_path)


FIRST_CELL = """
import accord
model = accord.models.Averaging(network="petersen", rng=1)
chart = accord.models.Generals(rng=1).run()
result = accord.sweep("generals", traitors=[0, 1], progress=False)
"""
PICTURES_BY_CELL = {
    "model.plot()": 1,  # pyplot loads its backend only now
    "import matplotlib.pyplot as plt; figure = model.plot()": 1,
    "figure": 1,
    "model.plot();": 1,
    "figure = model.plot(); figure.suptitle('Mine'); figure": 1,
    "model.plot(); plt.show()": 1,
    "display(model.plot()); assert plt.gcf().axes": 1,
    "for _ in range(2): display(model.plot())": 2,
    "model.plot(); model.plot()": 2,
    "model.plot(); plt.close()": 0,
    "chart.plot()": 1,
    "result.plot()": 1,
    "result.plot().figure": 1,
    "model": 0,  # its picture is part of the HTML
    "plt.plot([1, 2])": 1,
}


@pytest.mark.heavy
def test_a_notebook_shows_each_plot_once(tmp_path):
    pytest.importorskip("ipykernel")
    from jupyter_client.manager import KernelManager

    def count_pictures(code):
        messages = []
        reply = client.execute_interactive(code, timeout=100, output_hook=messages.append)
        assert reply["content"]["status"] == "ok", reply["content"]
        assert "error" not in [message["msg_type"] for message in messages]
        formats = [" ".join(message["content"].get("data", ())) for message in messages]
        return sum("image/" in names for names in formats)

    manager = KernelManager(connection_file=str(tmp_path / "kernel.json"))  # it listens only on localhost
    places = {"PYTHONPATH": os.pathsep.join(sys.path), "IPYTHONDIR": str(tmp_path / "ipython")}
    manager.start_kernel(cwd=tmp_path, env={**os.environ, **places, "MPLBACKEND": ""})
    client = manager.client()
    try:
        client.start_channels()
        client.wait_for_ready(timeout=100)
        assert count_pictures(FIRST_CELL) == 0
        assert {code: count_pictures(code) for code in PICTURES_BY_CELL} == PICTURES_BY_CELL
    finally:
        client.stop_channels()
        manager.shutdown_kernel(now=True)
