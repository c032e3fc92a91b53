"""The settings that a note states: the networks, the traitors and the assumptions.

A paper needs less than a report. Folders store the report's sentences for readers who lack the user's class, so the
functions here shorten the finished text.
"""

import re

from ....experiments.result import Result
from ...labels import number
from ..choices import find_choices
from ..circumstances import describe_runs_outside_bounds
from ..network_sizes import describe_networks
from .notes import remove_advice, split_sentences
from .proper_names import write_level_in_note

__all__ = ["state_choices", "state_circumstances"]

_DEFAULT_MARK = re.compile(r"(?<=`) \(default\)")
_CODE_AFTER_PHRASE = re.compile(r" \(`\w+=[^`]*`\)")  # as in "liars speak first (`head_start=True`)"
_PLAIN_SETTING = re.compile(r"(?<=[:,] )`\w+=[^`]*`(?=, |\.$)")
_NETWORK = re.compile(r"(?<=[:;] )`([\w-]+(?:\([^`\"]*\))?)`")


def state_circumstances(result: Result) -> list[str]:
    """Return sentences on the sizes of compared networks, on runs outside proven bounds, and on the choices."""
    networks = [
        _NETWORK.sub(lambda name: write_level_in_note(name[1]), line) for line in describe_networks(result)
    ]
    return [*networks, *remove_advice(describe_runs_outside_bounds(result)), *state_choices(result)]


def state_choices(result: Result) -> list[str]:
    """Return sentences on the traitors and the assumptions, without neutral values and remarks on defaults.

    >>> from accord import sweep
    >>> state_choices(sweep("price-ledger", traitors=1, pairs=1))[0]
    'Traitors: `misreport(factor=1.5)`.'
    """
    brief_line = " ".join(find_choices(result, brief=True))
    sentences = []
    for line in remove_advice(find_choices(result)):
        for sentence in split_sentences(line):
            if "Unless set, " in sentence:
                continue
            if "Assumptions: " in sentence:
                sentence = _remove_neutral_values(sentence, brief_line)
            sentence = _DEFAULT_MARK.sub("", _CODE_AFTER_PHRASE.sub("", sentence))
            sentences.append(number(sentence))  # which writes 80 for 80.0
    return [sentence for sentence in sentences if sentence]


def _remove_neutral_values(sentence: str, brief_line: str) -> str:
    """Remove the settings that the brief line of a printed summary lacks; empty if none remains.

    >>> _remove_neutral_values("Assumptions: `warmup=0.0`, `f=2`, `service=0.0`.", "Assumptions: `f=2`.")
    'Assumptions: `f=2`.'
    """
    for setting in _PLAIN_SETTING.findall(sentence):
        if setting not in brief_line:
            sentence = sentence.replace(f", {setting}", "").replace(f"{setting}, ", "")
            if sentence.endswith(f": {setting}."):
                return ""
    return sentence
