"""The post for opinions on arrays. A server uses only the opinion that arrived last, so a link holds one value."""

from collections import Counter, defaultdict

import numpy as np

from ...messages.channels import Row
from ..task import NEVER, Task, is_perfect
from .delays import Delays
from .layout import Links, Numbers, Values

__all__ = ["ArrayPost"]

_NO_ARRIVAL = 2 * NEVER  # later than the longest delay


class ArrayPost:
    """The messages on all links. `Post` explains the attributes that `Rest` reads.

    The methods that send take the ascending numbers of some links, and an array with a price for each of all links.

    Attributes
    ----------
    latest : (links,) array
        The price that has arrived last.
    first_heard : (links,) array
        The round in which the first price has arrived, or `NEVER`.
    unheard : array
        The links that have delivered nothing so far.
    """

    def __init__(self, task: Task, links: Links) -> None:
        size = task.network.n
        self._task = task
        self._links = links
        self.clock = 1
        self.channel = None if is_perfect(task.channel) else Row.of(task.channel).among(size, size)
        self._delays = None if self.channel is None else Delays(task, self.channel, links)
        self._earlier_messages = 0
        self.busy_until = self.changed_lies_until = self.last_lost_lie = 0

        count = len(links.speakers)
        self.latest = np.full(count, np.nan)
        self.first_heard = np.full(count, NEVER)
        self.unheard = np.arange(count)
        # the round of the latest message that was sent, and of the latest that arrived
        self._sent = np.zeros(count, dtype=np.int64)
        self._heard = np.zeros(count, dtype=np.int64)
        self._first_lie_arrivals = np.full(count, _NO_ARRIVAL)
        self._latest_lies = np.full(count, np.nan)

        # by round
        self._routed: defaultdict[int, list[tuple[int, Numbers, Values]]] = defaultdict(list)
        self._counts: Counter[int] = Counter()

    @property
    def messages(self) -> int:
        """The number of honest messages so far, including those of the present round."""
        return self._earlier_messages + self._counts[self.clock]

    @property
    def news_until(self) -> int:
        """The same as `busy_until`, because every message of a built-in mechanism counts as news."""
        return self.busy_until

    def send(self, links: Numbers, prices: Values, resends: int = 0) -> None:
        """Send honest messages through the channel, and repeat them while their speakers live."""
        task = self._task
        if self.channel is not None:
            self._sent[links] = self.clock

        for attempt in range(self.clock, self.clock + resends + 1):
            if attempt > self.clock:
                nodes = self._links.speakers[links] % task.network.n
                links = links[task.last_rounds[nodes] >= attempt]
            if not len(links):
                return

            self._counts[attempt] += len(links)
            if self._delays is None:
                last_arrival = attempt + 1
                self._schedule_arrival(links, prices, last_arrival)
            else:
                reached, delays = self._delays.draw_delays(links, attempt)
                last_arrival = self._schedule_delayed_arrivals(reached, prices, attempt, delays)
            self.busy_until = max(self.busy_until, last_arrival)

    def send_lies(self, links: Numbers, prices: Values) -> None:
        """Send all lies of this round. They are neither counted nor resent."""
        if self._delays is None or not self._task.lies_use_channel:
            self._schedule_arrival(links, prices, self.clock + 1)
            return

        reached, delays = self._delays.draw_delays(links, self.clock)
        self._schedule_delayed_arrivals(reached, prices, self.clock, delays)
        arrivals = np.full(len(prices), _NO_ARRIVAL)
        np.minimum.at(arrivals, reached, self.clock + delays)  # a channel can deliver several copies
        np.minimum(self._first_lie_arrivals, arrivals, out=self._first_lie_arrivals)

        new = links[prices[links] != self._latest_lies[links]]
        is_lost = arrivals[new] == _NO_ARRIVAL
        if is_lost.any():
            self.last_lost_lie = self.clock
        changed = new[~is_lost & ~np.isnan(self._latest_lies[new])]
        self.changed_lies_until = int(arrivals[changed].max(initial=self.changed_lies_until))
        self._latest_lies[reached] = prices[reached]

    def deliver(self) -> None:
        """End a round, and store the prices that arrive in the next one."""
        self._earlier_messages += self._counts.pop(self.clock, 0)
        self.clock += 1
        for sent, links, prices in self._routed.pop(self.clock, []):
            self.latest[links] = prices
            self._heard[links] = sent

        if len(self.unheard):
            is_heard = self._heard[self.unheard] > 0
            self.first_heard[self.unheard[is_heard]] = self.clock
            self.unheard = self.unheard[~is_heard]

    def repeat_round(self, times: int) -> None:
        """Let rounds pass in which a perfect channel carries messages on the same links as in the present one.

        `replace_prices` must follow before the next delivery.
        """
        count = self._counts.pop(self.clock, 0)
        self._routed[self.clock + times + 1] = self._routed.pop(self.clock + 1, [])
        self._earlier_messages += times * count
        self.clock += times
        self._counts[self.clock] = count
        if count:
            self.busy_until = self.clock + 1

    def replace_prices(self, arrived: Values, sent: Values) -> None:
        """After repeated rounds, set the prices that have arrived in the latest one, and those that were sent in it."""
        for _, links, _ in self._routed.pop(self.clock + 1):
            self.latest[links] = arrived[links]
            self._heard[links] = self.clock - 1
            self._schedule_arrival(links, sent, self.clock + 1)

    def are_first_lies_under_way(self) -> bool:
        """Return whether the channel has yet to deliver the first lie on some link."""
        arrivals = self._first_lie_arrivals
        return bool(((arrivals > self.clock) & (arrivals != _NO_ARRIVAL)).any())

    def have_links_delivered_since(self, since: int) -> bool:
        """Return whether each link that was used after a round has also delivered a message from after this round."""
        return not ((self._sent > since) & (self._heard <= since)).any()

    def _schedule_arrival(self, links: Numbers, prices: Values, arrival: int) -> None:
        self._routed[arrival].append((self.clock, links, prices[links]))

    def _schedule_delayed_arrivals(self, links: Numbers, prices: Values, sent: int, delays: Numbers) -> int:
        """Schedule messages, and return the round by which all have arrived or been lost."""
        longest = int(delays.max(initial=1))
        if longest == 1:
            self._schedule_arrival(links, prices, sent + 1)
        else:
            for delay in np.unique(delays).tolist():
                self._schedule_arrival(links.compress(delays == delay), prices, sent + delay)
        return sent + longest
