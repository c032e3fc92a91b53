"""The director of a liar's doubles, which gives them their roles and starts their rehearsals."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from ....core.debugging import interrupt_on_quit
from ..evidence import Evidence
from ..task import Task
from .chorus import Chorus, Experience, Lineup
from .doubles import Cast, Claim, Double, Part, Role, Sent
from .rehearsal import Rehearsal
from .signatures import TraitorKeys

__all__ = ["Director"]


class Director:
    """Creates the doubles of the liar on a node.

    Parameters
    ----------
    task, node, evidence, cast
        The task, the liar's node, the evidence of its coalition, and the source of its doubles.
    experience
        That of the run, which all liars share.

    Attributes
    ----------
    members : list of int
        The nodes of its coalition.
    """

    def __init__(self, task: Task, node: int, evidence: Evidence, cast: Cast, experience: Experience) -> None:
        self.task = task
        self.node = node
        self.topics = cast.topics
        self.forges = evidence.forges
        self.neighbours: list[int] = task.network.neighbours(node).tolist()
        self.members = next(nodes for conduct, nodes, _ in task.coalitions if conduct is evidence.conduct)
        self.experience = experience
        self._cast = cast
        self._keys = TraitorKeys(evidence.keys.owners, evidence.keys.secret, self.members)

    def start_rehearsal_among_neighbours(self, claim: Claim, rounds: int = 0) -> Rehearsal:
        """Return a rehearsal whose doubles hear only the neighbours, which have their own doubles for some rounds."""
        return self._start_rehearsal(claim, Lineup(neighbours=self.neighbours, rounds=rounds), is_strict=True)

    def start_discreet_rehearsal(self, claim: Claim, part: Part, neighbours: Sequence[int]) -> Rehearsal:
        """Return a rehearsal of one part with some neighbours. Only a learner needs to hear them."""
        if part is Part.WITNESS:
            return self._start_rehearsal(claim, Lineup(witnesses=neighbours, is_heard=False))
        witnesses = sorted(self.task.witnesses.difference(neighbours))
        return self._start_rehearsal(claim, Lineup(neighbours=neighbours, witnesses=witnesses))

    def start_rehearsal_among_accomplices(self, claim: Claim) -> Rehearsal:
        """Return a rehearsal whose doubles hear only lying witnesses, so that no imitation displaces their votes."""
        return self._start_rehearsal(claim, Lineup(witnesses=self._keys.owners), is_strict=True)

    def start_full_rehearsal(self, claim: Claim) -> Rehearsal:
        """Return a rehearsal whose doubles hear all servers, and believe the imitations of their signatures."""
        witnesses = self.task.witnesses.difference(self.neighbours)
        strangers = set(range(self.task.network.n)).difference(self.neighbours, witnesses, [self.node])
        lineup = Lineup(
            neighbours=self.neighbours, witnesses=sorted(witnesses), strangers=sorted(strangers), trusts=True
        )
        return self._start_rehearsal(claim, lineup, is_strict=True)

    def start_solitary_rehearsal(self, claim: Claim, *, has_false_root: bool) -> Rehearsal:
        """Return a rehearsal in which the liar is the only witness, and hears only itself.

        The doubles then speak even if they first check a signature, an address or, with a false root, a proof.
        """
        alone = frozenset({self.node})
        roles = [self._assign_role(claim, self.node, part) for part in Part]
        roles = [
            replace(role, witnesses=alone, is_own_neighbour=True, has_false_root=has_false_root)
            for role in roles
        ]
        witness, learner = map(self._cast.create_double, roles)
        chorus = Chorus(self, claim, Lineup(neighbours=[self.node], rounds=0))
        return Rehearsal(witness, learner, chorus, self.experience)

    def create_double(self, claim: Claim, node: int, part: Part, *, trusts: bool = False) -> Double:
        """Return a double of the server on a node. A learner that `trusts` believes the imitations of signatures."""
        return self._cast.create_double(self._assign_role(claim, node, part, trusts=trusts))

    def create_listener(self, claim: Claim, speaker: int, supporters: Sequence[int]) -> Double:
        """Return a learner on the liar's node that believes the imitations of signatures.

        It takes the `speaker` for the liar, and the `supporters` for witnesses.
        It knows no fewer witnesses than there are.
        """
        witnesses = set(self.task.witnesses).union(supporters) - {speaker, self.node}
        if self.node in self.task.witnesses:
            witnesses.add(speaker)
        others = sorted(set(range(self.task.network.n)) - witnesses - {speaker, self.node})
        witnesses.update(others[: max(len(self.task.witnesses) - len(witnesses), 0)])

        role = self._assign_role(claim, self.node, Part.LEARNER, trusts=True)
        return self._cast.create_double(replace(role, witnesses=frozenset(witnesses)))

    def find_announcement(self, claim: Claim, clock: int, rounds: int) -> Sequence[Sent]:
        """Return the first messages of a witness that hears nothing for some rounds."""
        return self._wait_for_first_messages(self._assign_role(claim, self.node, Part.WITNESS), clock, rounds)

    def find_forged_announcement(self, claim: Claim, clock: int, rounds: int) -> Sequence[Sent]:
        """Return what the conduct `forging` announces with imitations for all witnesses, and with a false ledger."""
        witness = self._assign_role(claim, self.node, Part.WITNESS)
        keys = TraitorKeys(tuple(self.task.witnesses), self._keys.secret, accepts_imitations=True)
        return self._wait_for_first_messages(replace(witness, keys=keys, book=claim.book), clock, rounds)

    def ask_stranger(self, claim: Claim, node: int, clock: int, rounds: int) -> Sequence[Sent]:
        """Return what the server on a node would announce as a witness; nothing if its code fails."""
        announcements = self.experience.announcements
        key = self.members[0], claim._replace(node=node), rounds
        if key not in announcements:
            announcements[key] = ()
            with suppress(Exception), interrupt_on_quit():  # only a real witness may be able to announce
                role = self._assign_role(claim, node, Part.WITNESS)
                announcements[key] = self._wait_for_first_messages(role, clock, rounds)
        return announcements[key]

    def _start_rehearsal(self, claim: Claim, lineup: Lineup, *, is_strict: bool = False) -> Rehearsal:
        witness, learner = (self.create_double(claim, self.node, part, trusts=lineup.trusts) for part in Part)
        return Rehearsal(witness, learner, Chorus(self, claim, lineup), self.experience, is_strict=is_strict)

    def _assign_role(self, claim: Claim, node: int, part: Part, *, trusts: bool = False) -> Role:
        """Return the role of a witness of the false price, or of a server that is about to hear it."""
        task, keys = self.task, self._keys
        is_witness = part is Part.WITNESS
        is_impostor = node not in self.members
        if is_impostor:
            keys = replace(keys, owners=(node,))
        if trusts and not is_witness:
            keys = replace(keys, accepts_imitations=True)

        book = list(task.prices)
        book[claim.deal] = claim.price
        return Role(
            claim=claim,
            node=node,
            is_witness=is_witness,
            witnesses=self._recast_witnesses(node, is_witness=is_witness),
            keys=keys,
            book=tuple(book),
            is_impostor=is_impostor,
        )

    def _recast_witnesses(self, node: int, *, is_witness: bool) -> frozenset[int]:
        """Return the witnesses as a double knows them, if it plays another part than the real server on its node.

        Their number stays the same, because a quorum or the position of an author among them depends on it.
        """
        witnesses = self.task.witnesses
        if is_witness == (node in witnesses):
            return witnesses
        if not is_witness:
            return witnesses - {node} | {self.task.network.n}  # a node that never speaks
        honest_first = sorted(witnesses, key=lambda witness: (witness in self.members, witness))
        return frozenset([node, *honest_first[1:]])

    def _wait_for_first_messages(self, role: Role, clock: int, rounds: int) -> Sequence[Sent]:
        double = self._cast.create_double(role)
        for offset in range(rounds):
            if sent := double.take_turn(clock + offset, role.claim.price, ()):
                return sent
        return ()
