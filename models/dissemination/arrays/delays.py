"""The delays and losses of many messages at once, with exactly the random numbers that `Post` would use."""

from collections.abc import Sequence
from math import inf

import numpy as np

from ....agents.party.acting import Said
from ...messages.channels import Channel, Row
from ...messages.channels.constant import Constant
from ...messages.channels.exponential import Exponential
from ...messages.channels.heavy_tailed import HeavyTailed
from ...messages.channels.loss import Loss
from ...messages.channels.uniform import Uniform
from ..task import NEVER, Task, round_up_to_rounds
from .layout import Links, Numbers, Values

__all__ = ["Delays"]

_MAX_ROUNDS_IN_STOCK = 128
_MAX_NUMBERS_IN_STOCK = 2**23
_ANY_MESSAGE = Said(0.0, "", None)  # built-in channels ignore the content


class Delays:
    """The effect of a built-in channel on the messages of one run.

    Each server has one generator for each deal. A call of a generator is slow, so each fills its own section of a stock
    for many rounds. This requires that all messages use equally many numbers. Other channels route each message singly.
    """

    def __init__(self, task: Task, channel: Row, links: Links) -> None:
        self._task = task
        self._channel = channel
        self._links = links
        self._seed = int(task.channel_rng.integers(2**62))
        self._rngs: dict[int, np.random.Generator] = {}
        self._random_stages = [stage for stage in channel.stages if type(stage) is not Constant]
        self._has_stock = _can_draw_in_advance(self._random_stages)

        rounds = np.clip(_MAX_NUMBERS_IN_STOCK // max(len(links.speakers), 1), 1, _MAX_ROUNDS_IN_STOCK)
        sizes = rounds * np.bincount(links.speakers, minlength=task.guesses.size)
        self._ends = sizes.cumsum()
        self._starts = self._ends - sizes
        self._cursors = self._ends.copy()  # the first unused row of each section
        self._stock = np.empty((sizes.sum() if self._has_stock else 0, len(self._random_stages)))

    def draw_delays(self, links: Numbers, clock: int) -> tuple[Numbers, Numbers]:
        """Send a message on each of these ascending links, and return the link and the delay of each arrival."""
        now = float(max(clock - self._task.first_honest_round, 0))
        if self._has_stock:
            times = self._route_together(links, now)
        else:
            links, times = self._route_singly(links, now)
        arrivals = (times < inf).nonzero()[0]
        return links[arrivals], _round_up_delays(times[arrivals] - now)

    def _route_together(self, links: Numbers, now: float) -> Values:
        """Return the time at which each message arrives; infinite if it is lost."""
        times = np.full(len(links), now + 1.0 if self._channel.needs_pace else now)
        luck = iter(self._take_from_stock(links).T if self._random_stages else ())
        for stage in self._channel.stages:
            if type(stage) is Loss:
                times = np.where(next(luck) >= stage.p, times, inf)
            elif type(stage) is Uniform:
                times = stage.delayed(times, next(luck))
            elif type(stage) is Exponential:
                times += stage.mean * next(luck)
            elif type(stage) is HeavyTailed:
                times += stage.scale * next(luck)
            elif type(stage) is Constant:
                times += stage.delay
        return times

    def _route_singly(self, links: Numbers, now: float) -> tuple[Numbers, Values]:
        """Return the link and the time of each arrival."""
        size = self._task.network.n
        speakers = self._links.speakers[links].tolist()
        listeners = self._links.listeners[links].tolist()
        route = self._channel.route
        arrivals = [
            route(self._get_generator(speaker), now, speaker % size, listener % size, _ANY_MESSAGE, (now,))
            for speaker, listener in zip(speakers, listeners, strict=True)
        ]
        counts = np.fromiter(map(len, arrivals), np.int64)
        return links.repeat(counts), np.array([time for times in arrivals for time in times])

    def _take_from_stock(self, links: Numbers) -> Values:
        """Return the next random numbers of the speakers of some links, (links, random stages)."""
        speakers = self._links.speakers[links]
        counts = np.bincount(speakers, minlength=len(self._cursors))
        for speaker in (self._cursors + counts > self._ends).nonzero()[0].tolist():
            self._refill_section(speaker)

        self._cursors += counts
        offsets = self._cursors - counts.cumsum()
        numbers: Values = self._stock.take(offsets[speakers] + np.arange(len(links)), axis=0)
        return numbers

    def _refill_section(self, speaker: int) -> None:
        """Move a speaker's unused numbers to the start of its section, and draw the rest."""
        section = self._stock[self._starts[speaker] : self._ends[speaker]]
        unused = self._ends[speaker] - self._cursors[speaker]
        if unused:
            section[:unused] = section[-unused:]
        self._cursors[speaker] = self._starts[speaker]

        rng = self._get_generator(speaker)
        stage = self._random_stages[0]
        free = section[unused:]
        if type(stage) is Exponential:
            rng.standard_exponential(out=free)
        elif type(stage) is HeavyTailed:
            free[:] = rng.pareto(stage.alpha, free.shape)
        else:
            rng.random(out=free)

    def _get_generator(self, speaker: int) -> np.random.Generator:
        if speaker not in self._rngs:
            deal, node = divmod(speaker, self._task.network.n)
            self._rngs[speaker] = np.random.default_rng([self._seed, node, deal])
        return self._rngs[speaker]


def _can_draw_in_advance(stages: Sequence[Channel]) -> bool:
    """Return whether each stage draws one number for every message, and all draw from the same distribution."""
    kinds = [type(stage) for stage in stages]
    if kinds[-1:] == [Loss]:  # a later stage would draw nothing for a lost message
        return set(kinds[:-1]) <= {Uniform}
    return set(kinds) <= {Uniform} or kinds in ([Exponential], [HeavyTailed])


def _round_up_delays(durations: Values) -> Numbers:
    """Apply `round_up_to_rounds` to all durations. A message takes at least one round."""
    if durations.max(initial=0) <= 1:
        return np.ones(len(durations), dtype=np.int64)

    durations = durations.clip(1, NEVER)
    rounds = np.ceil(durations)
    # numpy rounds decimals differently from Python, which matters only just above a whole number
    for place in (rounds - durations > 1 - 1e-8).nonzero()[0]:
        rounds[place] = round_up_to_rounds(float(durations[place]))
    return rounds.astype(np.int64)
