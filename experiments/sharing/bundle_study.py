"""The file `study.toml` of an archive, with which readers repeat and extend a sweep."""

import json
from collections.abc import Mapping
from typing import Any

from ...core.errors import InputError
from ...core.text_form import parse_text_form
from ..expected_cautions import EXPECTED_CAUTIONS_KEY
from ..folders.manifest_keys import Manifest
from ..folders.restored_levels import restore_factors
from ..stored_code.class_labels import rename_label
from ..stored_code.given_classes import list_unlisted_code, read_given_classes
from ..user_code.file_paths import HERE, renamed

__all__ = ["format_study"]


def format_study(manifest: Manifest) -> str:
    """Return the TOML file of a study that repeats a sweep. It is empty if such a file cannot describe the sweep.

    If the sweep needs the authors' code, the line with the model is a comment. accord therefore imports this code only
    if a user has chosen it.
    """
    if not _fits_study_file(manifest):
        return ""
    try:
        factors = _insert_addresses(manifest)
    except InputError:
        return ""

    lines = [*_format_header(manifest), *_format_table("factors", factors)]
    if controlled := manifest["plan"].get("control"):
        lines += _format_table("control", {factor: factors[factor][-1] for factor in controlled})
    return "\n".join(lines) + "\n"


def _fits_study_file(manifest: Manifest) -> bool:
    plan = manifest["plan"]
    if plan["side_by_side"] or "listed_seeds" in plan:
        return False  # a study cannot pair levels, and has one seed
    if not _fits_toml(restore_factors(manifest)):
        return False
    if list_unlisted_code(manifest):
        return False
    classes = read_given_classes(manifest)
    if any(given.form == "value" for given in classes):
        return False
    # a study can name only files that can be imported alone
    return not any(given.obstacle or "/" in given.key for given in classes)


def _fits_toml(value: Any) -> bool:
    """Return whether TOML can express a value. It has no null and no tuples, and its keys are strings."""
    if type(value) is dict:
        return all(type(key) is str and _fits_toml(item) for key, item in value.items())
    if type(value) is list:
        return all(map(_fits_toml, value))
    return type(value) in (bool, int, float, str)


def _format_header(manifest: Manifest) -> list[str]:
    """Return the lines above the table of factors."""
    plan = manifest["plan"]
    about = manifest.get("study") or {}
    classes = read_given_classes(manifest)
    model = next((given.address for given in classes if given.form == "model"), plan["model"])

    lines = [f"question = {_format_toml(about.get('question', ''))}"]
    model_line = f"model = {_format_toml(model)}"
    if ":" in model or classes or manifest.get("parts"):
        lines.append("# this study runs code of its authors; read it, and then remove the next #")
        model_line = f"# {model_line}"
    lines.append(model_line)

    fields: dict[str, Any] = {name: plan[name] for name in ("replicates", "seed", "record")}
    fields |= {name: about[name] for name in ("measures", "figures") if about.get(name)}
    fields |= {"where": plan["where"] or None, "answer": manifest.get("study_answer")}
    fields["expected_cautions"] = manifest.get(EXPECTED_CAUTIONS_KEY) or None
    return lines + _format_pairs(fields)


def _insert_addresses(manifest: Manifest) -> dict[str, list[Any]]:
    """Return the levels of each factor, with the addresses of the user's classes in the place of their names."""
    addresses = {name: origin["address"] for name, origin in manifest.get("parts", {}).items()}
    factors = renamed(restore_factors(manifest), addresses)

    levels = {factor: list(labels) for factor, labels in factors.items()}
    for given in read_given_classes(manifest):
        for factor, places in given.levels.items():
            contents = manifest["identity"]["factors"][factor]
            for place in places:
                levels[factor][place] = rename_label(
                    levels[factor][place], contents[place], given, given.address
                )
    return levels


def _format_table(title: str, values: Mapping[str, Any]) -> list[str]:
    lines = [f"{_quote_text(name)} = {_format_toml(value)}" for name, value in values.items()]
    return ["", f"[{title}]", *lines]


def _format_pairs(values: Mapping[str, Any]) -> list[str]:
    """Return "key = value" for each value other than None."""
    pairs = []
    for name, value in values.items():
        if value is not None:
            key = name if name.isidentifier() and name.isascii() else _quote_text(name)
            pairs.append(f"{key} = {_format_toml(value)}")
    return pairs


def _format_toml(value: Any) -> str:
    """Return a value in TOML. The paths of copies are relative to the file."""
    if isinstance(value, str) and HERE in value and "(" in value:
        name, _, named = parse_text_form(value)
        return _format_toml({"name": name, **named})
    if isinstance(value, Mapping):
        return "{" + ", ".join(_format_pairs(value)) + "}"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(_format_toml, value)) + "]"
    if isinstance(value, float):
        return repr(value)  # TOML also has inf and nan
    if isinstance(value, str):
        return _quote_text(value.removeprefix(HERE))
    return json.dumps(value)


def _quote_text(text: str) -> str:
    """Return a string in TOML, which does not accept the surrogate pairs with which JSON escapes rare characters."""
    return json.dumps(text, ensure_ascii=False)
