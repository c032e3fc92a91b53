"""Each scene shows what its text says: the numbers in the text come from its run, and a condition states its idea."""

import re
from dataclasses import replace
from functools import cache
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.agents.errors import InputError
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import Scene, Side, named, scenes, scenes_of, side_of, views_in
from accord.models.catalogue import models
from accord.models.records import Detail


class Run:
    """A finished run, with short names for what the conditions need."""

    def __init__(self, side: Side) -> None:
        kind = models[side.run.model]
        record = (Detail.STEPS, Detail.PARTIES, Detail.OPERATIONS, Detail.LEADERS)
        self.model: Any = kind(side.run.scenario(kind), rng=side.run.seed, record=record)
        self.model.run()
        self.out = self.model.outcome()
        self.n = self.model.clock  # number of steps

    def __getitem__(self, key):
        return self.out[key]

    @property
    def bans(self):  # period of each ban in a market
        return [each.period for each in self.model.community.accusations if each.bans]

    def v(self, name):  # verdict of a property: held, violated or inconclusive
        return str(getattr(self.model.verdict, name))

    def at(self, name):  # step that decided the property
        return self.model.verdict[name].step

    def steps(self, column, step):  # value of a column in a step
        frame = pd.DataFrame(self.model.step_columns())
        return float(frame.loc[frame["step"] == step, column].iloc[0])

    def first(self, column, test):  # first step in which a column passes a test
        frame = pd.DataFrame(self.model.step_columns())
        return int(frame.loc[frame[column].map(test), "step"].iloc[0])

    def parties(self, column):  # last values of all parties, by name
        frame = pd.DataFrame(self.model.party_columns())
        frame = frame[frame["step"] == frame["step"].max()]
        return frame.set_index("label")[column]


