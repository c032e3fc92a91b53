"""Read the finished line on the conduct and the assumptions, which folders stored up to version 0.14.0.

Captions need its settings, and a society that has changed its conducts needs the sentence on the traitors apart from
the rest. Summaries show this rest as it was stored.
"""

import re
from dataclasses import asdict
from typing import Any

from ...core.assumptions import Assumption, AssumptionKind, Explanation

__all__ = ["migrate_choices"]

_CONDUCTS = re.compile(r"^Traitors: (?:`[^`]*`|[^`.])*\. ?")
_ONE_CONDUCT = re.compile(r"Traitors: `([^`]+)`( \(default\))?\. ?")
_CHOICES = re.compile(r"Assumptions: ((?:`[^`]*`|[^`.])*)")
_CHOICE = re.compile(r"`(\w+)=([^`]+)(?<!\.\.\.)`")  # a long value ends with dots
_THRESHOLD = re.compile(r"the fault threshold `f` follows the number of traitors(?: unless it is set)?")


def migrate_choices(choices: dict[str, list[Any]]) -> dict[str, list[Any]]:
    """Return the entry `choices` of a manifest in today's form."""
    if not choices or "assumptions" in choices:
        return choices
    full = " ".join(map(str, choices.get("full", ())))
    brief = " ".join(map(str, choices.get("brief", ())))
    conducts = _CONDUCTS.match(full)

    assumptions = [_read_conducts(conducts[0])] if conducts else []
    assumptions += _read_choices(brief)
    for kind, line in ((AssumptionKind.STORED_FULL, full), (AssumptionKind.STORED_BRIEF, brief)):
        # the brief line can have another sentence on the traitors, with advice on further attacks
        assumptions.append(Assumption(kind, explanation=Explanation(_CONDUCTS.sub("", line))))
    # in version 0.13.0, the remark on the threshold was part of a longer line
    threshold = _THRESHOLD.findall(str(choices))[:1]
    return {"assumptions": [*map(asdict, assumptions)], "threshold": threshold}


def _read_conducts(sentence: str) -> Assumption:
    single = _ONE_CONDUCT.fullmatch(sentence)
    if single is None:
        return Assumption(AssumptionKind.CONDUCT_NOTE, explanation=Explanation(sentence.strip()))
    return Assumption(
        AssumptionKind.CONDUCT,
        "conduct",
        (single[1],),
        Explanation("traitors"),
        subject="traitors",
        is_default=bool(single[2]),
    )


def _read_choices(line: str) -> list[Assumption]:
    """Return the settings in a line. They have no wording for summaries, which show the line itself."""
    sentence = _CHOICES.search(line)
    settings = _CHOICE.findall(sentence[1]) if sentence else []
    return [Assumption(AssumptionKind.CHOICE, name, (value,), Explanation("")) for name, value in settings]
