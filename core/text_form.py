r"""Text forms: read and write texts such as ``w-msr(f=2)``, which stand for objects with parameters.

accord writes a text in quotes as Python does. Users also type apostrophes in words, as in ``file(path=Ann's.csv)``, and
paths of Windows, as in ``file(path='data\new.csv')``. Python would read both in another way.
"""

import ast
import json
import re
from collections.abc import Iterable, Mapping
from itertools import islice, takewhile
from typing import Any

from .errors import InputError, quote_value, shorten_text
from .permissions import is_existing_permitted_file

__all__ = [
    "DRIVE",
    "LONGEST_ADVICE",
    "has_address_colon",
    "is_path_parameter",
    "outermost",
    "parse_text_form",
    "split_arguments",
    "split_outside_brackets",
    "text_to_value",
    "texts_in_quotes",
    "written",
]

DRIVE = r"(?<![\w.])[A-Za-z]:(?=[/\\])"
"""The pattern of the drive that begins a path of Windows. Its colon separates nothing."""

# a class in a file, such as mine.py:Thief
_CLASS_ADDRESS = rf"\s*(?:{DRIVE})?[^:]*\.py:[^:]+"
# key: value, where each side can be the address of a class, and the value can begin with a drive
_KEY_AND_VALUE = re.compile(rf"([^:]+|{_CLASS_ADDRESS}):({_CLASS_ADDRESS}|\s*(?:{DRIVE})?[^:]+)")
# a text that needs no quotes
_BARE_WORD = re.compile(r"[A-Za-z_][\w./-]*\Z")
_KEYWORDS = {"true": True, "false": False, "none": None}
# name or name(arguments)
_CALL = re.compile(
    r"""\s* ( (?:[\w.-]+\.py:)? [A-Za-z0-9_][\w.-]* )  # group 1: the name, perhaps after a file such as mine.py:
        \s* (?: \( (.*) \) )?                          # group 2: the arguments, if there are brackets
        \s* \Z
    """,
    re.VERBOSE | re.DOTALL,
)
# a piece of text in which commas and brackets have no special meaning
_QUOTED = re.compile(
    r"""# Either a text in double quotes, which can contain escapes,
        (?<!\\) " (?: [^"\\] | \\. )* "
      | # or a text in single quotes,
        (?: (?<![\w\\])               # which opens neither inside a word nor after a backslash,
          | (?<![^\s,=(\[{:]) [rR]    # except after the r of a raw string,
        )
        ' (?: [^'\\] | \\.            # and contains ordinary characters, escapes
            | (?<=\w)'(?=\w)          # and apostrophes inside words,
          )* '
      | # or the piece between two apostrophes around a comma, as in: Don't give in, don't lie
        (?<=\w) ' \w* [ ]             # the first apostrophe and the end of its word
        [^'",=:.()\[\]{}]* , [ ]      # plain words and the comma
        [^'"=:()\[\]{}]* \w '         # plain words and the second apostrophe
    """,
    re.VERBOSE | re.DOTALL,
)
# a quote at the start of a value
_OPENING_QUOTE = re.compile(r"""(?:\A|[,=(\[{])\s*['"]""")
# a backslash with the next character, or an apostrophe inside a word
_ESCAPE_OR_APOSTROPHE = re.compile(r"""\\.|(?<=\w)'(?=\w)""", re.DOTALL)
# an escape that Python knows (group 1), or else a backslash, a quote or a line break
_ESCAPE_OR_SPECIAL = re.compile(r"""(\\[\n\\'"abfnrtv0-7xNuU])|[\\'"\n\r]""")
_ESCAPED_BACKSLASH_OR_QUOTE = re.compile(r"""\\[\\'"]""")
_CONTROL_CHARACTER = re.compile(r"[\x00-\x1f]")

LONGEST_ADVICE = 200
"""Length of the longest text that a message repeats with the right quotes."""


