"""The fingerprints that a folder has stored of what the user's parts build. See `user_code/built_parts.py`."""

from collections.abc import Iterable
from typing import Final

from ..folders.manifest_keys import Manifest
from ..user_code.built_parts import Builder

__all__ = ["FINGERPRINTS", "has_fingerprints", "list_changed_builders"]

FINGERPRINTS: Final = "fingerprints"
"""The key of a session in the manifest. Its value has a list of fingerprints for the key of each builder."""


def has_fingerprints(manifest: Manifest) -> bool:
    """Return whether a folder has fingerprints of what the parts of the user have built."""
    return any(FINGERPRINTS in session for session in manifest["sessions"])


def list_changed_builders(manifest: Manifest, builders: Iterable[Builder]) -> list[str]:
    """Return the labels of the parts that now build something else than for some runs in a folder."""
    # a session that was killed has not listed its runs
    sessions = [session for session in manifest["sessions"] if session.get("runs") != []]
    labels = []
    for key, builder in {builder.key: builder for builder in builders}.items():
        recorded = [session.get(FINGERPRINTS, {}).get(key, []) for session in sessions]
        if not any(recorded):
            continue
        present = builder.list_fingerprints(max(map(len, recorded)))
        if any(then != now for earlier in recorded for then, now in zip(earlier, present, strict=False)):
            labels.append(str(builder.part))
    return list(dict.fromkeys(labels))
