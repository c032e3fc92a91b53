"""The forgers of all liars. They act together, because it takes time to undo the side effects of their doubles."""

from collections.abc import Mapping

from ....agents.party.isolation import undo_side_effects
from ..lies import Insight, Lies
from ..post import Post
from ..task import Task
from .chorus import Experience
from .director import Director
from .discretion import Audition, Manner, count_supporters
from .doubles import Cast
from .forger import Forger, Messages

__all__ = ["Adversary"]


class Adversary:
    """The liars that speak through the user's code. `lies` has their prices, by node.

    Attributes
    ----------
    forgers : dict
        The forger of each of these liars, by node.
    error : str
        The first error that has stopped a double in the real rounds; empty if there was none.
    """

    def __init__(self, task: Task, lies: Mapping[int, Lies], cast: Cast, post: Post) -> None:
        self._task = task
        self._cast = cast
        self._post = post
        self._clock = 0  # of the latest messages
        self._create_forgers(lies)
        self.error = ""

    def _create_forgers(self, lies: Mapping[int, Lies]) -> None:
        self._experience = Experience(can_name_authors=len({*self._cast.topics}) > 1)
        self._manners: dict[tuple[bool, int], Manner] = {}  # by what an audition depends on
        self.forgers: dict[int, Forger] = {}
        for node, quotes in lies.items():
            director = Director(self._task, node, quotes.evidence, self._cast, self._experience)
            self.forgers[node] = Forger(director, quotes, self._cast.overheard)

    def compose_messages(self, node: int, insight: Insight) -> Messages:
        """Return the messages of a liar in this round. The first call of a round composes those of all liars."""
        if self._clock < insight.clock:
            if not hasattr(self, "_experience"):  # a pickle of 0.15.0 has forgers of another kind
                self._create_forgers({liar: forger._lies for liar, forger in self.forgers.items()})
            self._clock = insight.clock
            self._play_round(insight)
        return self.forgers[node].messages

    def _play_round(self, insight: Insight) -> None:
        task = self._task
        rehearsing = {}
        for node, forger in self.forgers.items():
            if task.last_rounds[node] >= insight.clock:
                forger.revise_claims(insight)  # this can run a `Traitor`, which is real
                if forger.needs_doubles:
                    rehearsing[node] = forger
        if not rehearsing:
            return

        self._experience.announcements.clear()
        fields = [*vars(task.mechanism).values(), task.mechanism.__pydantic_private__]
        with undo_side_effects(self._cast.classes, fields):
            for node, forger in rehearsing.items():
                inboxes = [self._post.get_inbox(node, deal) for deal in range(len(task.prices))]
                forger.rehearse_round(insight.clock, inboxes, self._choose_manner(forger))
                self.error = self.error or forger.error

    def _choose_manner(self, forger: Forger) -> Manner:
        director = forger.director
        key = director.node in self._task.witnesses, count_supporters(director)
        if key not in self._manners:
            self._manners[key] = Audition(director, next(iter(forger.claims))).choose_manner()
        return self._manners[key]