def parse_text_form(text: str) -> tuple[str, list[Any], dict[str, Any]]:
    """Return the name, the positional and the named parameters of a text form.

    Words need no quotes. A value that is itself a text form (``ring(n=12)``) stays text, and is parsed when the object
    is made.

    >>> parse_text_form("watts-strogatz(100, k=4, p=0.1)")
    ('watts-strogatz', [100], {'k': 4, 'p': 0.1})
    >>> parse_text_form("worst(of=highest-degree, draws=[1, 2])")
    ('worst', [], {'of': 'highest-degree', 'draws': [1, 2]})

    Raises
    ------
    InputError
        If the text is not ``name`` or ``name(value, key=value, ...)``.
    """
    match = _CALL.match(text)
    if match is None:
        raise InputError(f"cannot read {quote_value(text)}: write name or name(key=value, ...)")
    name, argument_text = match.groups()
    positional: list[Any] = []
    named: dict[str, Any] = {}
    arguments = split_outside_brackets(argument_text, ",", text) if argument_text else []
    for index, argument in enumerate(arguments):
        key, equals, value = argument.partition("=")
        key = key.strip()
        if equals and key.isidentifier():
            if key in named:
                raise InputError(
                    f"cannot read {quote_value(text)}: {shorten_text(key)} is given twice", "give it once"
                )
            named[key] = text_to_value(value.strip(), is_path=is_path_parameter(key))
        elif named:
            raise InputError(
                f"cannot read {quote_value(text)}: value {quote_value(argument.strip())} follows a named value; "
                "write it as key=value" + _advise_quotes(arguments[index - 1], arguments[index:])
            )
        else:
            is_path = name == "file" and not positional  # the first argument of file(...)
            positional.append(text_to_value(argument.strip(), is_path=is_path))
    return name, positional, named


def split_arguments(text: str, parameters: Iterable[str]) -> dict[str, str]:
    """Return the unparsed arguments of a text form by name. Positional ones fill the `parameters` in order.

    >>> split_arguments("worst(3, of=local(most=1))", ["draws", "of"])
    {'draws': '3', 'of': 'local(most=1)'}
    """
    _, positional, named = parse_text_form(text)
    names = [*islice(parameters, len(positional)), *named]
    arguments = split_outside_brackets(text.strip().partition("(")[2].removesuffix(")"), ",")
    texts = [re.sub(r"\A\s*\w+\s*=", "", argument).strip() for argument in arguments]
    return dict(zip(names, texts, strict=False))


def _advise_quotes(setting: str, later_arguments: list[str]) -> str:
    """Return the advice to quote a value that commas have split, as in ``role=calm, fair``.

    The advice is empty if the value of the setting is not a text without quotes, or if the whole value is too long.
    """
    key, _, value = (piece.strip() for piece in setting.partition("="))
    split_off_pieces = takewhile(lambda argument: "=" not in argument, later_arguments)
    whole_value = ",".join([value, *split_off_pieces]).rstrip()
    is_unquoted_text = text_to_value(value) == value
    if not is_unquoted_text or len(whole_value) > LONGEST_ADVICE:
        return ""
    return f", or put a string with a comma in quotes: {key}={json.dumps(whole_value, ensure_ascii=False)}"


def is_path_parameter(parameter: str) -> bool:
    """Return whether the values of a parameter or a factor, such as "network.path", are paths."""
    return parameter.rpartition(".")[2] in ("path", "profiles", "prompts")


def has_address_colon(text: str) -> bool:
    r"""Return whether a text has the colon of an address such as "mine.py:Class", and not only that of a drive.

    >>> has_address_colon(r"C:\x\mine.py:Model"), has_address_colon(r"C:\x\results")
    (True, False)
    """
    return ":" in re.sub(DRIVE, "", text)


