"""The heading of a table or figure whose numbers hold only for the stored runs, because no search was made."""

from ...agents.conducts import conducts
from ..runs.stored_fields import read_field_values
from ..vocabulary.text_forms import write_text_form
from ..vocabulary.title import lower_first_word
from .notes import Trials, join_levels
from .words import Words

__all__ = ["write_heading"]


def write_heading(trials: Trials, words: Words | None = None) -> str:
    """Return a line that says so and names the attacks, as typed or in `words`; empty for the whole search."""
    if not trials.is_stored_only:
        return ""
    attacks = list(trials.attacks.unique())
    if not attacks:
        return "Stored runs only"
    if words is not None:
        attacks = [_name_attack(attack, words) for attack in attacks]

    noun = "attack" if len(attacks) == 1 else "attacks"
    heading = f"Stored runs only, with the {noun} {join_levels(attacks)}"
    placements = set(map(str, read_field_values(trials.runs, "placement")))
    return f"{heading}, at random nodes" if placements == {"random"} else heading


def _name_attack(attack: str, words: Words) -> str:
    labels = words["conduct"][1] if "conduct" in words else {}
    return lower_first_word(labels.get(attack) or write_text_form(attack, list(conducts)))
