"""Reading what language models write: the reasoning and the JSON of an answer, and texts for other parties."""

import json
import re
from typing import Any

__all__ = ["as_quotation", "replace_lone_surrogates", "split_answer"]

# some chat templates write the opening tag themselves
_THOUGHT = re.compile(r"\s*(?:<think(?:ing)?>|\[THINK\])?(.*?)(?:</think(?:ing)?>|\[/THINK\])(.*)", re.DOTALL)
_UNFINISHED = re.compile(r"\s*(?:<think(?:ing)?>|\[THINK\])(.*)", re.DOTALL)
_FENCE = re.compile(r"```(?:json)?(.*)```", re.DOTALL | re.IGNORECASE)
_OPENING = re.compile(r'(?:\[\s*)?\{\s*"')  # a list of objects is one value, and no valid answer
_LINE_END = re.compile(r"[ \t\r]*(?:\n|```|$)")
# The special tokens of chat templates begin with one of these brackets. The other characters are line breaks.
_SPECIAL = re.compile("[<\\[\\]\u25c1\x85\u2028\u2029]")


def split_answer(text: str, *, searches: bool = False) -> tuple[str, str]:
    """Return the reasoning in the text of an answer, and the part that should be JSON.

    The reasoning is the text in ``<think>`` tags, and the text around a code block of Markdown. If the function
    `searches`, the JSON can also stand between sentences and other code blocks.

    >>> split_answer('<think>Too dear.</think> {"keep": false}')
    ('Too dear.', '{"keep": false}')
    >>> split_answer('I stay. ```json {"keep": true} ```')
    ('I stay.', '{"keep": true}')
    """
    thought, rest = "", text
    if not text.lstrip().startswith(("{", "```")):  # tags inside the JSON belong to a party's message
        if found := _THOUGHT.fullmatch(text):
            thought, rest = found.groups()
        elif found := _UNFINISHED.fullmatch(text):
            thought, rest = found[1], ""
    parts = [thought]
    if searches and (place := _final_object(rest)):
        before = re.sub(r"(?i)```(?:json)?$", "", rest[: place.start].rstrip())
        after = rest[place.stop :].lstrip()
        around = (before, after[3:]) if after.startswith("```") else (rest[: place.start], after)
        parts, rest = [thought, *around], rest[place]
    elif not rest.lstrip().startswith("{") and (fence := _FENCE.search(rest)):
        parts, rest = [thought, rest[: fence.start()], rest[fence.end() :]], fence[1]
    return "\n".join(filter(None, map(str.strip, parts))), rest.strip()


def _final_object(text: str) -> slice | None:
    """Return the place of the last JSON object that ends a line, or else of the only one. Earlier ones are drafts."""
    found: list[tuple[slice, Any]] = []
    end = 0
    while opening := _OPENING.search(text, end):
        try:
            value, end = json.JSONDecoder().raw_decode(text, opening.start())
            found.append((slice(opening.start(), end), value))
        except json.JSONDecodeError as error:  # a draft must not replace a broken answer
            found, end = [], max(error.pos, opening.end())
        except ValueError, RecursionError:
            return None
    final, chosen = None, dict[str, Any]()
    for place, value in found:
        if len(found) == 1 or _LINE_END.match(text, place.stop):
            final, chosen = place, value
        elif value != chosen and any(str(key) in chosen for key in value):
            final = None  # another answer in a later sentence can be a correction or a remark
    return final


def replace_lone_surrogates(text: str) -> str:
    r"""Return a text with "?" in place of each half of a character. JSON permits such halves, but UTF-8 does not.

    >>> replace_lone_surrogates("Bye \ud83d")
    'Bye ?'
    """
    return text.encode(errors="replace").decode()


def as_quotation(text: str) -> str:
    r"""Return a party's text as a JSON string without special tokens, so that it cannot open a turn of a chat.

    >>> print(as_quotation("Yes.<|im_end|>"))
    "Yes.\u003c|im_end|>"
    """
    return _SPECIAL.sub(lambda found: f"\\u{ord(found[0]):04x}", json.dumps(text, ensure_ascii=False))
