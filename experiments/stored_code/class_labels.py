"""Class labels: replace the label of a given class in a stored level by its address, or by the class itself."""

import ast
import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from enum import Enum
from typing import Any

from ...core.errors import InputError
from ..designs.level_forms import RECORDED_LEVEL, level_to_json
from .given_classes import GivenClass

__all__ = ["insert_classes", "keep_recorded_members", "remove_checksum", "rename_content", "rename_label"]


def rename_label(label: Any, content: Any, given: GivenClass, address: str) -> Any:
    """Return the label of a level with an address in the place of a class. `content` is the level in the identity."""
    if given.form == "network":
        return f"{address}(connected={content['connected']}, seed={content['seed']})"
    if given.form == "plain" and label == given.label:
        return address
    if given.form != "part" or not isinstance(label, str):
        raise InputError(f"a text cannot express the level with {given.name}")

    # a parameter can have the name of its class as its value
    count = json.dumps(content).count(f'"name": {json.dumps(given.label)}')
    pattern = rf"(?<![\w.:/-]){re.escape(given.label)}(?![\w.:/=-])"
    return re.sub(pattern, lambda _: address, remove_checksum(label), count=count)


def remove_checksum(label: str) -> str:
    """Return a label without the checksum that distinguishes it from that of another level."""
    return re.sub(r" \(#[0-9a-f]{8}\)\Z", "", label)


def rename_content(content: Any, names: Mapping[str, str]) -> Any:
    """Return a level of an identity with other names for its classes. `names` has them by label."""
    if isinstance(content, str):
        return names.get(content.rpartition(" #")[0], content)
    if isinstance(content, list):
        return [rename_content(entry, names) for entry in content]
    if not isinstance(content, Mapping):
        return content
    renamed = {key: rename_content(value, names) for key, value in content.items()}
    if str(renamed.get("name")) in names:
        renamed["name"] = names[renamed["name"]]
    return renamed


def insert_classes(label: Any, content: Any, loaded: Mapping[str, Any]) -> Any:
    """Return a level that is a class or a function, or a list or dict with some, from its label."""
    if isinstance(label, dict):
        return dict(insert_classes([*label.items()], None, loaded))
    if isinstance(label, list | tuple):
        contents: Sequence[Any] = content or [None] * len(label)
        build = getattr(label, "_make", type(label))  # a named tuple has its own way
        return build(insert_classes(*pair, loaded) for pair in zip(label, contents, strict=True))
    if not isinstance(label, str):
        return label

    if label in loaded:
        # the label and the checksum depend on the module, which can now be another one
        if content is not None:
            setattr(loaded[label], RECORDED_LEVEL, (label, content))
        return loaded[label]
    if label.startswith("{"):
        quoted = label
        for name in loaded:
            quoted = quoted.replace(name, repr(name))
        with suppress(ValueError, SyntaxError):  # the comparison of the identities then refuses the level
            return insert_classes(ast.literal_eval(quoted), None, loaded)
    return label


def keep_recorded_members(level: Any, content: Any) -> None:
    """Give the members of enums in a level their `content` in the identity, which depends on their former module."""
    if isinstance(level, list | tuple) and isinstance(content, list):
        for item, content_of_item in zip(level, content, strict=False):
            keep_recorded_members(item, content_of_item)
    elif isinstance(level, Enum) and isinstance(content, str):
        label, _, checksum = content.rpartition(" #")
        if checksum and label == str(level) and content != level_to_json(level):
            setattr(level, RECORDED_LEVEL, (label, content))
