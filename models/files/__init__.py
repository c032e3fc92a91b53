"""Checks of users' input files: a file must be permitted, readable, in a known format and not too large.

`checked_path` checks every file that a scenario names. A file that `only_from` does not permit is never opened.
"""

from ...core.permissions import only_from
from .checksums import as_recorded, digest, has_checksum, line_end_digests, line_end_forms
from .paths import at, checked_path
from .structured import json_values, toml
from .texts import MOST_UNPACKED, Encoding, get_named_encoding, read_first_characters, text, use_encoding

__all__ = [
    "MOST_UNPACKED",
    "Encoding",
    "as_recorded",
    "at",
    "checked_path",
    "digest",
    "get_named_encoding",
    "has_checksum",
    "json_values",
    "line_end_digests",
    "line_end_forms",
    "only_from",
    "read_first_characters",
    "text",
    "toml",
    "use_encoding",
]