# a condition on the run of each scene, and one on its counterpart (c), compared with the run (r)
CHECKS = {
    "one-stubborn-family": (
        lambda r: r["value"] > 1.99 and r.v("validity") == "violated",
        lambda c, r: c.v("validity") == "held" and c.v("agreement") == "violated",
    ),
    "trimming-needs-friends": (
        lambda r: r.v("agreement") == "held" and r.v("validity") == "held",
        lambda c, r: c.v("agreement") != "held" and c["final_high"] - c["final_low"] > 0.4,
    ),
    "bridge-person": (
        lambda r: r.v("agreement") == "violated" and r["final_high"] - r["final_low"] > 0.2,
        lambda c, r: c.v("agreement") == "held",
    ),
    "two-camps": (
        lambda r: r.v("agreement") == "violated" and len(set(r.parties("opinion").round(3))) == 2,
        lambda c, r: c.v("agreement") == "held",
    ),
    "minority-wins": (
        lambda r: r["value"] == 1 and r["initial_mean"] < 0.4,
        lambda c, r: c["value"] == 0 and c["initial_mean"] < 0.4,
    ),
    "small-push": (
        lambda r: r.v("agreement") == "violated" and r["range"] > 0.15,
        lambda c, r: c.v("agreement") == "held",
    ),
    "agree-and-drift": (
        lambda r: r.v("agreement") == "held" and r["mean_error"] > 1,
        lambda c, r: c.v("agreement") == "held" and c["mean_error"] < 0.11,
    ),
    "growing-push": (
        lambda r: r.v("agreement") == "violated" and r["range"] > 0.01,
        lambda c, r: c.v("agreement") == "held",
    ),
    "stubborn-meeting-point": (
        lambda r: r["shift"] > 1.9 and r.v("validity") == "violated",
        lambda c, r: c.v("agreement") == "held" and c.v("validity") == "held",
    ),
    "safe-but-split": (
        lambda r: r.v("validity") == "held" and r.v("agreement") == "violated",
        lambda c, r: c.v("agreement") == "held" and c.v("validity") == "held",
    ),
    "median-fails-in-florence": (
        lambda r: r.v("validity") == "violated" and r["final_range"] > 1.5,
        lambda c, r: c.v("validity") == "held",
    ),
    "traitor-owns-optimum": (
        lambda r: r.v("agreement") == "held" and r["distance"] > 5,
        lambda c, r: c.v("optimality") == "held",
    ),
    "almost-optimal": (
        lambda r: r.v("optimality") == "violated" and r["distance"] > 0.4,
        lambda c, r: c.v("optimality") == "held",
    ),
    "trimmed-learning": (
        lambda r: r["excess_loss"] < 0.02,
        lambda c, r: c["excess_loss"] > 0.3,
    ),
    "robots-scatter": (
        lambda r: r["groups"] >= 5 and r.v("agreement") == "violated",
        lambda c, r: c["groups"] == 1 and c.v("agreement") == "held",
    ),
    "one-robot-leads": (
        lambda r: (r.model.velocities > 0).all() and r["order"] > 0.99,
        lambda c, r: not (c.model.velocities > 0).all() and c["order"] > 0.95,
    ),
    "noise-breaks-flock": (
        lambda r: r["order"] < 0.4,
        lambda c, r: c["order"] > 0.95,
    ),
    "polite-robots": (
        lambda r: r.v("agreement") == "violated" and r.v("validity") == "held",
        lambda c, r: c.v("agreement") == "held",
    ),
    "three-generals": (
        lambda r: r.v("agreement") == "violated",
        lambda c, r: c.v("agreement") == "held" and c["decided"] == 3,
    ),
    "seven-generals": (
        lambda r: r.v("agreement") == "violated",
        lambda c, r: c.v("agreement") == "held" and c["decided"] == 7,
    ),
    "crashed-coordinator": (
        lambda r: r["ended"] == "blocked" and r["undecided"] == 4,
        lambda c, r: c["decided"] == 4,
    ),
    "coins-decide": (
        lambda r: r["decided"] == 5 and r["last_decision"] >= 6,
        lambda c, r: c["last_decision"] <= 3,
    ),
    "two-treaties": (
        lambda r: r["deals"] == 2 and r.v("agreement") == "violated",
        lambda c, r: c["deals"] == 0 and c.v("agreement") == "held",
    ),
    "one-silent-country": (
        lambda r: r["ended"] == "rejected" and r["approvals"] == 10,
        lambda c, r: c["ended"] == "ratified",
    ),
    "bought-votes": (
        lambda r: r["ended"] == "ratified" and r["approvals"] < r["needed"],
        lambda c, r: c["ended"] == "rejected",
    ),
    "three-of-ten": (
        lambda r: r["members"] == 3 and r.v("internal_stability") == r.v("external_stability") == "held",
        lambda c, r: c["members"] == 10 and c.v("agreement") == "held",
    ),
    "indifferent-third": (
        lambda r: r["members"] == 2 and r.parties("incentive").min() == 0,
        lambda c, r: c["members"] == 3,
    ),
    "unequal-countries": (
        lambda r: r["gap_closed"] == 0 and r.parties("member").tolist() == [False, False, True],
        lambda c, r: c["gap_closed"] == 1,
    ),
    "station-fails": (
        lambda r: r.v("optimality") == "held" and r.parties("power").iloc[2] == 0,
        lambda c, r: c.v("optimality") == "held" and c["price"] < r["price"],
    ),
    "lost-disk": (
        lambda r: r.v("linearizability") == "violated",
        lambda c, r: c.v("linearizability") == "held" and c["answered"] == 2,
    ),
    "hunted-leader": (
        lambda r: r["answered"] == 10 and r["reigns"] == 3,
        lambda c, r: c["answered"] < 10,
    ),
    "split-vote": (
        lambda r: r.model.simulation.led == [(8.0, 2, 2)] and r["answered"] == 5,
        lambda c, r: c.model.simulation.led == [(5.0, 0, 1)],
    ),
    "liar-among-servers": (
        lambda r: r.v("validity") == "violated" and r.v("linearizability") == "violated",
        lambda c, r: not c.model.verdict.violated and c["answered"] == 10,
    ),
    "read-one-liar": (
        lambda r: r["wrong_reads"] == 3,
        lambda c, r: c["wrong_reads"] == 0 and c["covered"],
    ),
    "majority-alive": (
        lambda r: r["answered"] == 20 and r["wrong_reads"] == 0,
        lambda c, r: c["answered"] == 0,
    ),
    "old-news": (
        lambda r: r["wrong_reads"] >= 3 and r.v("read_your_writes") == "violated",
        lambda c, r: c["wrong_reads"] == 0,
    ),
    "three-liars-no-harm": (
        lambda r: r["lies"] > 20 and r["accepted_false"] == 0,
        lambda c, r: c["accepted_false"] > 0,
    ),
    "silence-costs-more": (
        lambda r: r.n > 150,
        lambda c, r: c.n < r.n - 40,
    ),
    "thousand-blocks": (
        lambda r: r["hashes_max"] == 14,
        lambda c, r: c["hashes_max"] == 4,
    ),
    "patience-pays": (
        lambda r: r["utility"] > 0.85,
        lambda c, r: 0.35 < c["utility"] < 0.65,
    ),
    "two-bluffers": (
        lambda r: r["ended"] == "deadline" and r["traitor_gain"] == 0,
        lambda c, r: (c["traitor_gain"], c["honest_gain"]) == (17, 7),
    ),
    "stubborn-pair": (
        lambda r: r["ended"] == "deadline",
        lambda c, r: c["ended"] == "agreed" and (c["rival_utility"], r["rival_utility"]) == (-200, -900),
    ),
    "too-patient": (
        lambda r: r["ended"] == "deadline",
        lambda c, r: c["ended"] == "agreed",
    ),
    "broken-promise": (
        lambda r: r["ended"] == "breached" and r["utility"] == 0,
        lambda c, r: (c["utility"], c["rival_utility"]) == (600, 800),
    ),
    "last-proposer-takes-all": (
        lambda r: r.n == 20 and r["proposer_share"] > 0.99,
        lambda c, r: c.n == 1 and c["proposer_share"] < 0.8,
    ),
    "majority-or-all": (
        lambda r: abs(r["proposer_share"] - 0.6) < 1e-6,
        lambda c, r: abs(c["proposer_share"] - 0.2) < 1e-6,
    ),
    "stingy-proposers": (
        lambda r: r.n >= 20,
        lambda c, r: c.n <= 3,
    ),
    "random-traders": (
        lambda r: r["efficiency"] > 0.9,
        lambda c, r: c["efficiency"] < r["efficiency"] - 0.1,
    ),
    "broken-deals": (
        lambda r: r["efficiency"] < 0.5,
        lambda c, r: c["efficiency"] > 0.9,
    ),
    "liar-loses": (
        lambda r: r["traitor_gain"] == 0 and not r.model.session.buys[r.model.traitors].any(),
        lambda c, r: c["traitor_gain"] > 5,
    ),
    "thief-banned": (
        lambda r: (
            r["cheated"] == 3 and r.bans == [3] and (r["banned_traitors"], r["banned_honest"]) == (1, 0)
        ),
        lambda c, r: c["cheated"] == 12 and c["honest_gain"] < r["honest_gain"],
    ),
    "slanderers-ban": (
        lambda r: r.bans == [2, 3, 4, 5, 5] and r["banned_honest"] == 5 and r.steps("trades", 6) == 0,
        lambda c, r: c.bans == [2] and c["banned_honest"] == 1 and c.steps("trades", 12) > 0,
    ),
    "honest-coins": (
        lambda r: r["top_share"] > 0.25,
        lambda c, r: c["exchanges"] == 0 and abs(c["gini"]) < 1e-9,
    ),
    "misers": (
        lambda r: r["traitor_wealth"] > 40,
        lambda c, r: c["top_share"] < 0.5,
    ),
    "price-without-market": (
        lambda r: r.v("agreement") == "held" and abs(r["price"] - r["walras_price"]) < 0.02,
        lambda c, r: c["spread"] > 0.1,
    ),
    "middle-takes-all": (
        lambda r: r.model.gains()[1] > 0.999,
        lambda c, r: 0.6 < c.model.gains()[1] < 0.7,
    ),
    "triangle-no-peace": (
        lambda r: r.v("stability") == "violated" and sorted(r.model.gains().round(2)) == [0, 0.5, 0.5],
        lambda c, r: c.v("stability") == "held" and abs(c.model.gains() - 0.5).max() < 1e-3,
    ),
    "ends-conspire": (
        lambda r: abs(r.model.gains()[0] - 0.25) < 0.01,
        lambda c, r: c.model.gains()[1] > 0.999,
    ),
    "medici-power": (
        lambda r: r.model.gains()[1] > 0.8,
        lambda c, r: abs(c.model.gains() - 0.5).max() < 0.01,
    ),
    "price-liar": (
        lambda r: r["mismatch"] > 50 and r["traitor_gain"] > r["traitor_due"],
        lambda c, r: abs(c["mismatch"]) < 0.01 and c["traitor_gain"] < c["traitor_due"],
    ),
    "cost-liar": (
        lambda r: r["traitor_gain"] > r["traitor_due"],
        lambda c, r: c["traitor_gain"] < c["traitor_due"],
    ),
    "lights-out": (
        lambda r: -r["mismatch"] / r["demand"] > 0.4,
        lambda c, r: abs(c["mismatch"]) < 0.01,
    ),
    "three-liars-price": (
        lambda r: abs(r["price"] - 1) < 0.05 and r["efficiency"] < 0.7,
        lambda c, r: c["efficiency"] > 0.99,
    ),
    "no-quorum": (
        lambda r: r["trades"] == 0 and r["missed_blocks"] == 15,
        lambda c, r: c["trades"] > 0,
    ),
    "thieves": (
        lambda r: r["stolen"] > 0 and r.v("atomicity") == "violated",
        lambda c, r: c["stolen"] == 0 and c.v("atomicity") == "held",
    ),
    "selfish-miner": (
        lambda r: 0.48 < r["revenue"] < 0.52,
        lambda c, r: c["revenue"] < 0.2,
    ),
    "lucky-double-spender": (
        lambda r: r["double_spent"],
        lambda c, r: not c["double_spent"],
    ),
    "too-fast-chain": (
        lambda r: r["stale"] > 0.25,
        lambda c, r: c["stale"] < 0.03,
    ),
    "twenty-liars-block": (
        lambda r: r["decided"] == 0,
        lambda c, r: c["decided"] == 1 and c.n < 50,
    ),
    "bigger-not-slower": (
        lambda r: r["decided"] == 1 and r.n < 45,
        lambda c, r: c["decided"] == 1 and r.n - c.n < 15,
    ),
    "random-majority": (
        lambda r: r["majority"] == 1 and r["decided"] == 1,
        lambda c, r: c["decided"] == 0,
    ),
    "shard-falls": (
        lambda r: r.v("agreement") == "violated" and r["any_unsafe"] > 0.3,
        lambda c, r: c["any_unsafe"] == 0,
    ),
    "more-shards-faster": (
        lambda r: 450 < r["throughput"] < 600,
        lambda c, r: c["throughput"] == 100,
    ),
    "few-more-liars": (
        lambda r: r["any_unsafe"] > 0.2,
        lambda c, r: c["any_unsafe"] == 0,
    ),
    "one-liar-raft": (
        lambda r: not r["safe"] and not r["live"],
        lambda c, r: c["safe"] and c["live"] and c["throughput"] < r["throughput"],
    ),
    "slow-bitcoin": (
        lambda r: r["latency"] > 100,
        lambda c, r: c["latency"] < 10,
    ),
    "votes-explode": (
        lambda r: r["messages"] > 400,
        lambda c, r: r["messages"] / c["messages"] > 90,
    ),
    "two-threads-one-room": (
        lambda r: r["lost"] == 30 and r.v("agreement") == "violated",
        lambda c, r: c["lost"] == 0,
    ),
    "unfair-lock": (
        lambda r: r["longest_wait"] > 40,
        lambda c, r: c["longest_wait"] == 8,
    ),
    "quiet-queue": (
        lambda r: r["transfers"] / r["turns"] > 25,
        lambda c, r: c["transfers"] / c["turns"] < 8.5,
    ),
    "deadlock-chance": (
        lambda r: r["finished"] == 12 and r.n >= 5,
        lambda c, r: c["ended"] == "repeats" and c["finished"] == 0,
    ),
    "handover-alone": (
        lambda r: r["ended"] == "inconsistent" and r.n >= 5,
        lambda c, r: c["finished"] == 2,
    ),
    "too-polite": (
        lambda r: r["restarts"] == 19,
        lambda c, r: c["restarts"] == 1,
    ),
    "last-messenger": (
        lambda r: r["attackers"] == 1,
        lambda c, r: c["attackers"] == 2,
    ),
    "more-messengers": (
        lambda r: r["attackers"] == 1,
        lambda c, r: c["attackers"] == 2,
    ),
    "caution-paralyses": (
        lambda r: r["attackers"] == 0,
        lambda c, r: c["attackers"] == 2,
    ),
}