def outermost(text: str, whole: str | None = None) -> str:
    """Return a text of the same length in which underscores replace everything in brackets or quotes.

    >>> outermost("ring(n=9, k=2), 'a, b'")
    'ring__________, ______'

    Raises
    ------
    InputError
        If a bracket or a quote is missing. The message shows `whole`, of which the text is a part.
    """
    whole = text if whole is None else whole
    depth = 0
    masked = []
    for char in _mask_quoted_texts(text):
        if char in "([{":
            depth += 1
        masked.append("_" if depth else char)
        if char in ")]}":
            depth -= 1
        if depth < 0:
            raise InputError(
                f"cannot read {quote_value(whole)}: {char!r} closes no bracket",
                "remove it, or add the opening bracket",
            )
    if depth or _has_open_quote(text):
        raise InputError(f"cannot read {quote_value(whole)}: a bracket or quote is missing")
    return "".join(masked)


def split_outside_brackets(inside: str, separator: str, whole: str | None = None) -> list[str]:
    """Return the parts between separators. Separators inside brackets or quotes do not count.

    >>> split_outside_brackets("exponential(mean=2) + loss(p=1e-1)", "+")
    ['exponential(mean=2) ', ' loss(p=1e-1)']

    Raises
    ------
    InputError
        If a bracket or a quote is missing, or a part is empty.
    """
    whole = inside if whole is None else whole
    # the masked text has the same length, so the lengths of its pieces show where to cut the original
    start = 0
    parts = []
    for piece in outermost(inside, whole).split(separator):
        parts.append(inside[start : start + len(piece)])
        start += len(piece) + 1
    if separator == "," and not parts[-1].strip():  # a trailing comma is allowed
        parts.pop()
    if separator in inside and not all(part.strip() for part in parts):
        between = "before or after a comma" if separator == "," else f"on one side of {separator!r}"
        raise InputError(f"cannot read {quote_value(whole)}: a part is missing {between}")
    return parts


def _split_key_and_value(entry: str) -> list[str]:
    """Return the key and the value of an entry of a mapping. Each of them can name a class in a file.

    If the entry has another form, the result has its pieces between colons, and their number is not two.

    >>> tuple(map(_split_key_and_value, ["ann: mine.py:Thief", "mine.py:Buyer: 0.5", "mine.py:a"]))
    (['ann', ' mine.py:Thief'], ['mine.py:Buyer', ' 0.5'], ['mine.py', 'a'])
    """
    parts = split_outside_brackets(entry, ":")
    if len(parts) <= 2:
        return parts

    # there are several colons, and all but one may belong to addresses of classes or to drives
    match = _KEY_AND_VALUE.fullmatch(outermost(entry))
    if match is None:
        return parts
    return [entry[: match.end(1)], entry[match.start(2) :]]


def text_to_value(text: str, *, is_path: bool = False) -> Any:
    """Return the value that a text form stands for. A text that is not a literal is returned unchanged.

    With `is_path`, texts in quotes keep their backslashes.

    >>> text_to_value("2")
    2
    >>> text_to_value("none") is None
    True
    >>> text_to_value("[ring, 0.5]")
    ['ring', 0.5]
    >>> text_to_value("ring(n=12)")
    'ring(n=12)'
    >>> text_to_value("{name: ring, n: 12}")
    {'name': 'ring', 'n': 12}

    Raises
    ------
    InputError
        If the text is a list in which a bracket, a quote or a part is missing.
    """
    if text.lower() in _KEYWORDS:
        return _KEYWORDS[text.lower()]
    if text[:1] == "[" and text[-1:] == "]":
        parts = split_outside_brackets(text[1:-1], ",", text)
        return [text_to_value(part.strip(), is_path=is_path) for part in parts]
    unquoted = _strip_quotes(text, is_path=is_path)
    if unquoted is not None:
        return unquoted

    try:
        if text[:1] == "{" and text[-1:] == "}":
            pairs = [_split_key_and_value(entry) for entry in split_outside_brackets(text[1:-1], ",")]
            if all(len(pair) == 2 for pair in pairs):
                return _read_mapping(pairs)
        if "#" in _mask_quoted_texts(text):  # Python would take the rest for a comment, and drop it
            return text
        return ast.literal_eval(text)
    except ValueError, SyntaxError, TypeError, MemoryError, RecursionError:
        # The text is no literal. A list as a key raises TypeError, and Python's parser raises MemoryError or
        # RecursionError if brackets or signs are nested too deeply.
        return text


