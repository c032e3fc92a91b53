"""Witnesses that disagree: `observations` in `spread`, and the mechanism `signed-median`."""

from math import inf, nan

import accord
import numpy as np
import pytest
from accord.agents.mechanisms import mechanisms
from accord.analysis.subjects.ledger_reasons import Reasons
from accord.core.errors import InputError, SettingWarning
from accord.models import PriceLedger
from accord.models.dissemination import playing
from accord.models.messages.channels import Channel

pytestmark = pytest.mark.quick

PANEL = {1: 41, 2: 44, 3: 52, 4: 59, 5: 73}


class Follower(accord.Server):
    def step(self):
        prices = [self.opinion] if self.is_witness else [mail.value for mail in self.inbox]
        if self.decision is None and prices:
            self.decide(prices[0])
            self.say(prices[0])


class Rounder(accord.Server):
    def step(self):
        self.decide(50)


class Prover(accord.Server):
    def step(self):
        if self.is_witness and self.decision is None:
            self.decide(self.opinion)
            self.say(self.opinion, data=self.proof)
        for mail in self.inbox:
            if accord.Ledger.check(self.root, 0, mail.value, mail.data):
                self.decide(mail.value)


class SlowLies(Channel):
    def route(self, rng, now, sender, receiver, message, times):
        return (now + (9 if sender > 5 else 1),)


@pytest.fixture(params=["plain", "fast"])
def both_paths(request, monkeypatch):
    if request.param == "fast":
        pytest.importorskip("numba")
    monkeypatch.setattr(playing, "are_arrays_worthwhile", lambda *_: request.param == "fast")


def build_society(network, conducts=None, **settings):
    """Return a society in which a number stands for a stubborn liar."""
    society = accord.Society(network=network, rng=3, **settings)
    for node, conduct in (conducts or {}).items():
        society.at[node].conduct = conduct if isinstance(conduct, str) else f"stubborn(value={conduct})"
    return society


def list_entries(society, mechanism, seen, other_witnesses=(), **switches):
    observations = {society.at[node]: value for node, value in seen.items()}
    witnesses = [society.at[node] for node in (*seen, *other_witnesses)]
    ledger = society.spread(50, witnesses, mechanism, prices=(0, 100), observations=observations, **switches)
    return list(ledger.values())


@pytest.mark.parametrize("head_start", [True, False])
def test_averaging_interpolates_between_observations_and_lies(both_paths, head_start):
    entries = list_entries(
        build_society("path(n=8)", {7: 97}), "averaging", {0: 20, 3: 41}, head_start=head_start
    )
    assert entries == pytest.approx([20, 27, 34, 41, 55, 69, 83, 50], abs=0.01)


@pytest.mark.parametrize(("lies", "entry"), [({}, None), ({6: 57}, 57), ({5: 90, 6: 90}, 90)])
def test_only_liars_complete_a_quorum(both_paths, lies, entry):
    society = build_society("complete(n=7)", lies)
    seen = {0: 48, 1: 51, 2: 57}
    assert list_entries(society, "quorum", seen)[:5] == [48, 51, 57, entry, entry]
    assert list_entries(society, "signed-quorum", seen)[:5] == [48, 51, 57, None, None]


@pytest.mark.parametrize(
    ("lie", "trim", "entry"),
    [(100, 0.5, 59), (0, 0.5, 44), ("silent", 0.5, 52), (100, 0.15, 65.6), (100, 0, 67)],
)
def test_the_hub_records_a_trimmed_mean(both_paths, lie, trim, entry):
    society = build_society("star(n=8)", {6: lie, 7: lie})
    assert list_entries(society, f"signed-median(trim={trim})", PANEL, [6, 7])[0] == entry


@pytest.mark.slow
def test_four_liars_move_the_median_to_the_seventh_of_nine_observations(both_paths):
    """This order statistic is 45 + 10 Beta(7, 3). Correct code fails for fewer than one seed in 1,000."""
    liars = range(10, 14)
    society = build_society("star(n=14)", dict.fromkeys(liars, 100))
    panels = np.random.default_rng(1).uniform(45, 55, (150, 9))
    entries = [
        list_entries(society, "signed-median", dict(enumerate(panel, 1)), liars)[0] for panel in panels
    ]
    assert entries == np.sort(panels)[:, 6].tolist()
    assert np.mean(entries) == pytest.approx(52, abs=0.45)
    assert np.var(entries) == pytest.approx(21 / 11, abs=0.85)


@pytest.mark.parametrize(("mechanism", "last"), [("signed-median", None), ("signed-median(size=2)", 76)])
def test_a_liar_cuts_off_votes(both_paths, mechanism, last):
    entries = list_entries(build_society("path(n=7)", {4: 90}), mechanism, {1: 31, 2: 38, 3: 47, 5: 62}, [4])
    assert entries == [42.5, 31, 38, 47, 50, 62, last]


