"""A page runs the present code of the user's files, and shows their errors."""

from uuid import uuid4

import ipyvuetify as vw
import pytest
from accord.analysis.browser import Address, Playback
from accord.analysis.browser.model_page import ModelPage
from accord.analysis.browser.site import SITE, Site
from accord.analysis.browser.small_sweep import SmallSweep
from accord.analysis.browser.watched_code import WatchedCode
from accord.core.errors import InputError
from accord.core.user_classes import OWN
from accord.experiments.designs.own_levels import import_classes_and_rename_levels

from ...waiting import wait_until

VILLAGE = """import accord
from {helper} import pay

class Village(accord.Society):
    def step(self):
        for agent in self.at:
            agent.gain += pay()
"""
RULE = """import accord

class Fixed(accord.agents.Rule):
    def __call__(self, own, heard, weights):
        return 0 * own + 0.3
"""
RUN = Address("village", {"network": "ring(n=4)", "max_steps": "9"})


@pytest.fixture
def helper(tmp_path, monkeypatch):
    """Watch a society, and return the file from which it imports its wage."""
    file = tmp_path / f"wages_{uuid4().hex}.py"
    file.write_text("def pay(): return 3")
    (tmp_path / "village.py").write_text(VILLAGE.format(helper=file.stem))
    site = Site.of(f"{tmp_path / 'village.py'}:Village")
    monkeypatch.setattr(SITE, "models", site.models)
    monkeypatch.setattr(SITE, "code", site.code)
    return file


@pytest.fixture
def rule_file(tmp_path, monkeypatch):
    """Watch the rule "fixed.py:Fixed", and return its file."""
    file = tmp_path / "fixed.py"
    file.write_text(RULE)
    name = import_classes_and_rename_levels(f"{file}:Fixed")
    monkeypatch.setattr(SITE, "models", SITE.models)
    monkeypatch.setattr(SITE, "code", WatchedCode())
    SITE.code.add_parts(name)
    yield file
    del OWN[name]


def find_button(widgets, name):
    buttons = (widget for widget in widgets() if isinstance(widget, vw.Btn))
    return next((button for button in buttons if button.attributes.get("aria-label") == name), None)


def read_alerts(widgets):
    return " ".join(str(widget.children) for widget in widgets() if isinstance(widget, vw.Alert))


def test_only_new_runs_get_an_edit(helper):
    earlier = Playback(SITE.model("village"), RUN)
    SITE.load_edits()
    assert not earlier.is_outdated

    helper.write_text("def pay(): return 7")
    with pytest.raises(InputError, match="press Reset"):
        SmallSweep(earlier, {"traitors": "0"}, 1)
    SITE.load_edits()
    later = Playback(SITE.model("village"), RUN.at(2))
    earlier.go(2)
    assert [run.model.outcome()["honest_gain"] for run in (earlier, later)] == [6, 14]


def test_reset_shows_errors_until_the_file_is_repaired(helper, rendered):
    widgets = rendered(ModelPage(SITE.model("village"), RUN))
    helper.write_text("\n\n\ndef pay(:")
    for _ in range(2):
        find_button(widgets, "Reset").click()
        assert f"{helper.name}, line 4" in read_alerts(widgets)
        assert "village.py, line 2" in read_alerts(widgets)
    assert f"{helper.name}, line 4" in read_alerts(rendered(ModelPage(SITE.model("village"), RUN)))

    helper.write_text("\n\ndef pay(): return 1 / 0")
    find_button(widgets, "Reset").click()
    assert not read_alerts(widgets)
    find_button(widgets, "Play").click()
    wait_until(lambda: read_alerts(widgets) and find_button(widgets, "Play"))
    assert "Step 1 failed: ZeroDivisionError" in read_alerts(widgets)
    assert f"{helper.name}, line 3, in pay" in read_alerts(widgets)


def test_only_the_whole_name_of_a_class_is_watched(rule_file):
    rules = ["fixed.py:Fixed()", "fixed.py:FixedTwice", "unfixed.py:Fixed"]
    runs = [Address("averaging", {"rule": rule}) for rule in rules]
    assert [*map(SITE.code.is_used_by, runs)] == [True, False, False]


def test_a_comparison_loads_the_edit_of_a_class_that_only_a_level_names(rule_file):
    built_in = Playback(SITE.model("averaging"), Address("averaging", {"network": "ring(n=4)"}))
    rule_file.write_text(RULE.replace("0.3", "0.45"))
    sweep = SmallSweep(built_in, {"rule": "fixed.py:Fixed"}, 1)
    list(sweep.compute())
    assert sweep.texts((0,), "value") == ["0.45"]
