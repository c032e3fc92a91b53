"""An assumption: something that a sweep did not vary, although it can decide the results.

Summaries, reports, captions and the notes of tables all make their text from one list of these records. A results
folder stores the list for readers who lack the user's class.
"""

from dataclasses import dataclass
from enum import StrEnum

__all__ = ["SETTING", "Assumption", "AssumptionKind", "Explanation"]

SETTING = "{setting}"
"""In the wording of a summary, the place of a parameter with its value, such as "`rule=linear`"."""


class AssumptionKind(StrEnum):
    """What an assumption is about."""

    CONDUCT = "conduct"  # what one kind of traitors does
    CONDUCT_NOTE = "conduct-note"  # what a conduct means in this model
    CHOICE = "choice"  # a parameter with one value
    THRESHOLD = "threshold"  # the decisive parameter of one of the compared parts
    ROLE = "role"  # a role that follows the numbers of the nodes
    UNKNOWN = "unknown"  # some settings cannot be rebuilt
    DEPENDENCY = "dependency"  # a default that changes with some factors
    STORED_FULL = "stored-full"  # the finished text of an old folder, for reports
    STORED_BRIEF = "stored-brief"  # the same for printed summaries


@dataclass(frozen=True)
class Explanation:
    """A model's words for an assumption whose name and value do not show its meaning.

    Parameters
    ----------
    summary
        The wording of summaries and reports, in Markdown. It can contain `SETTING`. If it is empty, they omit the
        assumption.
    clause
        The plain words for a paper, in place of those that the title and the value would give.
    remark
        A plain clause that a paper adds to these words.
    """

    summary: str = SETTING
    clause: str = ""
    remark: str = ""


@dataclass(frozen=True)
class Assumption:
    """One assumption of a sweep.

    Parameters
    ----------
    kind, setting
        What it is about, and the parameter, if there is one.
    values
        The values as a user would type them. If no parameter chooses a conduct, they describe it in words.
    explanation
        The model's words.
    resolved
        The only value with all its defaults, such as "misreport(factor=1.1)"; empty if there is no such value.
    background
        The theory, which only reports add.
    subject
        For a conduct, the plural noun for these traitors.
    factors
        The factors that a default follows.
    is_default
        Whether the user has left a conduct or a dependent parameter unset.
    is_neutral
        Whether the value is too ordinary for a printed summary.
    """

    kind: AssumptionKind
    setting: str = ""
    values: tuple[str, ...] = ()
    explanation: Explanation = Explanation()
    resolved: str = ""
    background: str = ""
    subject: str = ""
    factors: tuple[str, ...] = ()
    is_default: bool = False
    is_neutral: bool = False
