"""Give the cautions that folders stored up to version 0.14.0 the subjects by which today's code finds them."""

from collections.abc import Iterable
from typing import Any

__all__ = ["migrate_caution_subjects"]


def migrate_caution_subjects(cautions: Iterable[dict[str, Any]]) -> None:
    """Change the entry `cautions` of a manifest in memory. The texts stay as they were stored."""
    for caution in cautions:
        if caution.get("subject") == "conduct=slander":
            caution["subject"] = "conduct"
        elif caution.get("text", "").startswith("network.n does not apply"):
            caution["subject"] = "network.n"