@cache
def ran(name: str, *, changed: bool = False) -> Run:
    scene = named(name)
    return Run(scene.counterpart if changed else scene.side)


def known(run: Run) -> list[float]:
    """Return the numbers of a run that a text can name: of the run, its last step, its parties and its settings."""
    model = run.model
    found: list[Any] = [run.n, *run.out.values(), len(model.agents)]
    found += [each.step for each in model.verdict.judgements]
    found += pd.DataFrame(model.step_columns()).iloc[-1].tolist()
    found += pd.DataFrame(model.party_columns()).select_dtypes("number").to_numpy().ravel().tolist()
    found += map(float, re.findall(r"\d+(?:\.\d+)?", str(model.scenario)))
    found += [
        number for leader in getattr(getattr(model, "simulation", None), "led", ()) for number in leader
    ]
    if "transfers" in run.out:
        found.append(run["transfers"] / run["turns"])
    return [float(each) for each in found if isinstance(each, int | float | np.number) and each == each]


def unexplained(text: str, numbers: list[float]) -> list[str]:
    """Return the numbers in a text that are none of the given numbers: rounded as in the text, or in percent."""
    missing = []
    for written in re.findall(r"\d{1,3}(?:,\d{3})+|\d+(?:\.\d+)?", text):
        value = float(written.replace(",", ""))
        digits = len(written.partition(".")[2])
        if not any(round(factor * each, digits) == value for each in numbers for factor in (1, 100, -1)):
            missing.append(written)
    return missing


