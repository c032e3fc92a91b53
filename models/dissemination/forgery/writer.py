"""The writer of a liar's scripts, which lets the doubles run ahead of the real rounds."""

from collections.abc import Sequence
from dataclasses import replace

from ....agents.messages.machine import is_value
from ....agents.messages.mail import Mail
from ...seeds import GlobalNumbers
from ..evidence import WRONG_SECRET, Evidence
from ..rest import has_no_plan_for_later_rounds
from ..task import Task
from .authors import OwnNode, TraitorKeys
from .doubles import Cast, Claim, Role, Sent
from .rehearsal import Rehearsal
from .script import Script

__all__ = ["Announcements", "ScriptWriter"]

_USUAL_ROUNDS = 2  # the witness announces the price, and then the learner passes it on

Announcements = dict[Claim, Sequence[Sent]]
"""What lying witnesses announce in the present round. All liars share it."""


class ScriptWriter:
    """Finds out what the user's code would send from one node for a false price.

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
        self._task = task
        self._node = node
        self._evidence = evidence
        self._cast = cast
        self._announcements = announcements
        self._settles = has_no_plan_for_later_rounds(task.mechanism)
        self._needs_solitude = True  # whether the solitary rehearsals can add a message
        self._members = next(nodes for conduct, nodes, _ in task.coalitions if conduct is evidence.conduct)
        self._neighbours: list[int] = task.network.neighbours(node).tolist()
        self._max_rounds = _USUAL_ROUNDS + task.patience

    def write_plain_script(self, claim: Claim, clock: int) -> Script | None:
        """Return the script quickly if the user's code sends bare prices at once, under all its topics; else None."""
        script = self._create_script()
        rehearsal = self.start_rehearsal_among_neighbours(claim)
        for offset in range(_USUAL_ROUNDS):
            script.add_messages(rehearsal.play_round(clock + offset, claim.price))
        if not (script.states_only(claim.price) and self._is_complete(script, [rehearsal])):
            return None
        self._add_forgeries(script, claim, clock, _USUAL_ROUNDS)
        return script

    def write_script(self, claim: Claim, clock: int) -> Script:
        """Return the messages that claim a price in the round `clock`."""
        script = self._create_script()
        rehearsals = [self._start_full_rehearsal(claim, clock)]
        if self._needs_solitude:
            rehearsals += [
                self._start_solitary_rehearsal(claim, has_false_root=is_false) for is_false in (False, True)
            ]
        rounds = max(self._play_ahead(script, rehearsals, claim.price, clock), _USUAL_ROUNDS)
        if claim.price != self._task.prices[claim.deal]:  # other false prices will behave alike
            self._max_rounds = rounds
            self._needs_solitude = any(rehearsal.has_contributed for rehearsal in rehearsals[1:])
        if not script.topics:
            script.add_messages(self._find_reply_to_bare_price(claim, clock))
        self._add_forgeries(script, claim, clock, rounds)

        announcement = rehearsals[0].announcement
        is_stated = any(is_value(mail.value) and mail.value == claim.price for _, mail in announcement)
        if announcement and not is_stated and self._does_witness_ignore_price(claim, clock, rounds):
            return script.replace_values(claim.price)
        return script

    def start_rehearsal_among_neighbours(self, claim: Claim) -> Rehearsal:
        """Return a rehearsal whose doubles hear only the liar's neighbours, and check signatures as usual."""
        witness, learner = map(self._cast.create_double, self._assign_roles(claim))
        return Rehearsal(self._node, witness, learner, self._neighbours, is_strict=True)

    def _start_full_rehearsal(self, claim: Claim, clock: int) -> Rehearsal:
        """Return a rehearsal whose doubles also hear all witnesses, and believe the imitations of their signatures."""
        witness_role, learner_role = self._assign_roles(claim)
        trusting = replace(learner_role, keys=self._create_keys(accepts_imitations=True))
        signers = [node for node in self._evidence.keys.owners if node != self._node]
        accomplices = {node: self._ask_accomplice(claim._replace(node=node), clock) for node in signers}

        speakers = [*dict.fromkeys([*self._neighbours, *sorted(self._task.witnesses)])]
        witness, learner = map(self._cast.create_double, (witness_role, trusting))
        return Rehearsal(self._node, witness, learner, speakers, is_strict=True, accomplices=accomplices)

    def _ask_accomplice(self, claim: Claim, clock: int) -> Sequence[Sent]:
        """Return what another lying witness announces."""
        if claim not in self._announcements:
            witness, _ = self._assign_roles(claim)
            self._announcements[claim] = self._find_announcement(witness, clock, 1)
        return self._announcements[claim]

    def _start_solitary_rehearsal(self, claim: Claim, *, has_false_root: bool) -> Rehearsal:
        """Return a rehearsal in which the liar is the only witness, and hears only itself.

        The doubles then speak even if they first check a signature, an address or, with a false root, a proof.
        """
        alone = frozenset({self._node})
        roles = [
            replace(role, witnesses=alone, is_own_neighbour=True, has_false_root=has_false_root)
            for role in self._assign_roles(claim)
        ]
        witness, learner = map(self._cast.create_double, roles)
        return Rehearsal(self._node, witness, learner, [self._node])

    def _assign_roles(self, claim: Claim) -> tuple[Role, Role]:
        """Return the roles of a witness of the false price, and of a server that is about to hear it."""
        task = self._task
        book = list(task.prices)
        book[claim.deal] = claim.price
        witness = Role(
            claim=claim._replace(node=OwnNode(claim.node)),
            is_witness=True,
            witnesses=task.witnesses | {claim.node},
            keys=self._create_keys(),
            book=tuple(book),
        )
        return witness, replace(witness, is_witness=False, witnesses=task.witnesses - {claim.node})

    def _create_keys(self, *, accepts_imitations: bool = False) -> TraitorKeys:
        keys = self._evidence.keys
        return TraitorKeys(keys.owners, keys.secret, self._members, accepts_imitations)

    def _create_script(self) -> Script:
        return Script(self._node, forges=self._evidence.forges)

    def _play_ahead(self, script: Script, rehearsals: Sequence[Rehearsal], price: float, clock: int) -> int:
        """Fill a script until it is complete or the doubles give up. Return the last round that has added to it."""
        last_news = 0
        for count in range(1, self._max_rounds + 1):
            progress = self._measure_progress(script, rehearsals)
            for rehearsal in rehearsals:
                size = script.size
                script.add_messages(rehearsal.play_round(clock + count - 1, price))
                rehearsal.has_contributed |= script.size > size
            if self._measure_progress(script, rehearsals) > progress:
                last_news = count

            is_at_rest = self._settles and all(rehearsal.is_silent for rehearsal in rehearsals)
            if count >= _USUAL_ROUNDS and (is_at_rest or self._is_complete(script, rehearsals)):
                break
        return last_news

    def _measure_progress(self, script: Script, rehearsals: Sequence[Rehearsal]) -> int:
        """Count the topics of a script, and the parts that have spoken."""
        has_witness_spoken = any(rehearsal.announcement for rehearsal in rehearsals)
        has_learner_spoken = any(rehearsal.has_learner_spoken for rehearsal in rehearsals)
        return len(script.topics) + has_witness_spoken + has_learner_spoken

    def _is_complete(self, script: Script, rehearsals: Sequence[Rehearsal]) -> bool:
        """Return whether both parts have spoken, every topic is used, and every listener gets a message."""
        listeners = self._task.network.out_neighbours(self._node).tolist()
        has_all_parts = self._measure_progress(script, rehearsals) == len(set(self._cast.topics)) + 2
        return has_all_parts and all(map(script.get_messages, listeners))

    def _find_reply_to_bare_price(self, claim: Claim, clock: int) -> list[Sent]:
        """Return what the doubles say if all neighbours state the price without data."""
        heard = [Mail(node, claim.price, topic) for node in self._neighbours for topic in self._cast.topics]
        return self.start_rehearsal_among_neighbours(claim).play_round(clock, claim.price, heard)

    def _add_forgeries(self, script: Script, claim: Claim, clock: int, rounds: int) -> None:
        """Add what the conduct `forging` announces with wrong keys for all witnesses, and with a false ledger."""
        if self._evidence.forges:
            keys = TraitorKeys(tuple(self._task.witnesses), WRONG_SECRET, self._members)
            role = replace(self._assign_roles(claim)[0], keys=keys, book=claim.book)
            script.add_messages(self._find_announcement(role, clock, rounds), skips_repeats=False)

    def _does_witness_ignore_price(self, claim: Claim, clock: int, rounds: int) -> bool:
        """Return whether a witness announces the same for the true price, for example by reading it from the model."""
        announcements = []
        for book in claim.book, self._task.prices:
            role, _ = self._assign_roles(claim._replace(book=book))
            with GlobalNumbers(0):  # both get the same random numbers, and use up none of the run's
                announcements.append(repr(self._find_announcement(role, clock, rounds)))
        return announcements[0] == announcements[1]

    def _find_announcement(self, role: Role, clock: int, rounds: int) -> Sequence[Sent]:
        """Return the first messages of a witness that hears nothing for some rounds."""
        witness = self._cast.create_double(role)
        for offset in range(rounds):
            if sent := witness.take_turn(clock + offset, role.claim.price, ()):
                return sent
        return ()
