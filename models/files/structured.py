"""Read TOML and JSON files, with errors that name the place."""

import json
import re
import tomllib
from collections import Counter
from pathlib import Path
from typing import Any

from ...core.errors import InputError, quote_value
from .texts import text

__all__ = ["json_values", "toml"]

_MAX_KEY_PARTS = 50  # for a dotted key of TOML, such as a.b.c


def toml(file: Path) -> dict[str, Any]:
    """Return the content of a TOML file, or raise an InputError that names the file and the mistake."""
    content = text(file)
    _refuse_long_keys(file, content)
    try:
        return tomllib.loads(content)
    except tomllib.TOMLDecodeError as error:
        raise InputError(f"{file}: not valid TOML: {error}") from None
    except ValueError:  # Python reads whole numbers of at most 4300 digits
        raise InputError(f"{file}: a whole number has too many digits", "use a smaller number") from None
    except RecursionError:
        raise InputError(f"{file}: brackets are nested too deeply", "use fewer levels of brackets") from None


def _refuse_long_keys(file: Path, content: str) -> None:
    """Raise an InputError if a dotted key of TOML has too many parts, because `tomllib` is very slow for such keys."""
    # Any text between the punctuation of TOML (equals signs, commas, brackets and line ends) could be a key.
    for match in re.finditer(r"[^=,{}\[\]\n]+", content):
        key = match[0]
        if key.count(".") < _MAX_KEY_PARTS:  # a quick test, which almost all texts pass
            continue
        dots_after_names = re.findall(r"[^\s.]\s*\.", key)  # a row of dots counts only once
        if len(dots_after_names) >= _MAX_KEY_PARTS:
            line = content.count("\n", 0, match.start()) + 1
            raise InputError(
                f"{file}, line {line}: a key has more than {_MAX_KEY_PARTS} parts between dots",
                "use fewer levels",
            )


def json_values(file: Path, content: str) -> list[Any]:
    """Return the values in the text of a JSON file: usually one, or several, such as one in each line.

    An InputError names the file and the mistake if the text is not valid JSON, or an object has a key twice.
    """
    values: list[Any] = []
    end = 0
    try:
        while beginning := _VALUE_START.search(content, end):
            value, end = _DECODER.raw_decode(content, beginning.start())
            values.append(value)
    except json.JSONDecodeError as error:
        raise InputError(
            f"{file}, line {error.lineno}: not valid JSON ({error.msg})",
            f"correct the text at column {error.colno}",
        ) from None
    except InputError as error:  # `_DECODER` has found a repeated key
        raise InputError(f"{file}: {error}") from None
    except ValueError:  # Python reads whole numbers of at most 4300 digits
        raise InputError(f"{file}: a whole number has too many digits", "use a smaller number") from None
    except RecursionError:
        raise InputError(f"{file}: brackets are nested too deeply", "use fewer levels of brackets") from None
    return values


def _build_dict_without_repeats(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    by_key = dict(pairs)
    if len(by_key) < len(pairs):
        repeated_key, _ = Counter(key for key, _ in pairs).most_common(1)[0]
        raise InputError(f"an object has the key {quote_value(repeated_key)} twice", "remove one of them")
    return by_key


_VALUE_START = re.compile(r"\S")
_DECODER = json.JSONDecoder(object_pairs_hook=_build_dict_without_repeats)