@pytest.mark.slow
@pytest.mark.parametrize("name", scenes())
def test_a_scene_shows_what_it_says(name: str) -> None:
    scene, run = named(name), ran(name)
    assert CHECKS[name][0](run)
    assert not unexplained(scene.side.happens, known(run))
    assert scene.step <= run.n


@pytest.mark.slow
@pytest.mark.parametrize("name", scenes())
def test_one_change_turns_the_result_around(name: str) -> None:
    scene, run, other = named(name), ran(name), ran(name, changed=True)
    assert CHECKS[name][1](other, run)
    assert not unexplained(scene.counterpart.happens, known(other) + known(run))


def test_a_wrong_number_in_a_text_is_found() -> None:
    assert unexplained("At step 12, 35% of 1,000 hold 0.50.", [12, 0.348, 1000, 0.499]) == []
    assert unexplained("At step 13, 36% hold 0.51.", [12, 0.348, 0.499]) == ["13", "36", "0.51"]


def test_every_model_has_three_to_five_scenes() -> None:
    assert {name: len(scenes_of(name)) for name in models if not 3 <= len(scenes_of(name)) <= 5} == {}


def test_a_run_knows_its_scene_at_every_step() -> None:
    scene: Scene = named("bridge-person")
    assert side_of(scene.side.address.at(7)) == (scene, scene.side)
    assert side_of(scene.counterpart.address) == (scene, scene.counterpart)
    assert side_of(scene.side.address.at(None).of("averaging", models["averaging"].Scenario(), 3)) is None


def test_an_unknown_scene_gets_a_suggestion() -> None:
    with pytest.raises(InputError, match="did you mean 'two-camps'"):
        named("two-camp")


@pytest.mark.parametrize("kept", [0, 1])
def test_a_lost_disk_needs_both_partitions_and_destroys_no_write(kept: int) -> None:
    scene = named("lost-disk")
    run = scene.side.run
    channel = run.settings["channel"].split(" + ")[kept]
    other = Run(Side(replace(run, settings={**run.settings, "channel": channel}), ""))
    assert other.v("linearizability") == "held"
    assert scene.question.count("cut off") == 2
    assert ran("lost-disk").v("durability") == "held"
    assert "not destroyed" in scene.explains


def test_the_picture_of_a_scene_comes_first() -> None:
    for scene in (each for each in scenes().values() if each.picture):
        model = Playback(models[scene.side.run.model], scene.side.address).model
        assert views_in(scene, model)[0].title == scene.picture
