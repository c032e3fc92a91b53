"""Two generals: two allies must attack together, but their messengers can be caught.

General A wants to attack at dawn, and tells general B. There is a fixed number of rounds before dawn. In a handshake,
the generals send messages in turn: the first message is the plan, and each later message confirms the one before. A
general sends a message only after it has received the previous one. It attacks if it has received every message that
the other general should have sent. With a random key, both generals send a message in each round. General A draws a
secret key between 1 and the number of rounds, and its messages contain this key. A general attacks if its level of
knowledge is at least the key.

General A starts with level 1, and general B with level 0. Each message contains the sender's level. If this level is
l > 0, the recipient then has at least level l + 1. The smaller of the two levels is the depth of their shared
knowledge. At depth 1, both know the plan. At depth 2, both also know that both know it, and so on. A handshake of k
messages is the same rule with the fixed key k.

**Emergence.** Lost messages determine whether both generals attack, or only one of them.
**Objectives.** Each general wants to attack together with the other, or not at all.
**Sensing.** A general knows only the messages that it received. It never knows whether its last message arrived.
"""

from typing import Any, ClassVar, Literal

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ...agents.party.base import Party
from ...core.columns import Column
from ...core.errors import InputError
from ...core.fields import Proportion
from ..agreement import AgreementModel
from ..declarations import Assumptions, Feature, Theory
from ..networks.network import Network
from ..scenario import Scenario
from ..seeds import Purpose
from ..verdict import Judgement, Kind, Property, Status

__all__ = ["TwoGenerals"]

_NETWORK = Network.from_edges(2, [0], [1], labels=("A", "B"), name="two generals")


class TwoGeneralsScenario(Scenario):
    """Parameters of `TwoGenerals`."""

    strategy: Literal["handshake", "random-key"] = Field(
        "handshake",
        description="messages in turn, which confirm each other (handshake), or messages of both generals in each "
        "round and a secret key (random-key)",
    )
    rounds: int = Field(
        3, ge=1, le=1000, description="rounds before the attack; a handshake has one message in each round"
    )
    loss: Proportion = Field(0.1, description="probability that a copy of a message is lost")
    copies: int = Field(
        1, ge=1, le=10_000, description="copies of each message; the message is lost if all copies are lost"
    )
    cut: int = Field(
        0,
        ge=0,
        description="number of final rounds in which an adversary destroys all messages; 1 is the worst case",
    )

    @model_validator(mode="after")
    def _fits(self) -> TwoGeneralsScenario:
        """Check that the adversary does not destroy more rounds than there are."""
        if self.cut > self.rounds:
            raise InputError(
                f"cut={self.cut} exceeds rounds={self.rounds}", f"use cut=0..{self.rounds}", setting="cut"
            )
        return self


