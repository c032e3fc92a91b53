"""The sentences of a caption on the conducts that a society has changed."""

import pandas as pd

from ...agents.conducts import conducts
from ..runs.moves import describe_moves
from .text_forms import write_text_form
from .title import lower_first_word

__all__ = ["state_moves"]


def state_moves(runs: pd.DataFrame) -> str:
    """Return the sentences of `describe_moves`, with the conducts in words."""
    return describe_moves(runs, _write_conduct)


def _write_conduct(conduct: str) -> str:
    words = lower_first_word(write_text_form(conduct.replace("(...)", ""), list(conducts)))
    return f"“{words}” with various parameters" if "(...)" in conduct else f"“{words}”"