@pytest.mark.parametrize(
    ("count", "trim", "dropped"), [(16, 0.25, 4), (10, 0.25, 3), (50, 0.29, 15), (1, 0.5, 0)]
)
def test_halves_are_rounded_up(count, trim, dropped):
    values = np.arange(count) ** 2 / 30
    society = build_society(f"star(n={count + 1})")
    entries = list_entries(society, f"signed-median(trim={trim})", dict(enumerate(values, 1)))
    assert entries[0] == pytest.approx(values[dropped : count - dropped].mean())


def test_an_equivocating_witness_splits_the_servers_within_the_honest_range():
    society = build_society("complete(n=7)", {5: "equivocating"})
    entries = list_entries(society, "signed-median", {1: 41, 2: 44, 3: 52, 4: 59}, [5])
    assert (entries[0], entries[6]) == (44, 52)


def test_a_late_lie_revises_a_full_ledger():
    society = build_society("star(n=8)", {6: 100, 7: 100}, channel=SlowLies())
    assert list_entries(society, "signed-median", PANEL, [6, 7], lies_use_channel=True)[0] == 59


@pytest.mark.slow
@pytest.mark.parametrize(
    "mechanism", ["averaging", "quorum(size=1)", "signed-quorum", "signed-median", Follower]
)
@pytest.mark.parametrize("channel", ["loss(p=0)", "uniform(low=2, high=4)"])
@pytest.mark.parametrize(
    ("conduct", "entries"),
    [("honest", [21, 21]), ("crash(at=1)", [21, 21]), ("misreport(factor=1.5)", [50, 75])],
)
def test_only_liars_ignore_their_observations(both_paths, mechanism, channel, conduct, entries):
    society = build_society("path(n=2)", {0: conduct}, channel=channel)
    assert list_entries(society, mechanism, {0: 21}, lies_use_channel=True) == pytest.approx(
        entries, abs=0.01
    )


@pytest.mark.parametrize("mechanism", ["averaging", "trimmed-averaging"])
@pytest.mark.parametrize("head_start", [True, False])
def test_both_paths_average_observations_alike(monkeypatch, mechanism, head_start):
    pytest.importorskip("numba")
    society = build_society("torus(rows=3, columns=4)", {1: "crash(at=0)", 2: 90, 5: "crash(at=2)"})
    monkeypatch.setattr(playing, "are_arrays_worthwhile", lambda *_: False)
    plain = list_entries(society, mechanism, PANEL, [9], head_start=head_start)

    monkeypatch.setattr(playing, "are_arrays_worthwhile", lambda *_: True)
    monkeypatch.delattr(playing, "Rounds")
    assert list_entries(society, mechanism, PANEL, [9], head_start=head_start) == plain


@pytest.mark.parametrize("mechanism", [*mechanisms, Prover])
def test_observations_of_the_price_change_nothing(mechanism):
    society = build_society("complete(n=5)", {4: 90})
    assert list_entries(society, mechanism, {0: 50}, [1]) == list_entries(society, mechanism, {}, [0, 1])


@pytest.mark.parametrize("mechanism", ["merkle", Prover])
def test_a_root_commits_to_one_value(mechanism):
    with pytest.raises(InputError, match="commits to one value"):
        list_entries(build_society("path(n=2)"), mechanism, {0: 21})


def test_a_server_that_abandons_its_observation_causes_a_warning():
    with pytest.warns(SettingWarning, match="other than its observation"):
        assert list_entries(build_society("path(n=2)"), Rounder, {0: 21}) == [21, 50]


@pytest.mark.parametrize("value", [nan, inf, -1, 100.5, None, "41"])
def test_an_observation_must_be_a_number_in_the_range(value):
    with pytest.raises(InputError, match=r"observations\[agent 1\]=.* is not a number within prices"):
        list_entries(build_society("path(n=2)"), "averaging", {1: value})


def test_observations_must_belong_to_witnesses():
    society = build_society("path(n=2)")
    mistakes = {"not a witness": {society.at[1]: 41}, "not an agent": {0: 41}, "not a mapping": [41]}
    for message, observations in mistakes.items():
        with pytest.raises(InputError, match=message):
            society.spread(50, society.at[:1], "averaging", prices=(0, 100), observations=observations)


def test_a_mapping_of_witnesses_causes_a_warning_if_its_values_are_lost():
    society = build_society("path(n=2)")
    seen = {society.at[0]: 21}
    assert society.spread(50, seen, "signed-median", prices=(0, 100), observations=seen)[society.at[1]] == 21
    with pytest.warns(SettingWarning, match="ignores the values"):
        assert society.spread(50, seen, "signed-median", prices=(0, 100))[society.at[1]] == 50


@pytest.mark.parametrize(
    ("size", "true_share", "ending"),
    [
        (3, 1, "the median of 3 signed votes from servers 1, 2 and 3. It ignored server 3 as too extreme."),
        (4, 0, "It has 3 signed votes, but needs 4."),
    ],
)
def test_price_ledger_runs_and_explains_the_median(size, true_share, ending):
    settings = {"network": "star(n=4)", "witnesses": [1, 2, 3], "conduct": {3: "misreport"}, "pairs": 1}
    model = PriceLedger(mechanism=f"signed-median(size={size})", **settings, rng=1).run()
    assert model.outcome()["true_share"] == true_share
    assert Reasons(model).explain_server(0).endswith(ending)