class TwoGenerals(AgreementModel[TwoGeneralsScenario]):
    """Coordinated attack of two generals over a channel that loses messages.

    Attributes
    ----------
    network : Network
        The two generals, A and B.
    depth : int
        Depth of the shared knowledge of the plan: 1 if both generals know it, 2 if both also know this, and so on. The
        depth is 0 as long as general B does not know the plan.
    key : int
        Level of knowledge that a general needs to attack.

    References
    ----------
    .. [1] J. N. Gray, "Notes on data base operating systems", in: Operating Systems, LNCS 60 (1978) 393-481,
           doi:10.1007/3-540-08755-9_9.
    .. [2] N. A. Lynch, "Distributed Algorithms", Morgan Kaufmann 1996, chapter 5.
    .. [3] J. Y. Halpern, Y. Moses, "Knowledge and common knowledge in a distributed environment", Journal of the ACM 37
           (1990) 549-587, doi:10.1145/79147.79161.

    Examples
    --------
    >>> model = TwoGenerals(rounds=5, loss=0, cut=1, rng=1).run()  # only the last of five messages is lost
    >>> model.depth, model.attacks.tolist(), model.verdict.agreement
    (4, [True, False], <Status.VIOLATED: 'violated'>)
    """

    Scenario = TwoGeneralsScenario
    party_nouns = ("general", "generals")
    headlines = ("attacks_alone", "both_attack", "messages")
    reported_assumptions = Assumptions(choices=("strategy",))
    has: ClassVar[tuple[str, ...]] = (Feature.NETWORK,)
    theory: ClassVar[tuple[str, ...]] = (Theory.COORDINATION,)
    quantity = ("decisions to attack", "1")
    properties: ClassVar[tuple[Property, ...]] = (
        Property(
            "agreement",
            Kind.SAFETY,
            "both generals attack, or neither of them",
            "a general attacked",
            "one general attacked alone",
            violation="one general attacked alone",
            success="both generals did the same",
        ),
        Property(
            "validity",
            Kind.SAFETY,
            "if every message arrives, both generals attack",
            "no message was lost",
            violation="all messages had arrived, but not both generals attacked",
        ),
        Property(
            "termination",
            Kind.LIVENESS,
            "both generals decide in time",
            "the generals exchanged messages",
            violation="a general had not decided",
            success="both generals had decided",
        ),
    )
    outcomes: ClassVar[dict[str, Column]] = {
        "attackers": Column(
            "int64", "generals", "generals that attack; 0 if the run ended before the attack"
        ),
        "depth": Column.of_integer(
            "depth of the shared knowledge of the plan: 1 if both generals know it, 2 if both also know this, and so "
            "on"
        ),
        "key": Column.of_integer("level of knowledge that a general needs to attack"),
        "messages": Column.of_messages("copies of messages that the generals sent"),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column.of_number(
            "1 if exactly one general would attack without further messages, and otherwise 0"
        ),
        "depth": Column.of_integer("depth of the shared knowledge of the plan"),
        "messages": Column.of_messages("copies of messages that the generals have sent"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column.of_integer("number of the general: 0 for A, 1 for B"),
        "label": Column.of_text("name of the general"),
        "level": Column.of_integer("level of the general's knowledge"),
        "attacks": Column.of_flag("whether the general attacks with this knowledge", is_outcome=True),
    }

    def setup(self) -> None:
        """Draw the key."""
        scenario = self.scenario
        self.network = _NETWORK
        # general A always draws the key, so that both strategies have the same losses
        drawn = int(self.seed.stream(Purpose.COIN).integers(scenario.rounds)) + 1
        self.key = scenario.rounds if scenario.strategy == "handshake" else drawn
        self._luck = self.seed.stream(Purpose.CHANNEL)
        self.depth = 0
        self._complete = True
        self._steps = [(0, 0)]

    def advance(self) -> None:
        """Send the messages of one round."""
        scenario = self.scenario
        in_turn = scenario.strategy == "handshake"
        arrives = self._luck.random(2) >= scenario.loss**scenario.copies
        if self.clock > scenario.rounds - scenario.cut:
            arrives[:] = False
        # only the general with the higher level can tell the other something new
        informed = self.depth % 2
        senders = [0, 1]
        if in_turn:  # a lost message ends the handshake
            senders = [informed] if self.depth == self.clock - 1 else []
        self._complete &= len(senders) > 0 and bool(arrives[senders].all())
        self.depth += int(informed in senders and arrives[informed])
        self._steps.append((self.depth, self._steps[-1][1] + len(senders) * scenario.copies))
        self.running = self.clock < scenario.rounds

    @property
    def levels(self) -> NDArray[np.int64]:
        """The level of knowledge of each general, (2,)."""
        return _levels(self.depth)

    @property
    def attacks(self) -> NDArray[np.bool_]:
        """Whether each general attacks if no further message arrives, (2,)."""
        return self.levels >= self.key

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The decision of each general with the messages so far, (2,): 1 to attack, 0 to stay."""
        return self.attacks.astype(float)

    def parties(self) -> None:
        """Create the two generals."""
        for node in range(2):
            Party(self, node)

    def judge(self) -> list[Judgement]:
        if self.clock < self.scenario.rounds:
            early = Judgement(Status.INCONCLUSIVE, reason="the time of the attack has not come")
            return [early] * len(self.properties)
        attacks, clock = self.attacks, self.clock
        agreement = Judgement(Status.HELD, vacuous=not attacks.any())
        if attacks.sum() == 1:
            agreement = Judgement(Status.VIOLATED, clock, tuple(np.flatnonzero(attacks).tolist()))
        validity = Judgement(Status.HELD, vacuous=not self._complete)
        if self._complete and not attacks.all():
            validity = Judgement(Status.VIOLATED, clock, tuple(np.flatnonzero(~attacks).tolist()))
        return [agreement, validity, Judgement(Status.HELD, clock)]

    # Columns ------------------------------------------------------------------------------------

    def outcome(self) -> dict[str, Any]:
        decided = self.clock >= self.scenario.rounds
        return {
            "attackers": int(self.attacks.sum()) if decided else 0,
            "depth": self.depth,
            "key": self.key,
            "messages": self._steps[-1][1],
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, depth and messages."""
        depth, messages = np.array(self._steps, dtype=np.int64).T
        attackers = (_levels(depth) >= self.key).sum(axis=0)
        return {
            "step": np.arange(len(depth)),
            "disagreement": (attackers == 1).astype(float),
            "depth": depth,
            "messages": messages,
        }

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the knowledge and the decision of each general, at the current step."""
        return {**self.build_identity_columns(2), "level": self.levels, "attacks": self.attacks}


def _levels(depth: int | NDArray[np.int64]) -> NDArray[np.int64]:
    """Return the levels of knowledge of generals A and B, (2, ...), at a depth of shared knowledge.

    The levels always differ by 1, because the general that received the last new message knows more.
    """
    return np.array([depth + 1 - depth % 2, depth + depth % 2])
