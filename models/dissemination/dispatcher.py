"""Dispatcher: which messages of a user's mechanism the post resends, and until when they are news.

`resends` repeats each vote. It repeats an opinion only until the next one replaces it. `votes.py` tells the two apart.
"""

from collections.abc import Sequence
from typing import Protocol

from ...agents.messages.mail import Mail
from .task import Task, is_perfect
from .votes import Kind, Letter, Sorter

__all__ = ["Dispatcher"]

_Batch = tuple[Kind, int, int, Sequence[int], list[Mail]]
"""Successive messages, after their common kind, sender, deal and listeners."""


class _Carrier(Protocol):
    """What a dispatcher needs of the `Post`."""

    clock: int
    news_until: int

    def route_messages(
        self, sender: int, listeners: Sequence[int], deal: int, messages: Sequence[Mail], resends: int
    ) -> int: ...


class Dispatcher:
    """Sorts the honest messages of one run, and routes them by their kinds.

    If each message arrives exactly once, in the next round, the post has sent them already, and they are only sorted.

    Attributes
    ----------
    sorter : Sorter
    votes_until : int
        The round by which all votes so far, without surplus ones, have arrived or been lost.
    last_vote, last_resent_opinion : int
        The latest round in which a server sent a new vote, and in which the post resent an opinion.
    """

    def __init__(self, task: Task, post: _Carrier) -> None:
        self._task = task
        self._post = post
        self._converges = task.mechanism.converges
        self._is_direct = is_perfect(task.channel) and not task.resends
        self.sorter = Sorter(task)
        self.votes_until = self.last_vote = self.last_resent_opinion = 0

        self._unsorted: list[Letter] = []
        # by sender, deal and topic: the round and the letters of each opinion that may have to be resent
        self._latest_opinions: dict[tuple[int, int, str], tuple[int, list[Letter]]] = {}

    def take_messages(
        self, sender: int, listeners: Sequence[int], deal: int, messages: Sequence[Mail]
    ) -> None:
        """Take the messages of a server. Opinions are known only after the round, and batches only after the turn."""
        if self._is_direct and not self._converges:
            clock = self._post.clock
            for mail in messages:
                self._note_news(self.sorter.sort_vote(clock, (sender, deal, listeners, mail)), clock + 1)
            return

        if not self._converges and self._unsorted and self._unsorted[-1][0] != sender:
            self._dispatch_letters()
        for mail in messages:
            self._unsorted.append((sender, deal, listeners, mail))

    def finish_round(self) -> None:
        """Send what remains after the last turn of a round."""
        self._dispatch_letters()
        self._resend_opinions()

    def _dispatch_letters(self) -> None:
        clock, letters = self._post.clock, self._unsorted
        self._unsorted = []
        if self._converges:
            kinds = self.sorter.sort_round(clock, letters)
        else:
            kinds = [self.sorter.sort_vote(clock, letter) for letter in letters]

        if self._is_direct:
            for kind in set(kinds):
                self._note_news(kind, clock + 1)
        else:
            for batch in _bundle_letters(letters, kinds):
                self._route_batch(*batch)

    def _route_batch(
        self, kind: Kind, sender: int, deal: int, listeners: Sequence[int], messages: Sequence[Mail]
    ) -> None:
        resends = 0 if kind in (Kind.OPINION, Kind.REPEAT) else self._task.resends
        self._note_news(kind, self._post.route_messages(sender, listeners, deal, messages, resends))
        if self._task.resends and kind is Kind.OPINION:
            self._keep_opinions(sender, listeners, deal, messages)

    def _note_news(self, kind: Kind, last_arrival: int) -> None:
        """Note until when a new vote is under way. Other messages are no news."""
        if kind is Kind.VOTE:
            self.votes_until = max(self.votes_until, last_arrival)
        elif kind is not Kind.SURPLUS_VOTE:
            return
        post = self._post
        self.last_vote = post.clock
        post.news_until = max(post.news_until, last_arrival)

    def _keep_opinions(
        self, sender: int, listeners: Sequence[int], deal: int, messages: Sequence[Mail]
    ) -> None:
        """Let opinions replace those of earlier rounds under the same topic."""
        clock = self._post.clock
        for mail in messages:
            key = sender, deal, mail.topic
            if key not in self._latest_opinions or self._latest_opinions[key][0] < clock:
                self._latest_opinions[key] = clock, []
            self._latest_opinions[key][1].append((sender, deal, listeners, mail))

    def _resend_opinions(self) -> None:
        """Repeat the recent opinions that their senders have not replaced."""
        task, post = self._task, self._post
        for (sender, _, _), (sent, letters) in self._latest_opinions.items():
            if sent < post.clock <= sent + task.resends and post.clock <= task.last_rounds[sender]:
                self.last_resent_opinion = post.clock
                for _, deal, listeners, mail in letters:
                    last_arrival = post.route_messages(sender, listeners, deal, [mail], 0)
                    post.news_until = max(post.news_until, last_arrival)


def _bundle_letters(letters: Sequence[Letter], kinds: Sequence[Kind]) -> list[_Batch]:
    """Return the letters to send in batches, so that they meet the same losses as a built-in mechanism's."""
    batches: list[_Batch] = []
    for (sender, deal, listeners, mail), kind in zip(letters, kinds, strict=True):
        if batches and batches[-1][:4] == (kind, sender, deal, listeners):
            batches[-1][4].append(mail)
        elif kind is not Kind.EARLY_REPEAT:
            batches.append((kind, sender, deal, listeners, [mail]))
    return batches
