"""Small agents, rules and traitors from a seed. Their code knows nothing of accord, so a plain loop can run it too.

Each has some of these habits: it acts by chance, waits for a timer, counts its turns, and inherits its methods.
"""

from random import Random
from statistics import fmean, median

import numpy as np

LONGEST_TIMER = 12


def inherit(choices, base):
    """Return the class itself, or a descendant that defines nothing."""
    for _ in range(choices.randint(0, 2)):
        base = type(f"{base.__name__}Child", (base,), {})
    return base


def generate_habits(choices):
    """Return a class whose method `is_awake` counts the turns, and says whether the agent acts in this one."""
    chance = choices.choice([1, 1, 0.8, 0.5])
    period = choices.choice([1, 1, 2, 3])
    first_turn = choices.choice([0, 0, LONGEST_TIMER])
    salt = choices.randrange(10**6)

    class Habits:
        reporters = ("turns", "acts")
        turns = acts = 0
        coin = None

        def is_awake(self):
            self.coin = self.coin or Random(salt + self.node)  # noqa: S311
            self.turns += 1
            is_due = self.turns >= first_turn and self.turns % period == 0
            is_awake = is_due and self.coin.random() < chance
            self.acts += is_awake
            return is_awake

    return inherit(choices, Habits)


def generate_negotiator(choices):
    """Return a class whose `step` moves its opinion towards those that it has heard."""
    pull = choices.choice([1, 0.7, 0.3])
    summarise = choices.choice([fmean, median, max, min, None])

    class Mover(generate_habits(choices)):
        def step(self):
            heard = [*self.heard.values()]
            if self.is_awake() and heard:
                target = summarise([self.opinion, *heard]) if summarise else self.coin.choice(heard)
                self.opinion = (1 - pull) * self.opinion + pull * target

    return inherit(choices, Mover)


def generate_liar(choices):
    """Return a class whose `quote` is a lie, the truth or silence."""
    value = choices.choice([-0.4, 0.3, 1.7])
    slope = choices.choice([0, 0.01])
    keeps_silent = choices.random() < 0.3

    class Liar(generate_habits(choices)):
        reporters = ()

        def quote(self, listener):
            if self.is_awake():
                return value + slope * listener.node
            return None if keeps_silent else self.opinion

    return inherit(choices, Liar)


def generate_rule(choices):
    """Return a class whose call reduces its arrays without an axis. All parties share its counter and its coin."""
    summarise = choices.choice([np.mean, np.median, np.max, None])
    chance = choices.choice([1, 0.6])
    first_call = choices.choice([0, 4 * LONGEST_TIMER])
    salt = choices.randrange(10**6)
    state = {}

    class Update:
        @staticmethod
        def restart():
            state.update(calls=0, coin=Random(salt))  # noqa: S311

        def __call__(self, own, heard, weights):
            state["calls"] += 1
            spoken = heard[~np.isnan(heard)]
            if state["calls"] < first_call or not len(spoken) or state["coin"].random() > chance:
                return own
            return (own + summarise(spoken)) / 2 if summarise else state["coin"].choice(spoken)

    return inherit(choices, Update)


def generate_server(choices):
    """Return a class whose `step` decides a price once enough neighbours have voted for it."""
    quorum = choices.choice([1, 2, 2, 3])

    class Voter(generate_habits(choices)):
        votes = None

        def step(self):
            self.votes = {mail.sender: mail.value for mail in self.inbox} | (self.votes or {})
            if self.is_awake() and self.decision is None:
                prices = sorted(self.votes.values())
                backed = [price for price in prices if prices.count(price) >= quorum]
                if self.is_witness or backed:
                    self.decide(self.opinion if self.is_witness else backed[0])
                    self.say(self.decision)

    return inherit(choices, Voter)


def generate_shouter(choices):
    """Return a class whose `step` announces a false price once."""

    class Shouter(generate_habits(choices)):
        reporters = ()

        def step(self):
            if self.is_awake() and self.acts == 1:
                self.say(1000.0)

    return inherit(choices, Shouter)