def _read_mapping(pairs: list[list[str]]) -> dict[Any, Any]:
    """Return the mapping for which some pairs of a key's text and a value's text stand."""
    mapping = {}
    for key_text, value_text in pairs:
        key = text_to_value(key_text.strip())
        is_path = is_path_parameter(key_text.strip(" '\""))
        mapping[key] = text_to_value(value_text.strip(), is_path=is_path)
    return mapping


def written(value: Any) -> str:
    """Return a value's text form.

    `text_to_value` turns this text back into the value. A tuple then becomes a list, and an object with parameters
    stays text.

    >>> written(None), written([1, "two words"])
    ('None', "[1, 'two words']")
    """
    if isinstance(value, str):
        return value if _BARE_WORD.match(value) and value.lower() not in _KEYWORDS else repr(value)
    if isinstance(value, tuple | list):
        return "[" + ", ".join(written(item) for item in value) + "]"
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{key!r}: {written(item)}" for key, item in value.items()) + "}"
    return str(value)


def _mask_quoted_texts(text: str) -> str:
    """Return a text of the same length in which underscores replace all texts in quotes.

    >>> _mask_quoted_texts("role='a, b', path=Ann's.csv")
    "role=______, path=Ann's.csv"
    """
    return _QUOTED.sub(lambda match: "_" * len(match[0]), text)


def texts_in_quotes(text: str) -> list[str]:
    """Return all texts in quotes that a text form contains, without their quotes."""
    texts = map(_strip_quotes, _QUOTED.findall(text))
    return [inside for inside in texts if inside is not None]


def _has_open_quote(text: str) -> bool:
    """Return whether a value begins with a quote that nothing closes."""
    return _OPENING_QUOTE.search(_mask_quoted_texts(text)) is not None


def _strip_quotes(text: str, *, is_path: bool = False) -> str | None:
    r"""Return the text between two quotes; None if the argument is not one text in quotes.

    A backslash begins an escape, as in Python. It stays a backslash in a path, unless the path is in the form that
    accord writes, with doubled backslashes. If only one of the two readings names a file, this reading applies.

    >>> _strip_quotes(r"'a\nb'")
    'a\nb'
    >>> _strip_quotes(r"'data\new.csv'", is_path=True)
    'data\\new.csv'
    >>> _strip_quotes(r"'data\\new.csv'", is_path=True)
    'data\\new.csv'
    """
    quote, typed = text[:1], text[1:-1]
    is_in_quotes = len(text) >= 2 and quote in "'\"" and text[-1] == quote
    has_triple_quotes = typed.startswith(quote * 2)
    if not is_in_quotes or has_triple_quotes:
        return None
    has_inner_quote = quote in _ESCAPE_OR_APOSTROPHE.sub("", typed)  # as in: 'a', 'b'
    if has_inner_quote and not is_path:
        return None
    if "\\" not in typed:
        return typed

    # Read the text as Python would. Valid escapes stay, and the other special characters become \xNN.
    literal = _ESCAPE_OR_SPECIAL.sub(lambda match: match[1] or f"\\x{ord(match[0]):02x}", typed)
    try:
        as_python: str = ast.literal_eval(f"'{literal}'")
    except SyntaxError, ValueError:  # \U in C:\Users is no escape
        return typed
    if is_existing_permitted_file(as_python):
        return as_python

    if is_existing_permitted_file(typed):
        return typed
    if not is_path:
        return as_python

    # Neither reading names a file. accord writes paths with `repr`, so the backslashes are escapes if the path looks
    # like the output of `repr`. Otherwise, a user has typed them to separate folders.
    escapes_only_backslashes_and_quotes = "\\" not in _ESCAPED_BACKSLASH_OR_QUOTE.sub("", typed)
    is_repr = repr(as_python) == text and not _CONTROL_CHARACTER.search(as_python)
    return as_python if escapes_only_backslashes_and_quotes or is_repr else typed
