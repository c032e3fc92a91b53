"""Verdict: which properties held in a run, and which were violated.

A safety property says that something bad never happens ("no two honest parties decide differently"). A liveness
property says that something good eventually happens ("every honest party decides"). In a run, a property is held,
violated or inconclusive. It is inconclusive, for example, if the run was cut off too early, or if the fault model does
not guarantee the property.

Each property has a goal: an event without which a run does not test the property. If this event does not happen, the
judgement is marked as vacuous.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from math import ceil
from operator import itemgetter
from typing import Any, NamedTuple

from ..core.display import Displayed
from ..core.notebook_errors import mark_as_refusal
from ..core.printing import escape_unprintable_text
from .records import format_party_names

__all__ = [
    "AGREEMENT_VIOLATION_STEP",
    "DealCounts",
    "Judgement",
    "Kind",
    "Property",
    "Status",
    "Verdict",
    "judgements_to_columns",
]

AGREEMENT_VIOLATION_STEP = "agreement_violation_step"
"""The column with the step at which agreement was violated."""


class Kind(StrEnum):
    """Safety: something bad never happens. Liveness: something good eventually happens."""

    SAFETY = "safety"
    LIVENESS = "liveness"


class Status(StrEnum):
    """The result for a property in one run."""

    HELD = "held"
    VIOLATED = "violated"
    INCONCLUSIVE = "inconclusive"


@dataclass(frozen=True)
class Property:
    """A property by which all runs of a model are judged.

    Parameters
    ----------
    name
        One word. It is also the name of the column in the frame `runs`.
    kind
        Safety or liveness.
    meaning
        The statement of the property, in one sentence.
    goal
        An event. If it does not happen in a run, the run does not test the property.
    failure
        What happened if the property was violated, in a few words, such as "no deal". Reports and pages show these
        words. Frames always contain "violated".
    violation, success
        What happened when the property was violated, and when it began to hold. Both are clauses with a subject, such
        as "one general attacked alone". Pages add the step. They can be empty.
    title
        The name in figures and tables, if `name` would not be clear, such as "Budget balance".
    dates_violation
        Whether the frame `runs` has the step of a violation. It is in the column with the property's step, such as
        `validity_step`. Only agreement has a separate column for it, so that `agreement_step` times only agreement.
    times_success
        Whether this column measures the time until the property holds. Use False if a run goes on for other reasons,
        and is judged only at its end.
    """

    name: str
    kind: Kind
    meaning: str
    goal: str
    failure: str = "violated"
    violation: str = field(default="", kw_only=True)
    success: str = field(default="", kw_only=True)
    title: str = field(default="", kw_only=True)
    dates_violation: bool = field(default=True, kw_only=True, repr=False)
    times_success: bool = field(default=False, kw_only=True, repr=False)

    @property
    def step_columns(self) -> dict[str, tuple[Status, ...]]:
        """The columns with the steps of the property, and the statuses at which each of them can have a value."""
        own_column = f"{self.name}_step"
        if not self.dates_violation:
            return {own_column: (Status.HELD,)}
        if self.name == "agreement":
            return {own_column: (Status.HELD,), AGREEMENT_VIOLATION_STEP: (Status.VIOLATED,)}
        return {own_column: tuple(Status)}

    def in_words(self, status: Status, *, vacuous: bool = False) -> str:
        """Return a status in the words of this property. A property that was not tested is not shown as held.

        >>> deal = Property("agreement", Kind.LIVENESS, "there is a deal", "there was an offer", "no deal")
        >>> deal.in_words(Status.VIOLATED), deal.in_words(Status.HELD), deal.in_words(Status.HELD, vacuous=True)
        ('no deal', 'held', 'not tested')
        """
        if vacuous and status is not Status.VIOLATED:
            return "not tested"
        return self.failure if status is Status.VIOLATED else status.value


@dataclass(frozen=True)
class Judgement:
    """The judgement on one property in one run.

    Parameters
    ----------
    status
        Held, violated or inconclusive.
    step
        The step at which the property was violated or began to hold. If the model does not record when this happened,
        this is the latest step. None if no step decided the status.
    witnesses
        The node ids of the parties that are the reason for the status.
    reason
        An explanation in one sentence; empty if the status needs no explanation.
    vacuous
        True if the run did not test the property, because the goal of the property did not happen.
    named
        The parties to which the text of the verdict refers, if they are not the witnesses. For example, the first
        victim of a lie need not be the party that shows the violation at the end.
    """

    status: Status
    step: int | None = None
    witnesses: tuple[int, ...] = ()
    reason: str = ""
    vacuous: bool = False
    named: tuple[int, ...] = field(default=(), kw_only=True, repr=False, compare=False)

    @classmethod
    def of_violations(
        cls, violations: Iterable[tuple[float, int, str]], *, vacuous: bool = False
    ) -> Judgement:
        """Return the judgement on a safety property whose violations are known.

        Parameters
        ----------
        violations
            Time, party and reason of each violation, in any order. The judgement names the earliest violation. If there
            is none, the property held.
        vacuous
            Whether the run did not test the property. It matters only if there is no violation.
        """
        earliest = min(violations, key=itemgetter(0), default=None)
        if earliest is None:
            return cls(Status.HELD, vacuous=vacuous)
        time, party, reason = earliest
        return cls(Status.VIOLATED, step=ceil(time), witnesses=(party,), reason=reason)


class DealCounts(NamedTuple):
    """The numbers of deals so far. Only a negotiation has `sessions`, of which some can be `outbid`."""

    kept: int
    broken: int = 0
    unsettled: int = 0
    outbid: int = 0
    sessions: int = 0

    @classmethod
    def of(cls, deals: Iterable[Any], sessions: int = 0) -> DealCounts:
        """Count deals by their endings."""
        # A deal without the attribute `ending` counts as kept.
        endings = [getattr(deal, "ending", "agreed") for deal in deals]
        return cls(
            kept=endings.count("agreed"),
            broken=endings.count("breached"),
            unsettled=endings.count("unsettled"),
            outbid=endings.count("outbid"),
            sessions=sessions,
        )

    def __str__(self) -> str:
        return self.describe()

    def describe(self, *, is_running: bool = False) -> str:
        """Return a clause such as "there were 3 deals"."""
        n_signed = self.kept + self.broken + self.unsettled
        if n_signed == 0:
            text = "there was no deal yet" if is_running else "there was no deal"
        elif n_signed == 1:
            text = "there was 1 deal"
        else:
            text = f"there were {n_signed:,} deals"
        if self.sessions > 1:
            text += f" in {self.sessions:,} sessions"
            if self.outbid:
                text += f" ({self.outbid:,} outbid)"

        if n_signed == self.kept:
            return text
        if n_signed == 1:
            return f"{text}, but it was {'broken' if self.broken else 'not settled'}"
        counts = {"kept": self.kept, "broken": self.broken, "not settled": self.unsettled}
        details = ", ".join(f"{count:,} {ending}" for ending, count in counts.items() if count)
        return f"{text}: {details}"


@escape_unprintable_text
@dataclass(frozen=True)
class Verdict(Displayed, Mapping[str, Judgement]):
    """The judgements on all properties of a model, by name. The status of each property is also an attribute.

    Parameters
    ----------
    properties, judgements
        The properties, and the judgement on each of them.
    labels
        The labels of the witnesses, for the text of the verdict. A witness without a label is shown by its node id.
    uncovered
        The reason why no proof guarantees safety in this run; empty if a proof does, or if the model has no proofs.
    deal_counts, clock
        The numbers of deals, and the step up to which they count. A model without deals has no counts.
    party_nouns
        The singular and the plural noun before the numbers of parties that have no names.

    Examples
    --------
    >>> from accord.models import Averaging
    >>> verdict = Averaging(network="petersen", rng=1).run().verdict
    >>> verdict["agreement"].status, verdict.agreement == "held"
    (<Status.HELD: 'held'>, True)
    """

    properties: tuple[Property, ...]
    judgements: tuple[Judgement, ...]
    labels: Mapping[int, str] = field(default_factory=dict, compare=False, repr=False)
    uncovered: str = field(default="", compare=False, repr=False)
    deal_counts: DealCounts | None = field(default=None, compare=False, repr=False)
    clock: int = field(default=0, compare=False, repr=False)
    party_nouns: tuple[str, str] = field(default=("party", "parties"), compare=False, repr=False)

    def __getitem__(self, name: str) -> Judgement:
        for prop, judgement in zip(self.properties, self.judgements, strict=True):
            if prop.name == name:
                return judgement
        raise KeyError(name)

    def __iter__(self) -> Iterator[str]:
        return (prop.name for prop in self.properties)

    def __len__(self) -> int:
        return len(self.properties)

    def __getattr__(self, name: str) -> Status:
        # `copy` and `pickle` ask for attributes of an object whose fields are not yet set. A search among the
        # properties would then call this method again without end.
        if name.startswith("__") or name in ("properties", "judgements", "labels", "uncovered"):
            raise AttributeError(name)
        try:
            return self[name].status
        except KeyError:
            # The mark lets a notebook show the error as a mistake in the user's input.
            message = f"the verdict has no property {name!r}; use one of {', '.join(self)}"
            raise mark_as_refusal(AttributeError(message)) from None

    @property
    def violated(self) -> tuple[str, ...]:
        """Names of the properties that the run violated."""
        return tuple(name for name, judgement in self.items() if judgement.status is Status.VIOLATED)

    @property
    def story(self) -> str:
        """The numbers of deals so far, if the model has deals, and the `event`.

        >>> from accord.models import TwoGenerals
        >>> TwoGenerals(rounds=8, loss=0, cut=1, rng=1).run().verdict.story
        'At step 8, one general attacked alone.'
        """
        if self.deal_counts is None:
            return self.event
        return f"By step {self.clock}, {self.deal_counts}. {self.event}".strip()

    @property
    def event(self) -> str:
        """One sentence about the most important event so far, if any. With deals, only violations count."""
        violations = []
        successes = []
        for prop, judgement in zip(self.properties, self.judgements, strict=True):
            if judgement.status is Status.VIOLATED:
                violations.append((prop.violation, judgement.step))
            elif judgement.status is Status.HELD and not judgement.vacuous:
                successes.append((prop.success, judgement.step))

        # Violations come first. An event needs a description, and must have happened after step 0.
        events = (violations + successes) if self.deal_counts is None else violations
        for event, step in events:
            if event and step:
                return f"At step {step}, {event}."
        return ""

    @property
    def safety_note(self) -> str:
        """A sentence that says why the run is outside the proven bounds of its protocol; empty if it is not."""
        return f"Outside the proven bounds: {self.uncovered}" if self.uncovered else ""

    def __repr__(self) -> str:
        words = [
            f"{prop.name} {prop.in_words(judgement.status, vacuous=judgement.vacuous)}"
            for prop, judgement in zip(self.properties, self.judgements, strict=True)
        ]
        return f"<Verdict: {', '.join(words)}>"

    def __str__(self) -> str:
        return self.text

    @property
    def text(self) -> str:
        """One line for each property, with its judgement."""
        width = max((len(prop.name) for prop in self.properties), default=0)
        lines = [f"{prop.name:<{width}}  {self.describe_property(prop)}" for prop in self.properties]
        if self.safety_note:
            lines.append(self.safety_note)
        return "\n".join(lines)

    def describe_property(self, judged: Property, *, max_parties: int | None = None) -> str:
        """Return the status of a property, its step, its reason, and up to `max_parties` parties that show it."""
        judgement = self[judged.name]
        text = judged.in_words(judgement.status, vacuous=judgement.vacuous)
        reason = judgement.reason
        # A property can have its own words for a failure. The plain word "violated" does not say what happened.
        if not reason and text == Status.VIOLATED.value:
            reason = judged.violation

        if judgement.step is not None and not judgement.vacuous:
            text += f" at step {judgement.step}"
        if reason:
            text += f": {reason}"
        # The text says only "see", because the parties can be victims or culprits, and may show the violation only
        # after the step at which it began.
        if parties := judgement.named or judgement.witnesses:
            text += f" (see {self._name_parties(parties, max_parties)})"
        return text

    def _name_parties(self, nodes: Sequence[int], max_parties: int | None) -> str:
        """Return a text such as "parties 1, 4 and 3 more", or "Ann and party 2"."""
        singular, plural = self.party_nouns
        names = [self.labels.get(node, str(node)) for node in nodes[:max_parties]]
        if len(names) > 1 and all(map(_needs_noun, names)):
            names[0] = f"{plural} {names[0]}"
        else:
            names = [f"{singular} {name}" if _needs_noun(name) else name for name in names]
        if len(nodes) > len(names):
            names.append(f"{len(nodes) - len(names):,} more")

        *earlier_names, last_name = names
        return f"{', '.join(earlier_names)} and {last_name}" if earlier_names else last_name


def _needs_noun(label: str) -> bool:
    """Return whether a label has fewer than two letters, as "13" or "B". It would not be recognised as a name."""
    return sum(map(str.isalpha, label)) < 2


def judgements_to_columns(
    properties: Sequence[Property],
    judged: Sequence[Sequence[Judgement]],
    labels: Sequence[str] | Mapping[int, str] | None = None,
) -> dict[str, list[Any]]:
    """Return the columns of the frame `runs` that contain the judgements, with one value for each run.

    Parameters
    ----------
    properties
        The properties of the model.
    judged
        For each run, the judgement on each property.
    labels
        The names of the witnesses; None if the parties have no names.

    Examples
    --------
    >>> deal = Property("deal", Kind.LIVENESS, "there is a deal", "there was an offer")
    >>> judgements_to_columns([deal], [[Judgement(Status.HELD, 3)], [Judgement(Status.VIOLATED, 5, (0, 2))]])
    {'deal': ['held', 'violated'], 'deal_step': [3, 5], 'witnesses': ['', 'deal: 0 2'], 'vacuous': ['', '']}
    """
    names = [prop.name for prop in properties]
    # Transpose `judged`, to get the judgements on each property in all runs.
    judgements_by_position = zip(*judged, strict=True)
    by_property = dict(zip(names, judgements_by_position, strict=True))

    columns: dict[str, list[Any]] = {}
    for name, judgements in by_property.items():
        columns[name] = [str(judgement.status) for judgement in judgements]
    for prop in properties:
        for column, statuses in prop.step_columns.items():
            columns[column] = [
                judgement.step if judgement.status in statuses else None
                for judgement in by_property[prop.name]
            ]

    witness_column = []
    vacuous_column = []
    for run_judgements in judged:
        witness_texts = []
        untested_names = []
        for name, judgement in zip(names, run_judgements, strict=True):
            if judgement.witnesses:
                witness_texts.append(f"{name}: {format_party_names(judgement.witnesses, labels)}")
            if judgement.vacuous:
                untested_names.append(name)
        witness_column.append("; ".join(witness_texts))
        vacuous_column.append(" ".join(untested_names))
    return {**columns, "witnesses": witness_column, "vacuous": vacuous_column}
