"""The section of a report that prints the prompts of language models and human players.

An agent can ask a language model or a person for its decisions, and the results folder records each request. Requests
are made from a set of templates, which is built in or comes from a user's file. For each set and each kind of decision,
such as a move in a negotiation, the section shows the templates and one real request.
"""

import json
from collections.abc import Iterator
from typing import Any, NamedTuple

from ...agents.language.answer_files import PROMPT_SET, AnswerFiles
from ...agents.language.prompts import SETS, Prompts, prompts_of
from ...core.errors import InputError
from ...experiments.storage.manifest import get_stored_files
from ...experiments.stored_code.stored_files import StoredFiles
from .escaping import format_code, format_code_block
from .line_kinds import Heading
lazy from ...experiments.result import Result

__all__ = ["describe_prompts"]

_INTRODUCTION = (
    "A repetition needs the recorded answers in the folder `answers`. A model can answer differently when it is "
    "asked again, even with the same seed. "
    # the parameter `role` is the user's own instruction, which a request places after the rules of the game
    "A `role` comes after the rules."
)
_DEFAULT_SET = "first"  # the name of the built-in set that applies if a record names no set

# an answer is a JSON object, whose first key shows which kind of decision was requested
_KIND_BY_ANSWER_KEY = {
    "move": "negotiation",
    "prices": "trade",
    "quotes": "opinions",
    "claims": "claim",
    "keep": "keep",
}


class _Topic(NamedTuple):
    """The set of templates that a request used, and the kind of its decision."""

    set_id: str  # the name of a built-in set, or the checksum of a file
    kind: str  # empty for a question of the user's code


def describe_prompts(result: Result) -> Iterator[str]:
    """Yield the lines with the templates that the recorded answers used, each with its shortest request."""
    examples = _find_shortest_requests(result)
    if not examples:
        return

    yield from (Heading("Prompts"), "", _INTRODUCTION, "")
    files = get_stored_files(result.folder, result.manifest)  # the user's files that the sweep read
    for topic in sorted(examples):
        yield from _format_templates(topic, files)
        chat = "\n\n".join(f"[{message['role']}]\n{message['content']}" for message in examples[topic])
        yield from ("The shortest recorded request:", "", format_code_block(chat), "")


def _find_shortest_requests(result: Result) -> dict[_Topic, list[dict[str, Any]]]:
    """Return the messages of the shortest recorded request on each topic."""
    shortest: dict[_Topic, list[dict[str, Any]]] = {}
    for _, line in AnswerFiles(result.folder).intact():  # skips damaged lines
        _, _, json_text = line.split(b" ", 2)  # the line begins with two checksums
        record = json.loads(json_text)
        request = record.get("request", {})
        if messages := request.get("messages"):
            topic = _Topic(str(record.get(PROMPT_SET) or _DEFAULT_SET), _find_decision_kind(request))
            if topic not in shortest or _rank_by_length(messages) < _rank_by_length(shortest[topic]):
                shortest[topic] = messages
    return shortest


def _find_decision_kind(request: dict[str, Any]) -> str:
    """Return the kind of a decision, from the JSON schema that the request prescribes for its answer."""
    schema = request.get("response_format", {}).get("json_schema", {}).get("schema", {})
    first_key = next(iter(schema.get("properties", ())), "")
    return _KIND_BY_ANSWER_KEY.get(first_key, "")


def _format_templates(topic: _Topic, files: StoredFiles) -> Iterator[str]:
    """Yield the heading of a topic, and its templates."""
    path = _find_path_with_checksum(topic.set_id, files)  # empty for a built-in set
    set_label = files.names.get(path, path) if path else topic.set_id
    kind_label = topic.kind or "a question of your own code"
    yield from (Heading(f"Set {format_code(set_label)}: {kind_label}", level=3), "")

    prompt_set = _load_prompt_set(topic.set_id, path, files)
    if prompt_set is None:
        yield from ("The file with these templates is missing.", "")
        return
    if not topic.kind:  # a set has no templates for the user's own questions
        return

    templates = prompt_set.templates  # by kind of decision, and then by part of the request
    retry_template = templates["invalid"]["question"]  # shared by all kinds
    parts = {**templates[topic.kind], "invalid answer": retry_template}
    for part, text in parts.items():
        yield from (f"Template for the {part}:", "", format_code_block(text), "")


def _find_path_with_checksum(checksum: str, files: StoredFiles) -> str:
    """Return the path of the sweep's input file with this checksum; empty if there is none."""
    for path, recorded in files.checksums.items():
        # unlike `checksum == recorded`, this also matches a copy of the file that differs only in its line ends
        if files.recorded_checksum(path, checksum) == recorded:
            return path
    return ""


def _load_prompt_set(set_id: str, path: str, files: StoredFiles) -> Prompts | None:
    """Return the built-in set `set_id`, or else the user's set at `path`; None if its file is lost or has changed."""
    try:
        if set_id in SETS:
            return prompts_of(set_id)
        unchanged_file = files.intact(path) if path else None
        return None if unchanged_file is None else prompts_of(str(unchanged_file))
    except InputError:
        return None


def _rank_by_length(messages: list[dict[str, Any]]) -> tuple[int, str]:
    """Return a sort key. The text breaks ties, so that the order in which the answers arrived does not matter."""
    text = json.dumps(messages)
    return len(text), text
