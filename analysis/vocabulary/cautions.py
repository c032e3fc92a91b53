"""The cautions of a sweep for a paper's reader: one plain sentence each, without code and without a fix.

Most cautions bring this sentence with them, as `plain`. The sentence about an idle setting is written here, because it
needs the words for factors and levels.
"""

import re
from collections.abc import Collection

from ...agents.conducts import conducts
from ...core.cautions import Caution, CautionKind
from ...core.errors import escape_control_characters
from ...experiments.designs.idle_levels import find_idle_conduct
from ...experiments.expected_cautions import list_unexpected_cautions
from ...experiments.result import Result
from ..runs.cautions import format_caution, shorten_caution
from ..runs.traitor_effects import find_pooled_gain
from .factors import find_built_in_fields, name_factor
from .levels import name_levels_in_words
from .text_forms import write_text_form

__all__ = ["list_paper_cautions"]

_UNKNOWN_RUNS = "some or all of these runs"
_FIX = re.compile(r"; .*| \((add '|keep=).*", re.DOTALL)
_CODE = re.compile(r"[=_`]|[a-z]\.[a-z]")
# such as "conduct=extreme(reach=2): reach has no effect with traitors=1 or 2, because ..."
_IDLE_SETTING = re.compile(
    r"(?P<name>[\w.]+)(=(?P<level>.+?))?(: (?P<parameter>\w+))? (has no effect|finds no victim)"
    r"(?P<scope>.*?)(, because |; |$)"
)


def list_paper_cautions(result: Result, names: Collection[str]) -> list[str]:
    """Return the lines of a figure or a table: the cautions about the columns `names`, and about the whole sweep."""
    gains = [find_pooled_gain(result.runs, name) for name in names]  # their cautions also concern the changes
    sentences = []
    for caution in list_unexpected_cautions(result):
        if caution.kind == CautionKind.OUTDATED_RUNS:  # it concerns later runs, and not those shown
            continue
        concerns_shown_column = not set(caution.results).isdisjoint([*names, *gains])
        if concerns_shown_column or not caution.results:
            sentences.append(escape_control_characters(caution.plain or _write_plainly(result, caution)))
    return list(dict.fromkeys(map(format_caution, sentences)))


def _write_plainly(result: Result, caution: Caution) -> str:
    """Return the sentence for a caution that has none. If it could be the user's own, it only loses its fix."""
    checksums = result.manifest["identity"]["code"]
    has_own_code = any(checksum for owner, checksum in checksums.items() if owner != "accord")
    idle = _IDLE_SETTING.match(caution) if caution.kind == CautionKind.IDLE_SETTING else None
    if idle and (not has_own_code or find_built_in_fields(result.runs, idle["name"])):
        if idle["level"] and find_idle_conduct(caution):
            return _describe_idle_conduct(result._find_whole(), idle)
        has_plain_condition = idle["scope"] and not _CODE.search(idle["scope"])
        scope = idle["scope"] if has_plain_condition else f" in {_UNKNOWN_RUNS}"
        return f"the setting “{name_factor(result.runs, idle['name']).phrase}” has no effect{scope}"

    finding = _FIX.sub("", shorten_caution(caution))
    if has_own_code or not _CODE.search(finding):
        return finding
    if caution.kind == CautionKind.UNFAIR_COMPARISON:
        return "the compared settings differ in more than is shown"
    if caution.kind == CautionKind.DECISIVE_SETTING and find_built_in_fields(result.runs, caution.subject):
        return f"the setting “{name_factor(result.runs, caution.subject).phrase}” can decide these results"
    return "some settings may not have had their intended effect"


def _describe_idle_conduct(whole: Result, idle: re.Match[str]) -> str:
    """Return which conduct, or which of its parameters, has no effect, and at which levels of the other factors."""
    scope, _, _ = idle["scope"].partition(" without ")
    factors = whole.factors
    is_varied = any(len(factors[factor]) > 1 for factor in factors if factor.startswith(idle["name"]))
    needs_parameters = is_varied and not idle["parameter"] and idle["name"] not in scope
    conduct = idle["level"] if needs_parameters else idle["level"].partition("(")[0]
    subject = f"the conduct “{write_text_form(conduct, list(conducts))}”"
    if idle["parameter"]:
        subject = f"the {idle['parameter']} of {subject}"

    if not scope:
        # a stored caution without the key "plain" does not name its levels either
        would_name_levels = any("plain" in stored for stored in whole.manifest.get("cautions", ()))
        return f"{subject} has no effect in {'these runs' if would_name_levels else _UNKNOWN_RUNS}"
    clauses = re.findall(r"(?: with | and )([\w.]+)=(.+?)(?= and [\w.]+=|$)", scope)
    is_short_list = scope.startswith(" with ") and len(clauses) <= 2 and scope.count(" or ") <= 3
    if not is_short_list or any(factor not in factors for factor, _ in clauses):
        return f"{subject} has no effect in some settings"
    levels = ", ".join(_name_levels(whole, factor, texts) for factor, texts in clauses)
    return f"{subject} has no effect in some settings ({levels})"


def _name_levels(result: Result, factor: str, texts: str) -> str:
    words = {str(level): label for level, label in name_levels_in_words(result, factor).items()}
    labels = [words.get(text, text) for text in texts.split(" or ")]
    return f"{name_factor(result.runs, factor).phrase}: {' or '.join(labels)}"
