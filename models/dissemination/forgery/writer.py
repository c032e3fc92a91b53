"""The writer of a liar's scripts, which lets the doubles run ahead of the real rounds."""

from collections.abc import Callable, Sequence
from functools import partial

from ....agents.messages.machine import is_value
from ....agents.messages.mail import Mail
from ...seeds import GlobalNumbers
from ..rest import has_no_plan_for_later_rounds
from .director import Director
from .doubles import Claim, Part, Sent, Speech
from .rehearsal import Rehearsal
from .script import Script

__all__ = ["ScriptWriter"]

_USUAL_ROUNDS = 2  # the witness announces the price, and then the learner passes it on


class ScriptWriter:
    """Finds out what the user's code would send from one node for a false price.

    Attributes
    ----------
    lead : Part
        The part whose messages open and close a script. The forger sets this.
    rounds_of_chorus : int
        For how many rounds the doubles need to hear those of other servers to write the script.
    """

    def __init__(self, director: Director) -> None:
        self._director = director
        self._task = director.task
        self._settles = has_no_plan_for_later_rounds(self._task.mechanism)
        self._max_rounds = _USUAL_ROUNDS + self._task.patience
        self._starters: list[Callable[[Claim], Rehearsal]] = [  # of the rehearsals that can add a message
            director.start_rehearsal_among_accomplices,
            director.start_full_rehearsal,
            partial(director.start_solitary_rehearsal, has_false_root=False),
            partial(director.start_solitary_rehearsal, has_false_root=True),
        ]
        self._has_chosen_rehearsals = False
        self.lead = Part.WITNESS
        self.rounds_of_chorus = 0

    def create_empty_script(self) -> Script:
        """Return a script without messages."""
        return Script(self._director.node, lead=self.lead, forges=self._director.forges)

    def write_plain_script(self, claim: Claim, clock: int) -> Script | None:
        """Return the script quickly if the user's code sends bare prices at once, under all its topics; else None."""
        script = self.create_empty_script()
        rehearsal = self._director.start_rehearsal_among_neighbours(claim)
        for offset in range(_USUAL_ROUNDS):
            script.add_speech(rehearsal.play_round(clock + offset, claim.price))
        if not (script.states_only(claim.price) and self._is_complete(script, [rehearsal])):
            return None
        script.add_messages(Part.WITNESS, self._find_forgeries(claim, clock), skips_repeats=False)
        return script

    def write_script(self, claim: Claim, clock: int) -> Script:
        """Return the messages that claim a price in the round `clock`."""
        script = self.create_empty_script()
        forgeries = self._find_forgeries(claim, clock)
        script.reserve_imitations(forgeries)

        rehearsals = [start(claim) for start in self._starters]
        rounds, contributors = self._play_ahead(script, rehearsals, claim.price, clock)
        if not self._has_chosen_rehearsals and claim.price != self._task.prices[claim.deal]:
            self._keep_useful_rehearsals(rehearsals, contributors, rounds)
        if not script.topics:
            script.add_speech(self._find_reply_to_bare_price(claim, clock))
        script.add_messages(Part.WITNESS, forgeries, skips_repeats=False)

        announcement = rehearsals[0].first_speech[Part.WITNESS]
        is_stated = any(is_value(mail.value) and mail.value == claim.price for _, mail in announcement)
        if announcement and not is_stated and self._does_witness_ignore_price(claim, clock, rounds):
            return script.replace_values(claim.price)
        return script

    def _keep_useful_rehearsals(
        self, rehearsals: Sequence[Rehearsal], contributors: set[Rehearsal], rounds: int
    ) -> None:
        """Limit later scripts to what the first one has needed, because other false prices will behave alike."""
        first, full, *_ = rehearsals
        self._has_chosen_rehearsals = True
        self._max_rounds = rounds
        self._starters = [
            start
            for start, rehearsal in zip(self._starters, rehearsals, strict=True)
            if rehearsal is first or rehearsal in contributors
        ]
        if full in contributors:
            self.rounds_of_chorus = rounds
        if full.first_speech[Part.WITNESS] and not full.chorus.is_diverse:
            self._director.experience.are_authors_alike = True

    def _play_ahead(
        self, script: Script, rehearsals: Sequence[Rehearsal], price: float, clock: int
    ) -> tuple[int, set[Rehearsal]]:
        """Fill a script until it is complete or the doubles give up.

        Return the number of rounds that were needed, and the rehearsals that have added a message.
        """
        needed, contributors = _USUAL_ROUNDS, set()
        is_encore = False
        for count in range(1, self._max_rounds + 1):
            progress = self._measure_progress(script, rehearsals)
            earlier_size = script.size
            for rehearsal in rehearsals:
                size = script.size
                script.add_speech(rehearsal.play_round(clock + count - 1, price))
                if script.size > size:
                    contributors.add(rehearsal)
            if self._measure_progress(script, rehearsals) > progress:
                needed = max(needed, count)
            if is_encore:
                return (count if script.size > earlier_size else needed), contributors

            is_at_rest = self._settles and all(rehearsal.is_silent for rehearsal in rehearsals)
            if count >= _USUAL_ROUNDS and (is_at_rest or self._is_complete(script, rehearsals)):
                is_encore = self._do_learners_name_themselves(script, rehearsals)
                if not is_encore:
                    break
        return needed, contributors

    def _do_learners_name_themselves(self, script: Script, rehearsals: Sequence[Rehearsal]) -> bool:
        """Return whether other learners may have said something that the liar can forward in one more round."""
        if not script.has_part(Part.LEARNER):
            return False
        for rehearsal in rehearsals:
            rehearsal.hear_chorus()
        return any(rehearsal.chorus.is_diverse for rehearsal in rehearsals)

    def _measure_progress(self, script: Script, rehearsals: Sequence[Rehearsal]) -> int:
        """Count the topics of a script, and the parts that have spoken."""
        speakers: set[Part] = set()
        for rehearsal in rehearsals:
            speakers.update(part for part, sent in rehearsal.first_speech.items() if sent)
        return len(script.topics) + len(speakers)

    def _is_complete(self, script: Script, rehearsals: Sequence[Rehearsal]) -> bool:
        """Return whether both parts have spoken, every topic is used, and every listener gets a message."""
        if self._measure_progress(script, rehearsals) < len({*self._director.topics}) + len(Part):
            return False
        listeners = self._task.network.out_neighbours(self._director.node).tolist()
        return all(map(script.list_messages, listeners))

    def _find_reply_to_bare_price(self, claim: Claim, clock: int) -> Speech:
        """Return what the doubles say if all neighbours state the price without data."""
        director = self._director
        heard = [Mail(node, claim.price, topic) for node in director.neighbours for topic in director.topics]
        return director.start_rehearsal_among_neighbours(claim).play_round(clock, claim.price, heard)

    def _find_forgeries(self, claim: Claim, clock: int) -> Sequence[Sent]:
        if not self._director.forges:
            return ()
        return self._director.find_forged_announcement(claim, clock, self._max_rounds)

    def _does_witness_ignore_price(self, claim: Claim, clock: int, rounds: int) -> bool:
        """Return whether a witness announces the same for the true price, for example by reading it from the model."""
        announcements = []
        for book in claim.book, self._task.prices:
            with GlobalNumbers(0):  # both get the same random numbers, and use up none of the run's
                sent = self._director.find_announcement(claim._replace(book=book), clock, rounds)
            announcements.append(repr(sent))
        return announcements[0] == announcements[1]
