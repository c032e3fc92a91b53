"""Each scene shows what its text says: the numbers in the text come from its run, and a condition states its idea."""

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cache
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.browser.controls import Control, controls, with_needs
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import Scene, Side, named, scenes, scenes_of, side_of, views_in
from accord.core.errors import InputError
from accord.models.catalogue import models
from accord.models.records import Detail
from accord.models.scenario import Scenario

from ..styles.test_label_places import overlapping
from .scene_runs import play_scene
from .usual_results import USUAL_RESULTS


class Run:
    """A finished run, with short names for what the conditions need."""

    def __init__(self, model: Any) -> None:
        self.model = model
        self.out = self.model.outcome()
        self.n = self.model.clock  # number of steps
        self.s = self.model.scenario

    def __getitem__(self, key):
        return self.out[key]

    @property
    def bans(self):  # period of each ban in a market
        return [each.period for each in self.model.community.accusations if each.bans]

    @property
    def honest(self):  # number of honest parties
        return self.s.count_parties() - self.s.traitors

    @property
    def groups(self):  # number of different last opinions of honest parties
        return len(set(np.delete(self.model.opinions, self.model.traitors).round(2)))

    @property
    def events(self):  # the last step, the steps that decided a property, and those of new leaders
        led = getattr(getattr(self.model, "simulation", None), "led", ())
        decided = [judgement.step for judgement in self.model.verdict.judgements if judgement.step]
        return [self.n, *decided, *(step for step, *_ in led)]

    def terms(self, issue):  # value of an issue in each deal of a negotiation
        signed = [table for table in self.model.tables if table.agreed is not None]
        return [[*table.space.outcome(table.agreed).values()][issue] for table in signed]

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
    "stubborn-traitor": (lambda r: r["final_low"] > 0.945, lambda c, r: c.v("agreement") == "held"),
    "two-faced-sender": (
        lambda r: sorted(r.model.opinions[3:]) == [0, 0, 1, 1] and r["decided"] == 4,
        lambda c, r: c["decided"] == 7 and c.v("agreement") == "held",
    ),
    "one-crash-too-many": (lambda r: len(r.model.ledger(0)) == 6, lambda c, r: c["answered"] == 12),
    "defaulting-neighbours": (
        lambda r: r["breached"] > 0,
        lambda c, r: c["efficiency"] > r["efficiency"],
    ),
    "thieving-neighbours": (
        lambda r: r["breached"] > r.s.traitors,
        lambda c, r: r["traitor_gain"] > c["honest_gain"] > r["honest_gain"],
    ),
    "bluffing-neighbours": (
        lambda r: r["deals"] == r["tables"] - 1 and r["traitor_gain"] > r["traitor_due"],
        lambda c, r: c["traitor_gain"] < c["traitor_due"],
    ),
    "too-few-neighbours": (lambda r: r.v("agreement") == "violated", lambda c, r: c.v("agreement") == "held"),
    "silent-generals": (lambda r: r["decided"] == 0, lambda c, r: c["decided"] == c.honest),
    "broken-ring": (
        lambda r: r["answered"] == 0 and r["traitor_nodes"] == "0 1 3",
        lambda c, r: c["answered"] == c["asked"],
    ),
    "defaulting-hub": (
        lambda r: r["breached"] == r["deals"] and r["issue_price"] > 0,
        lambda c, r: c["breached"] == 2,
    ),
    "defaults-on-a-ring": (lambda r: r["breached"] > 0, lambda c, r: c["efficiency"] > 1.5 * r["efficiency"]),
    "true-and-false-price": (
        lambda r: r["true_share"] > r["false_share"] > r.steps("false_share", 2),
        lambda c, r: c["true_share"] == 1,
    ),
    "one-liar-averaging": (lambda r: r["false_share"] > 0.5, lambda c, r: c["true_share"] == 1),
    "too-few-witnesses": (
        lambda r: r["false_share"] == 0 and r["missing_share"] > 0.3,
        lambda c, r: c["true_share"] == 1,
    ),
    "lying-hubs": (
        lambda r: r["false_share"] == 0 and r["missing_share"] > 0.5,
        lambda c, r: c["true_share"] == 1,
    ),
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
    "two-jobs": (
        lambda r: len(r.terms(0)) == 2 and r.model.gains()[:2].min() > r.model.gains()[2:].max(),
        lambda c, r: len(c.terms(0)) == 2 and min(c.terms(0)) > max(r.terms(0)),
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
        lambda c, r: c["traitor_gain"] > 0,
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


def run_side(side: Side) -> Run:
    kind = models[side.run.model]
    record = (Detail.STEPS, Detail.PARTIES, Detail.OPERATIONS, Detail.LEADERS)
    return Run(kind(side.run.scenario(kind), rng=side.run.seed, record=record).run())


@cache
def ran(name: str, *, changed: bool = False) -> Run:
    return run_side(named(name).counterpart) if changed else Run(play_scene(name).model)


# the quantities that the texts of a scene name, besides its settings, its number of parties and its steps
QUANTITIES = {
    "stubborn-traitor": lambda r, c: [r["value"], r["initial_mean"], c["value"]],
    "two-faced-sender": lambda r, c: [*r.model.opinions[3:], 2 * r.s.f + 1],
    "one-crash-too-many": lambda r, c: [r["answered"], r.honest, c.honest],
    "defaulting-neighbours": lambda r, c: [r["breached"], r["efficiency"], c["efficiency"]],
    "thieving-neighbours": lambda r, c: [
        r["breached"],
        r["traitor_gain"],
        r["honest_gain"],
        c["honest_gain"],
    ],
    "bluffing-neighbours": lambda r, c: [
        *r.terms(0),
        80 - 0.4 * 80,  # a bluff gives up 40 % of the acceptable prices, which lie between 0 and 100
        20 + 0.4 * (100 - 20),
        c["tables"],
        c["tables"] - c["deals"],
    ],
    "too-few-neighbours": lambda r, c: [r["final_low"], r["final_high"]],
    "silent-generals": lambda r, c: [r["undecided"], r["connectivity"], 2 * r.s.traitors + 1],
    "broken-ring": lambda r, c: [r["asked"], r["nodes"] // 2 + 1],
    "defaulting-hub": lambda r, c: [
        r["breached"],
        r["deals"] + r["breached"],
        r["breached"] / (r["deals"] + r["breached"]),
        c["breached"],
        c["deals"] + c["breached"],
    ],
    "defaults-on-a-ring": lambda r, c: [r["breached"], r["efficiency"], c["efficiency"]],
    "true-and-false-price": lambda r, c: [r["true_share"], r["false_share"], r["nodes"], r.s.mechanism.size],
    "one-liar-averaging": lambda r, c: [r["false_share"], r["nodes"]],
    "too-few-witnesses": lambda r, c: [r["missing_share"], r.s.mechanism.size],
    "lying-hubs": lambda r, c: [r["missing_share"]],
    "one-stubborn-family": lambda r, c: [
        r["value"],
        r["initial_mean"],
        c["final_high"],
        r.honest,
        r.s.initial.low,
        r.s.initial.high,
    ],
    "trimming-needs-friends": lambda r, c: [
        r["value"],
        c["final_low"],
        c["final_high"],
        2 * r.s.traitors,
        r.s.network.d - 2 * r.s.traitors,
    ],
    "bridge-person": lambda r, c: [r["final_low"], r["final_high"], c["value"], r.groups],
    "two-camps": lambda r, c: [
        r["final_low"],
        r["final_high"],
        c["value"],
        r.groups,
        r["initial_low"],
        r["initial_high"],
    ],
    "minority-wins": lambda r, c: [
        r["initial_mean"],
        15 * r["initial_mean"],
        15 * (1 - r["initial_mean"]),
        r["value"],
        c["value"],
    ],
    "small-push": lambda r, c: [r["range"], c["range"]],
    "agree-and-drift": lambda r, c: [r["mean_error"], r["drift"], c["mean_error"]],
    "growing-push": lambda r, c: [r["range"]],
    "stubborn-meeting-point": lambda r, c: [r["shift"], c["shift"], c.n],
    "safe-but-split": lambda r, c: [r["final_range"], c.n],
    "median-fails-in-florence": lambda r, c: [r["final_range"]],
    "traitor-owns-optimum": lambda r, c: [r["distance"]],
    "almost-optimal": lambda r, c: [r["distance"]],
    "trimmed-learning": lambda r, c: [r["excess_loss"], c["excess_loss"]],
    "robots-scatter": lambda r, c: [r["groups"], r["alone"]],
    "one-robot-leads": lambda r, c: [r["order"]],
    "noise-breaks-flock": lambda r, c: [r["order"], c["order"], r.n / 2, 1],
    "polite-robots": lambda r, c: [r["nearest"]],
    "three-generals": lambda r, c: [r.honest, *r.parties("opinion").iloc[:2], c["value"]],
    "seven-generals": lambda r, c: [r.honest, c.honest, c["value"], r.n / 2, (c["nodes"] - 1) / c.s.traitors],
    "crashed-coordinator": lambda r, c: [r["undecided"], c["value"]],
    "coins-decide": lambda r, c: [r["value"], r["rounds"], r["nodes"] - r.s.f],
    "two-treaties": lambda r, c: [r["deals"], r["needed"], c["needed"], r.honest / 2],
    "one-silent-country": lambda r, c: [r["approvals"], r["votes"], r["needed"]],
    "bought-votes": lambda r, c: [r["approvals"], r["needed"], c["votes"]],
    "three-of-ten": lambda r, c: [
        r["members"],
        *r.parties("payoff"),
        *r.parties("payoff_full"),
        c["members"],
    ],
    "indifferent-third": lambda r, c: [
        r["members"],
        r["abatement"],
        c["members"],
        c["abatement"],
        r["countries"],
    ],
    "unequal-countries": lambda r, c: [r["members"], c["members"], r["countries"] - r["members"]],
    "lost-disk": lambda r, c: [r["nodes"] - 1, *r.model.traitors],
    "hunted-leader": lambda r, c: [r["answered"], c["answered"], r["reigns"] - 1],
    "split-vote": lambda r, c: [r.model.simulation.led[0][1], c.model.simulation.led[0][1]],
    "liar-among-servers": lambda r, c: [c["answered"]],
    "read-one-liar": lambda r, c: [r["wrong_reads"], r["answered_reads"], c["f"] + 1],
    "majority-alive": lambda r, c: [r["answered"], c["answered"], r["nodes"] // 2 + 1],
    "old-news": lambda r, c: [r["wrong_reads"], r["answered_reads"]],
    "three-liars-no-harm": lambda r, c: [r["lies"], c["accepted_false"], c["lies"]],
    "silence-costs-more": lambda r, c: [r.n, c.n],
    "thousand-blocks": lambda r, c: [
        r["hashes_max"],
        c["hashes_max"],
        r["hashes_max"] - c["hashes_max"],
        r.s.keys / c.s.keys,
    ],
    "patience-pays": lambda r, c: [c["utility"]],
    "stubborn-pair": lambda r, c: [*r.model.gains(), *c.model.gains()],
    "two-bluffers": lambda r, c: [
        r["traitor_gain"],
        c["traitor_gain"],
        c["honest_gain"],
        0.5 if r.s.conduct.share > 0.5 else -1,
    ],
    "broken-promise": lambda r, c: [*r.model.gains(), *c.model.gains()],
    "two-jobs": lambda r, c: [
        *r.terms(0),
        *c.terms(0),
        *r.model.gains()[r.model.gains() > 0],
        r["nodes"] - len(r.terms(0)),
        (r.model.gains() == 0).sum(),
        (c.model.gains() == 0).sum(),
    ],
    "last-proposer-takes-all": lambda r, c: [
        r["round"],
        r["proposer_share"],
        r["welfare"],
        c["proposer_share"],
        r.s.demand - 1,
        1 - r.s.discount,
    ],
    "majority-or-all": lambda r, c: [
        r["votes"],
        r["proposer_share"],
        r["partner_share"],
        r["votes"] - 1,
        c["partner_share"],
    ],
    "stingy-proposers": lambda r, c: [r["round"], 1 - r.s.generosity],
    "random-traders": lambda r, c: [c["efficiency"]],
    "broken-deals": lambda r, c: [
        r["efficiency"],
        c["efficiency"],
        1 - r["efficiency"] / c["efficiency"],
        r.honest,
    ],
    "liar-loses": lambda r, c: [c["traitor_gain"]],
    "thief-banned": lambda r, c: [
        r["cheated"],
        *r.bans,
        r["honest_gain"],
        c["cheated"],
        c["honest_gain"],
        r.s.reputation.q,
    ],
    "slanderers-ban": lambda r, c: [r.bans[0], r.bans[-1], r["banned_honest"], c["banned_honest"]],
    "honest-coins": lambda r, c: [r["top_share"], r["mean_wealth"], r["nodes"] / 10],
    "misers": lambda r, c: [r["traitor_wealth"], r["mean_wealth"], r["top_share"], c["top_share"]],
    "price-without-market": lambda r, c: [
        r["price"],
        r["walras_price"],
        np.exp(c["spread"]),
        r.model.holdings.shape[1],
    ],
    "middle-takes-all": lambda r, c: [
        *r.model.gains().round(2),
        c.model.gains()[1],
        c.model.gains()[2],
        len(r.model.gains()) - 1,
    ],
    "triangle-no-peace": lambda r, c: [*c.model.gains(), (r.model.gains() > 0.01).sum()],
    "ends-conspire": lambda r, c: [r.model.gains()[0], r.model.gains()[1], c.model.gains()[1]],
    "medici-power": lambda r, c: [
        r.parties("gain")["Medici"],
        r.parties("gain")["Acciaiuoli"],
        *c.model.gains(),
    ],
    "price-liar": lambda r, c: [
        r["mismatch"],
        r["demand"],
        r["traitor_gain"],
        r["traitor_due"],
        c["traitor_gain"],
        r["traitor_gain"] / r["traitor_due"],
    ],
    "cost-liar": lambda r, c: [
        r["traitor_gain"],
        r["traitor_due"],
        c["traitor_gain"],
        c["traitor_due"],
        r.s.conduct.factor - 1,
    ],
    "lights-out": lambda r, c: [-r["mismatch"], r["demand"], -r["mismatch"] / r["demand"]],
    "station-fails": lambda r, c: [r["price"], *r.parties("power").iloc[:2], c["price"]],
    "three-liars-price": lambda r, c: [
        r["price"],
        r["equilibrium_price"],
        r["price"] / r["equilibrium_price"],
        r["efficiency"],
        c["efficiency"],
        c["price"],
    ],
    "no-quorum": lambda r, c: [
        r["missed_blocks"],
        c["trades"],
        r["faulty"],
        c["faulty"],
        r.s.servers - (r.s.servers - 1) // 3,
    ],
    "thieves": lambda r, c: [r["stolen"], r["faulty"]],
    "selfish-miner": lambda r, c: [r["revenue"], r["stale"], c["revenue"], c.s.share / r.s.share],
    "lucky-double-spender": lambda r, c: [r.s.confirmations],
    "too-fast-chain": lambda r, c: [r["stale"], c["stale"], c.s.interval / r.s.interval],
    "twenty-liars-block": lambda r, c: [r["majority"], r.honest],
    "bigger-not-slower": lambda r, c: [c.n, r.s.voters / c.s.voters],
    "random-majority": lambda r, c: [r["majority"], r.s.split],
    "shard-falls": lambda r, c: [
        r["any_unsafe"],
        r.s.traitors / r.s.nodes,
        r["shard_size"],
        c["shard_size"],
        (r["shard_size"] - 1) // 3 + 1,
    ],
    "more-shards-faster": lambda r, c: [r["throughput"], c["throughput"]],
    "few-more-liars": lambda r, c: [
        r["any_unsafe"],
        r.s.traitors / c.s.traitors,
        (r["shard_size"] - 1) // 3 + 1,
    ],
    "one-liar-raft": lambda r, c: [r["throughput"], c["throughput"], len(controls(r.s)[0].choices)],
    "slow-bitcoin": lambda r, c: [r["latency"], c["latency"], r["latency"] / c["latency"], r.s.liars],
    "votes-explode": lambda r, c: [
        r["messages"],
        c["messages"],
        r["nodes"] / c["nodes"],
        r["messages"] / c["messages"],
        r.s.block,
    ],
    "two-threads-one-room": lambda r, c: [r["lost"], r["turns"], r["lost"] / r["turns"]],
    "unfair-lock": lambda r, c: [r["longest_wait"], r["mean_wait"], c["longest_wait"]],
    "quiet-queue": lambda r, c: [r["transfers"] / r["turns"], c["transfers"] / c["turns"]],
    "deadlock-chance": lambda r, c: [r["recovery_time"], r["finished"]],
    "too-polite": lambda r, c: [r["recovery_time"], r["restarts"], c["restarts"]],
    "last-messenger": lambda r, c: [c["attackers"]],
    "more-messengers": lambda r, c: [
        r["depth"],
        c["attackers"],
        named("last-messenger").side.run.scenario(type(r.model)).rounds,
    ],
    "caution-paralyses": lambda r, c: [c["messages"]],
}
COUNTS = (
    "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen"
)
TENS = "twenty thirty forty fifty sixty seventy eighty ninety hundred"
WORDS = {
    **{
        word: float(count)
        for count, word in enumerate([*COUNTS.split(), "seventeen", "eighteen", "nineteen"])
    },
    **{word: 10.0 * count for count, word in enumerate(TENS.split(), 2)},
    **{"dozen": 12.0, "thousand": 1e3, "million": 1e6, "twice": 2.0, "double": 2.0, "triple": 3.0},
}
PARTS = {"half": 2, "third": 3, "quarter": 4, "fifth": 5, "tenth": 10}
NUMBER = re.compile(
    r"(?P<before>\b(?:step|almost|about) (?:an? )?)?"
    r"(?:(?P<digits>\d{1,3}(?:,\d{3})+|\d+(?:\.\d+)?)(?P<percent> %| cents)?"
    rf"|\bone (?:\w+ )?in (?P<among>{'|'.join(WORDS)})\b"
    rf"|\b(?:(?P<count>{'|'.join(WORDS)}) )?(?P<part>half(?!-)|quarter|(?:third|fifth|tenth)(?=s| of| that))s?\b"
    rf"|\b(?!one\b)(?P<word>{'|'.join(WORDS)})\b)"  # "one" is mostly a pronoun or an article
)


def says(found: re.Match[str], value: float) -> bool:
    """Return whether a number in a text is a value, rounded as in the text."""
    if found["digits"]:
        scale = 100 if found["percent"] else 1
        written = float(found["digits"].replace(",", "")) / scale
        margin = 0.5001 * 10 ** -len(found["digits"].partition(".")[2]) / scale
    elif found["word"]:
        written, margin = WORDS[found["word"]], 0.001
    else:
        share = 1 / WORDS[found["among"]] if found["among"] else 1 / PARTS[found["part"]]
        written, margin = share * WORDS[found["count"] or "one"], 0.005
    before = found["before"] or ""
    if before.startswith("almost"):
        return 0.88 * written <= value < written
    return abs(value - written) <= (0.05 * written if before.startswith("about") else margin)


def given(side: Side, run: Run) -> list[float]:
    """Return the numbers in the settings of a run, and its number of parties."""
    written = re.findall(r"\d+(?:\.\d+)?", " ".join(side.run.settings.values()))
    return [*map(float, written), side.run.seed, run.s.count_parties()]


def faults(scene: Scene, run: Run, other: Run) -> list[str]:
    """Return the numbers in the texts of a scene that nothing checks, and the quantities that no text names."""
    quantities = QUANTITIES.get(scene.name, lambda r, c: [])(run, other)
    quantities += [usual.value for usual in USUAL_RESULTS.get(scene.name, ())]
    settings = given(scene.side, run) + given(scene.counterpart, other)
    texts = [(text, run) for text in (scene.title, scene.side.happens, scene.explains)]
    texts += [(scene.question, None), (scene.change, None), (scene.counterpart.happens, other)]
    numbers = [(found, told) for text, told in texts for found in NUMBER.finditer(text.lower())]
    unchecked = [
        found[0]
        for found, told in numbers
        for known in [told.events if told and found["before"] == "step " else quantities + settings]
        if not any(says(found, value) for value in known)
    ]
    return unchecked + [f"not {value}" for value in quantities if not any(says(n, value) for n, _ in numbers)]


@pytest.mark.parametrize("name", scenes())
def test_a_scene_shows_what_it_says(name: str) -> None:
    scene, run = named(name), ran(name)
    assert CHECKS[name][0](run)
    assert scene.step <= run.n


@pytest.mark.parametrize("name", scenes())
def test_one_change_turns_the_result_around(name: str) -> None:
    scene, run, other = named(name), ran(name), ran(name, changed=True)
    assert CHECKS[name][1](other, run)
    assert faults(scene, run, other) == []


@pytest.mark.parametrize(
    ("title", "wrong"),
    [
        ("Eight cheaters destroy almost 70 %, or 67 % of 22", []),
        ("Eight cheaters destroy three quarters, or 67 %", ["three quarters"]),
        ("Nine cheaters destroy half, or 67 % at step 19", ["nine", "half", "step 19"]),
        ("One deal in five fails, and 71 % are lost", ["one deal in five", "71 %", "not 0.67"]),
    ],
)
def test_a_wrong_number_in_a_text_is_found(title: str, wrong: list[str]) -> None:
    scene = replace(named("broken-deals"), title=title)
    found = faults(scene, ran(scene.name), ran(scene.name, changed=True))
    assert [re.sub(r"(?<=\.\d\d)\d+", "", fault) for fault in found] == wrong


def other_values(control: Control, counterpart: Scenario) -> Iterator[str]:
    """Yield values for a control: that of the counterpart, and then some that a user would try."""
    yield from (other.value for other in controls(counterpart) if other.path == control.path)
    yield from (str(getattr(counterpart, control.path, control.value)), *control.choices, "True", "False")
    with suppress(ValueError):
        now = float(control.value.replace("None", "0"))
        yield from (f"{value:g}" for value in (now // 2, now + 1, now / 2, now + 0.1, now + 3, now * 4))


def differs(run: Run, scenario: Scenario, seed: int) -> bool:
    """Return whether a scenario has another run. It stops soon after the first difference."""
    model = type(run.model)(scenario, rng=seed, record=run.model.record)
    steps = pd.DataFrame(run.model.step_columns())
    while model.running:
        model.step()
        if model.clock in (1, 4, 16, 64):
            mine = pd.DataFrame(model.step_columns()).iloc[: model.clock]
            if not mine.equals(steps.iloc[: len(mine)]):
                return True
    results = (pd.DataFrame(ended.party_columns()) for ended in (model, run.model))
    return (
        model.clock != run.n
        or not next(results).equals(next(results))
        or not steps.equals(pd.DataFrame(model.step_columns()))
    )


@pytest.mark.heavy_except(
    "agree-and-drift", "last-proposer-takes-all", "polite-robots", "thieving-neighbours"
)
@pytest.mark.filterwarnings(
    "ignore::accord.core.errors.SettingWarning", "ignore::accord.core.errors.NoEffectWarning"
)
@pytest.mark.parametrize("name", scenes())
def test_the_three_telling_settings_are_controls_that_change_the_run(name: str) -> None:
    scene, run = named(name), ran(name)
    offered = {control.path: control for control in controls(run.s)}

    def changes(path: str, value: str) -> bool:
        with suppress(InputError):
            scenario, _ = with_needs(run.s, {path: value})
            return value != offered[path].value and differs(run, scenario, scene.side.run.seed)
        return False

    counterpart = ran(name, changed=True).s
    idle = [
        path
        for path in scene.settings
        if not any(changes(path, value) for value in other_values(offered[path], counterpart))
    ]
    assert (len(set(scene.settings)), idle) == (3, [])


@pytest.mark.heavy_except("ends-conspire", "last-proposer-takes-all")
@pytest.mark.parametrize("name", scenes())
def test_no_labels_overlap_in_the_main_picture_of_a_scene(name: str) -> None:
    scene, model = named(name), ran(name).model
    if scene.step < model.clock:  # a model cannot go back to the step of the picture
        model = type(model)(model.scenario, rng=scene.side.run.seed)
        while model.clock < scene.step:
            model.step()
    assert overlapping(model.plot()) == []


def test_every_model_has_three_to_six_scenes_but_three_core_models_have_more() -> None:
    assert {name: len(scenes_of(name)) for name in models if not 3 <= len(scenes_of(name)) <= 6} == {
        "averaging": 7,
        "market": 8,
        "negotiation": 8,
    }


@pytest.mark.parametrize(
    ("model", "read_cost"),
    [
        ("averaging", lambda run: abs(run["value"] - run["initial_mean"])),
        ("generals", lambda run: float(run.v("agreement") == "violated")),
        ("servers", lambda run: 1 - run["answered"] / run["asked"]),
    ],
)
def test_the_traitors_of_a_first_scene_cost_far_more_than_honest_conduct(model: str, read_cost: Any) -> None:
    scene = scenes_of(model)[0]
    address = replace(scene.side.run, settings={**scene.side.run.settings, "conduct": "honest"})
    run = ran(scene.name)
    assert run.model.network.n >= 7
    assert read_cost(run) > read_cost(run_side(Side(address, ""))) + 0.3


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
    other = run_side(Side(replace(run, settings={**run.settings, "channel": channel}), ""))
    assert other.v("linearizability") == "held"
    assert scene.question.count("cut off") == 2
    assert ran("lost-disk").v("durability") == "held"
    assert "not destroyed" in scene.explains


def test_the_picture_of_a_scene_comes_first() -> None:
    for scene in (each for each in scenes().values() if each.picture):
        model = Playback(models[scene.side.run.model], scene.side.address).model
        assert views_in(scene, model)[0].title == scene.picture


def test_merkle_scenes_open_on_the_proof_and_servers_on_the_logs() -> None:
    assert {scene.picture for scene in scenes().values() if scene.side.run.model == "disks"} == {
        "Merkle proof"
    }
    for name in ("lost-disk", "hunted-leader", "liar-among-servers"):
        assert scenes()[name].picture == "Logs"
    assert scenes()["one-liar-raft"].picture == "Network"
