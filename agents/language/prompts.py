"""Prompts: the templates of all questions to language models.

A set has the templates `rules` and `question` for each kind of decision. ``$name`` stands for a fact of the game. A
template is only text: a placeholder has no attributes and no format, and the inserted facts are not read again.
"""

import tomllib
from collections.abc import Mapping
from functools import lru_cache
from hashlib import sha256
from pathlib import Path
from string import Template
from typing import Any, NamedTuple

from ...core.errors import InputError, quote_value, shorten_text
from ...core.permissions import permitted, remember

__all__ = ["SETS", "Prompts", "prompts_of"]

SETS = ("first", "second", "third")
"""The names of accord's own sets. The first one also has its own schemas, and reads answers more strictly. The third
has the templates of the second, but tells negotiators how much of a text is read, and finds JSON between other text."""

_MAX_FILE_BYTES = 2**20


class Prompts(NamedTuple):
    """A set of templates.

    Records have the `name`: one of `SETS`, or the SHA-256 checksum of a user's file. It is empty for the first set in
    records that name no set. The `templates` are by the kind of decision, and then by "rules" and "question". `edition`
    is the number of the set whose facts and whose reading of answers apply.
    """

    name: str
    templates: Mapping[str, Mapping[str, str]]
    edition: int = 2

    @property
    def is_first(self) -> bool:
        """Whether this is the first set."""
        return self.name in ("", "first")

    def filled(self, kind: str, part: str, facts: Mapping[str, Any]) -> str:
        """Return a template with the facts in place of its placeholders. Lines that become empty are left out.

        >>> prompts_of("second").filled("invalid", "question", {"reason": "$5 is too much"})
        'Invalid answer: $5 is too much. Answer again.'
        """
        lines = []
        for line in self.templates[kind][part].split("\n"):
            text = Template(line).substitute(facts)
            has_become_empty = line != "" and text == ""
            if not has_become_empty:
                lines.append(text)
        return "\n".join(lines)


def prompts_of(choice: str) -> Prompts:
    """Return one of `SETS`, or the second set with the templates of a user's file.

    Raises InputError if the file cannot be read, or has an unknown template or placeholder.
    """
    if choice in SETS:
        return _read_built_in_set(choice)
    # A web server may read only files that its owner has named. `permitted` raises InputError for other files, and
    # `remember` below notes that this one was named.
    file = permitted(choice)
    try:
        if not file.is_file() or file.stat().st_size > _MAX_FILE_BYTES:
            raise InputError(
                f"prompts={quote_value(choice)} is neither a set nor a file of at most 1 MiB",
                "use first, second, third, or the path of a TOML file",
            )
        prompts = _parse_custom_prompts(file.read_bytes(), shorten_text(choice))
    except OSError as error:
        raise InputError(
            f"{shorten_text(choice)}: cannot be read ({error.strerror})", "check the path"
        ) from None
    remember(choice)
    return prompts


@lru_cache
def _read_built_in_set(name: str) -> Prompts:
    # The third set has the templates of the second. The edition is the number of the set, from 1.
    file = Path(__file__).with_name("first.toml" if name == "first" else "second.toml")
    return Prompts(name, tomllib.loads(file.read_text(encoding="utf-8")), SETS.index(name) + 1)


@lru_cache(maxsize=64)
def _parse_custom_prompts(content: bytes, path: str) -> Prompts:
    """Return the second set with the templates in the content of a file."""
    try:
        custom = tomllib.loads(content.decode("utf-8-sig"))
    except (ValueError, RecursionError) as error:
        raise InputError(
            f"{path} is not TOML in UTF-8 ({shorten_text(str(error))})", "correct the file"
        ) from None

    defaults = _read_built_in_set("second").templates
    if not any(custom.values()):
        raise InputError(f"{path} has no template", 'write [negotiation], and below it rules = "TEXT"')
    for kind, table in custom.items():
        if kind not in defaults or not isinstance(table, dict):
            raise InputError(
                f"{path}: {quote_value(kind)} is not a table of templates", f"use [{'], ['.join(defaults)}]"
            )
        _check_templates(table, defaults[kind], kind=kind, path=path)

    templates = {kind: {**defaults[kind], **custom.get(kind, {})} for kind in defaults}
    return Prompts(sha256(content).hexdigest(), templates)


def _check_templates(table: Mapping[str, Any], defaults: Mapping[str, str], *, kind: str, path: str) -> None:
    """Raise InputError unless a user's templates for one kind of decision have the defaults' names and placeholders."""
    placeholders = Template("\n".join(defaults.values())).get_identifiers()
    for template_name, text in table.items():
        if template_name not in defaults or not isinstance(text, str):
            raise InputError(
                f"{path}: {quote_value(template_name)} in [{kind}] is not a template",
                f"give a string for {' or '.join(defaults)}",
            )
        unknown = [f"${name}" for name in Template(text).get_identifiers() if name not in placeholders]
        if unknown or not Template(text).is_valid():
            fault = f"the unknown placeholder {shorten_text(unknown[0])}" if unknown else "a $ without a name"
            raise InputError(
                f"{path}: {kind}.{template_name} has {fault}",
                f"use ${', $'.join(placeholders)}, or $$ for a dollar sign",
            )
