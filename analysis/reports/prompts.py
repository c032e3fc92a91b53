"""The section of a report that prints the prompts of language models and persons."""

import json
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, NamedTuple

from ...agents.language.answer_files import PROMPT_SET, AnswerFiles
from ...agents.language.prompts import SETS, prompts_of
from ...core.errors import InputError
from ...experiments.folders.manifest import get_stored_files
from ...experiments.user_code.stored_files import StoredFiles
from .line_kinds import Heading
from .plain_text import code, code_block

if TYPE_CHECKING:
    from ...experiments.result import Result

__all__ = ["prompts"]

_KINDS = {"move": "negotiation", "prices": "trade", "quotes": "opinions", "claims": "claim", "keep": "keep"}
"""The kind of a decision, by the first key of its answer."""


class _Topic(NamedTuple):
    """The set of templates that a request used, and the kind of its decision."""

    prompt_set: str  # the name of a built-in set, or the checksum of a file
    kind: str  # empty for a question of the user's code


def prompts(result: "Result") -> Iterator[str]:
    """Yield the lines with the templates that the recorded answers used, each with its shortest question."""
    examples = _find_shortest_requests(result)
    if not examples:
        return
    yield from (
        Heading("Prompts"),
        "",
        "A repetition needs the recorded answers in the folder `answers`. A model can answer differently when it is "
        "asked again, even with the same seed. A `role` follows the rules.",
        "",
    )
    files = get_stored_files(result.folder, result.manifest)
    for topic in sorted(examples):
        yield from _format_templates(topic, files)
        chat = "\n\n".join(f"[{message['role']}]\n{message['content']}" for message in examples[topic])
        yield from ("The shortest recorded request:", "", code_block(chat), "")


def _find_shortest_requests(result: "Result") -> dict[_Topic, list[dict[str, Any]]]:
    """Return the messages of the shortest recorded request on each topic."""
    shortest: dict[_Topic, list[dict[str, Any]]] = {}
    for _, line in AnswerFiles(result.folder).intact():
        answer = json.loads(line.split(b" ", 2)[2])  # the third field of the line
        request = answer.get("request", {})
        if messages := request.get("messages"):
            schema = request.get("response_format", {}).get("json_schema", {}).get("schema", {})
            first_key = next(iter(schema.get("properties", ())), "")
            topic = _Topic(str(answer.get(PROMPT_SET) or "first"), _KINDS.get(first_key, ""))
            shortest[topic] = min(shortest.get(topic, messages), messages, key=_rank_by_length)
    return shortest


def _format_templates(topic: _Topic, files: StoredFiles) -> Iterator[str]:
    """Yield the heading of a topic, and its templates."""
    name, kind = topic
    paths = (path for path in files.checksums if files.recorded_checksum(path, name) == files.checksums[path])
    path = next(paths, "")
    label = files.names.get(path, path) or name
    yield from (Heading(f"Set {code(label)}: {kind or 'a question of your own code'}", level=3), "")

    try:
        templates = prompts_of(name if name in SETS else str(path and files.intact(path))).templates
    except InputError:
        yield from ("The file with these templates is missing.", "")
        return
    if kind:
        parts = {**templates[kind], "invalid answer": templates["invalid"]["question"]}
        for part, text in parts.items():
            yield from (f"Template for the {part}:", "", code_block(text), "")


def _rank_by_length(messages: list[dict[str, Any]]) -> tuple[int, str]:
    """Return a key that does not depend on the order in which the answers arrived."""
    text = json.dumps(messages)
    return len(text), text
