"""The director of a liar's doubles, which gives them their roles and starts their rehearsals."""

from collections.abc import Sequence
from dataclasses import replace

from ..evidence import WRONG_SECRET, Evidence
from ..task import Task
from .authors import OwnNode, TraitorKeys
from .doubles import Cast, Claim, Double, Part, Role, Sent
from .rehearsal import Rehearsal

__all__ = ["Announcements", "Director"]

Announcements = dict[Claim, Sequence[Sent]]
"""What lying witnesses announce in the present round. All liars share it."""


class Director:
    """Creates the doubles of the liar on a node.

    Parameters
    ----------
    task, node, evidence, cast
        The task, the liar's node, the evidence of its coalition, and the source of its doubles.
    announcements
        Those of the accomplices that are known already.
    """

    def __init__(
        self, task: Task, node: int, evidence: Evidence, cast: Cast, announcements: Announcements
    ) -> None:
        self.task = task
        self.node = node
        self.topics = cast.topics
        self.forges = evidence.forges
        self.neighbours: list[int] = task.network.neighbours(node).tolist()
        self._cast = cast
        self._announcements = announcements
        members = next(nodes for conduct, nodes, _ in task.coalitions if conduct is evidence.conduct)
        self._keys = TraitorKeys(evidence.keys.owners, evidence.keys.secret, members)

    def start_rehearsal_among_neighbours(self, claim: Claim) -> Rehearsal:
        """Return a rehearsal whose doubles hear only the liar's neighbours, and check signatures as usual."""
        witness, learner = map(self._cast.create_double, self._assign_roles(claim))
        return Rehearsal(self.node, witness, learner, self.neighbours, is_strict=True)

    def start_discreet_rehearsal(self, claim: Claim, part: Part) -> Rehearsal:
        """Return a rehearsal for a liar that plays one part. Only a learner needs an echo, to hear the price."""
        witness, learner = map(self._cast.create_double, self._assign_roles(claim))
        return Rehearsal(self.node, witness, learner, self._list_speakers() if part is Part.LEARNER else [])

    def start_full_rehearsal(self, claim: Claim, clock: int) -> Rehearsal:
        """Return a rehearsal whose doubles also hear all witnesses, and believe the imitations of their signatures."""
        signers = [node for node in self._keys.owners if node != self.node]
        accomplices = {node: self._ask_accomplice(claim._replace(node=node), clock) for node in signers}
        witness = self._cast.create_double(self._assign_roles(claim)[0])
        learner = self.create_trusting_learner(claim, self.task.witnesses)
        return Rehearsal(
            self.node, witness, learner, self._list_speakers(), is_strict=True, accomplices=accomplices
        )

    def start_solitary_rehearsal(self, claim: Claim, *, has_false_root: bool) -> Rehearsal:
        """Return a rehearsal in which the liar is the only witness, and hears only itself.

        The doubles then speak even if they first check a signature, an address or, with a false root, a proof.
        """
        alone = frozenset({self.node})
        roles = [
            replace(role, witnesses=alone, is_own_neighbour=True, has_false_root=has_false_root)
            for role in self._assign_roles(claim)
        ]
        witness, learner = map(self._cast.create_double, roles)
        return Rehearsal(self.node, witness, learner, [self.node])

    def create_trusting_learner(self, claim: Claim, witnesses: frozenset[int]) -> Double:
        """Return a learner that believes the imitations of signatures."""
        _, learner = self._assign_roles(claim)
        keys = replace(self._keys, accepts_imitations=True)
        return self._cast.create_double(replace(learner, witnesses=witnesses - {self.node}, keys=keys))

    def find_announcement(self, claim: Claim, clock: int, rounds: int) -> Sequence[Sent]:
        """Return the first messages of a witness that hears nothing for some rounds."""
        witness, _ = self._assign_roles(claim)
        return self._wait_for_first_messages(witness, clock, rounds)

    def find_forged_announcement(self, claim: Claim, clock: int, rounds: int) -> Sequence[Sent]:
        """Return what the conduct `forging` announces with wrong keys for all witnesses, and with a false ledger."""
        witness, _ = self._assign_roles(claim)
        keys = replace(self._keys, owners=tuple(self.task.witnesses), secret=WRONG_SECRET)
        return self._wait_for_first_messages(replace(witness, keys=keys, book=claim.book), clock, rounds)

    def _list_speakers(self) -> list[int]:
        """Return the neighbours, and then the other witnesses."""
        return [*dict.fromkeys([*self.neighbours, *sorted(self.task.witnesses)])]

    def _ask_accomplice(self, claim: Claim, clock: int) -> Sequence[Sent]:
        if claim not in self._announcements:
            self._announcements[claim] = self.find_announcement(claim, clock, 1)
        return self._announcements[claim]

    def _assign_roles(self, claim: Claim) -> tuple[Role, Role]:
        """Return the roles of a witness of the false price, and of a server that is about to hear it."""
        task = self.task
        book = list(task.prices)
        book[claim.deal] = claim.price
        witness = Role(
            claim=claim._replace(node=OwnNode(claim.node)),
            is_witness=True,
            witnesses=task.witnesses | {claim.node},
            keys=self._keys,
            book=tuple(book),
        )
        return witness, replace(witness, is_witness=False, witnesses=task.witnesses - {claim.node})

    def _wait_for_first_messages(self, role: Role, clock: int, rounds: int) -> Sequence[Sent]:
        double = self._cast.create_double(role)
        for offset in range(rounds):
            if sent := double.take_turn(clock + offset, role.claim.price, ()):
                return sent
        return ()
