"""A notebook shows the user's own lines of a traceback, and the debugger keeps all of them."""

from pathlib import Path
from traceback import extract_tb
from types import SimpleNamespace

import accord
import pytest
from accord.models import PriceLedger

pytest.importorskip("IPython")


class Misspelt(accord.Server):
    def step(self):
        self.decide(self.opnion)


class Town(accord.Society):
    def step(self):
        self.at[0].gain += self.opnion


class Interrupted(accord.Server):
    def step(self):
        raise KeyboardInterrupt


@pytest.mark.parametrize("run", [lambda: PriceLedger(mechanism=Misspelt, rng=1).run(), lambda: Town().step()])
def test_a_typo_shows_the_own_lines_and_the_message(run) -> None:
    with pytest.raises(AttributeError) as caught:
        run()
    *frames, message = caught.value._render_traceback_()[0].splitlines()
    assert [place.partition(", line")[0] for place in frames[::2]] == [f"File {__file__}"] * 3
    assert "self.opnion" in frames[-1]
    assert message == f"AttributeError: {caught.value}"
    assert len(extract_tb(caught.tb)) > 3


def test_an_error_in_a_handler_also_shows_the_first_error() -> None:
    class Careful(accord.Society):
        def step(self):
            try:
                self.at[0].gain += self.opnion
            except AttributeError:
                self.at[0].gain /= 0

    with pytest.raises(ZeroDivisionError) as caught:
        Careful().step()
    assert "no attribute 'opnion'" in caught.value._render_traceback_()[0]


def test_an_interrupted_sweep_shows_its_call_and_its_advice() -> None:
    with pytest.raises(KeyboardInterrupt) as caught:
        accord.sweep("price-ledger", mechanism=Interrupted)
    _, call, message = caught.value._render_traceback_()[0].splitlines()
    assert "accord.sweep(" in call
    assert message.startswith("KeyboardInterrupt: stopped; no results are kept")


def test_an_error_of_accord_keeps_its_traceback(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(PriceLedger, "advance", None)
    with pytest.raises(TypeError) as caught:
        PriceLedger(mechanism=Misspelt, rng=1).step()
    assert not hasattr(caught.value, "_render_traceback_")


@pytest.mark.parametrize("mode", ["Context", "Verbose"])
@pytest.mark.parametrize("run", [lambda: PriceLedger(traitors=-1), lambda: Town().step()])
def test_only_the_verbose_mode_shows_the_frames_of_accord(run, mode, monkeypatch: pytest.MonkeyPatch) -> None:
    from IPython.core.ultratb import AutoFormattedTB

    with pytest.raises((accord.InputError, AttributeError)) as caught:
        run()
    shell = SimpleNamespace(InteractiveTB=AutoFormattedTB(mode=mode))
    monkeypatch.setattr("IPython.get_ipython", lambda: shell)
    shown = "".join(caught.value._render_traceback_())

    files = {Path(frame.filename).name for frame in extract_tb(caught.tb)}
    assert len(files) > 1
    assert {file for file in files if file in shown} == (
        files if mode == "Verbose" else {Path(__file__).name}
    )
