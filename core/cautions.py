"""Cautions: the messages about something that can make a conclusion false. Each names a fix.

The only other kind of message is a note, which says what accord did; see `notes.py`.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from enum import StrEnum
from typing import Any, Self

from .context_variables import set_in_block
from .errors import NoEffectWarning, SettingWarning
from .user_line import warn_at_user_line

__all__ = ["Caution", "CautionKind", "Finding", "collect_cautions", "issue_caution"]


class CautionKind(StrEnum):
    """What a caution is about. Results folders store these values, so they must not change."""

    IDLE_SETTING = "idle-setting"  # a setting cannot change the runs
    DECISIVE_SETTING = "decisive-setting"  # a setting decides the results, although users may not notice it
    NO_LIES = "no-lies"  # there were liars, but no lie reached an honest party
    UNFAIR_COMPARISON = "unfair-comparison"  # settings differ in more than the results show
    OMITTED_DATA = "omitted-data"  # a part of the user's table was left out
    RUN = "run"  # anything else that a model noticed during a run, usually in the user's code
    MILD_CONDUCT = "mild-conduct"  # the traitors have a conduct that does little harm
    NO_TRAITORS = "no-traitors"  # a sweep varies the tolerance f, but has no traitors
    # runs succeeded outside the proven bounds, where any decision was valid
    UNTESTED_VALIDITY = "untested-validity"
    FAILED_RUNS = "failed-runs"
    CUT_RUNS = "cut-runs"  # runs hit the step or event limit
    FEW_REPLICATES = "few-replicates"
    SHARED_SEEDS = "shared-seeds"  # replicates, or the points of a sample, use the same random numbers
    SHARED_STATE = "shared-state"  # the results can depend on the user's global values
    DIFFERING_REPEAT = "differing-repeat"  # earlier and later runs of a folder may have had different inputs
    OUTDATED_RUNS = "outdated-runs"  # the folder has another revision, so today's runs may differ


class Finding(str):
    """The text of a caution with its `plain` form. As with any string, the receiver gives it a kind and a subject."""

    plain: str

    def __new__(cls, text: str, *, plain: str = "") -> Self:
        finding = super().__new__(cls, text)
        finding.plain = plain
        return finding


class Caution(str):
    """A sentence about something that can make a conclusion false, followed by a fix.

    A caution is a string, so it can be printed and searched. Its wording can change between versions, so programs
    should test its attributes instead.

    Attributes
    ----------
    kind : str
        What the caution is about, such as "idle-setting", "no-lies" or "failed-runs".
    subject : str
        The parameter that causes the problem; empty if there is no single one.
    results : tuple of str
        The results whose means could mislead. Their plots and LaTeX tables show the caution. If there are none, it
        concerns the whole sweep, and all plots and LaTeX tables show it.
    caption : str
        A shorter text, by which printed tables name the caution.
    plain : str
        The finding as one sentence for a paper's reader, without code and without a fix. Plots and LaTeX tables show
        it. Without it, they show the caption or the text up to its first semicolon.

    Examples
    --------
    >>> caution = Caution("shouts has no effect; leave it out", "idle-setting", subject="shouts")
    >>> caution.kind == "idle-setting", caution.subject
    (True, 'shouts')
    """

    kind: str
    subject: str
    results: tuple[str, ...]
    caption: str
    plain: str = ""  # a pickle can lack it

    def __new__(
        cls,
        text: str,
        kind: str = CautionKind.RUN,
        *,
        subject: str = "",
        results: Iterable[str] = (),
        caption: str = "",
        plain: str = "",
    ) -> Self:
        caution = super().__new__(cls, text)
        caution.kind = str(kind)
        caution.subject = subject
        caution.results = tuple(results)
        caution.caption = caption
        caution.plain = text.plain if isinstance(text, Finding) else plain
        return caution

    @classmethod
    def of(cls, sentence: str, kind: str) -> "Caution":
        """Return a plain sentence as a caution of the given kind. A caution keeps its own kind."""
        return sentence if isinstance(sentence, Caution) else cls(sentence, kind)

    @classmethod
    def idle(cls, subject: str, text: str, *, plain: str = "") -> "Caution":
        """Return a caution that says that the parameter `subject` has no effect."""
        return cls(text, CautionKind.IDLE_SETTING, subject=subject, plain=plain)

    @classmethod
    def decisive(
        cls, subject: str, text: str, *, results: Iterable[str] = (), caption: str = "", plain: str = ""
    ) -> "Caution":
        """Return a caution that says that the parameter `subject` decides results, although users may not notice it."""
        kind = CautionKind.DECISIVE_SETTING
        return cls(text, kind, subject=subject, results=results, caption=caption, plain=plain)

    @classmethod
    def from_json(cls, stored: Mapping[str, Any]) -> Self:
        """Return the caution that `to_json` has described."""
        return cls(
            stored["text"],
            stored["kind"],
            subject=stored["subject"],
            results=stored["results"],
            caption=stored.get("caption", ""),
            plain=stored.get("plain", ""),
        )

    def to_json(self) -> dict[str, Any]:
        """Return the caution as plain values, for a results folder."""
        stored = {
            "text": str(self),
            "kind": self.kind,
            "subject": self.subject,
            "results": list(self.results),
        }
        short_forms = {"caption": self.caption, "plain": self.plain}
        return stored | {key: text for key, text in short_forms.items() if text}

    def reword(self, text: str) -> "Caution":
        """Return a caution with the same attributes and another text."""
        return Caution.from_json({**self.to_json(), "text": str(text)})

    def to_warning(self) -> SettingWarning:
        """Return the caution as a Python warning, whose first argument is this caution."""
        if self.kind in (CautionKind.IDLE_SETTING, CautionKind.NO_LIES):
            return NoEffectWarning(self)
        return SettingWarning(self)


_collected: ContextVar[list[Caution] | None] = ContextVar("collected", default=None)


def issue_caution(sentence: str, kind: str = CautionKind.RUN) -> None:
    """Issue a caution as a Python warning at the user's line, unless `collect_cautions` is active."""
    caution = Caution.of(sentence, kind)
    collected = _collected.get()
    if collected is None:
        warn_at_user_line(caution.to_warning())
    elif caution not in collected:
        collected.append(caution)


@contextmanager
def collect_cautions(cautions: list[Caution]) -> Iterator[list[Caution]]:
    """Append the cautions of a `with` block to a list instead of issuing them, so that a run can store them."""
    with set_in_block(_collected, cautions):
        yield cautions
