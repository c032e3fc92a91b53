"""The file `study.toml` of an archive, with which readers repeat and extend a sweep."""

import json
from collections.abc import Mapping
from typing import Any

from ...core.errors import InputError
from ...core.text_form import parse_text_form
from ..user_code.given_classes import list_unlisted_code, read_given_classes, rename_label
from ..user_code.stored_files import HERE, renamed

__all__ = ["format_study"]


def format_study(manifest: Mapping[str, Any]) -> str:
    """Return the TOML file of a study that repeats a sweep. It is empty if such a file cannot describe the sweep.

    If the sweep needs the authors' code, the line with the model is a comment. accord therefore imports this code only
    if a user has chosen it.
    """
    plan, about = manifest["plan"], manifest.get("study") or {}
    factors, parts = plan["factors"], manifest.get("parts", {})
    if plan["side_by_side"] or any(None in levels for levels in factors.values()):
        return ""  # TOML has no null, and studies cannot pair levels
    if "listed_seeds" in plan:
        return ""  # a study has one seed
    factors = renamed(factors, {name: each["address"] for name, each in parts.items()})
    classes = read_given_classes(manifest)
    model = next((given.address for given in classes if given.form == "model"), plan["model"])
    if list_unlisted_code(manifest) or any(given.obstacle or "/" in given.key for given in classes):
        return ""  # a study can name only files that can be imported alone
    try:
        factors = _insert_addresses(factors, manifest)
    except InputError:
        return ""
    own = ":" in model or bool(parts or classes)
    fields = {
        "question": about.get("question", ""),
        "model": model,
        "replicates": plan["replicates"],
        "seed": plan["seed"],
        "record": plan["record"],
        **{name: about[name] for name in ("measures", "figures") if about.get(name)},
        "where": plan["where"] or None,
        "answer": manifest.get("study_answer"),
    }
    lines = [f"{name} = {_format_toml(each)}" for name, each in fields.items() if each is not None]
    if own:
        lines[1] = f"# this study runs code of its authors; read it, and then remove the next #\n# {lines[1]}"
    lines += [
        "",
        "[factors]",
        *(f"{json.dumps(name)} = {_format_toml(each)}" for name, each in factors.items()),
    ]
    if plan.get("control"):
        lines += [
            "",
            "[control]",
            *(f"{json.dumps(name)} = {_format_toml(factors[name][-1])}" for name in plan["control"]),
        ]
    return "\n".join(lines) + "\n"


def _insert_addresses(factors: Mapping[str, list[Any]], manifest: Mapping[str, Any]) -> dict[str, list[Any]]:
    """Return the levels with the addresses of the classes that the sweep got as objects."""
    levels = {factor: list(labels) for factor, labels in factors.items()}
    for given in read_given_classes(manifest):
        for factor, places in given.levels.items():
            contents = manifest["identity"]["factors"][factor]
            for place in places:
                levels[factor][place] = rename_label(
                    levels[factor][place], contents[place], given, given.address
                )
    return levels


def _format_toml(value: Any) -> str:
    """Return a value in TOML. The paths of copies are relative to the file."""
    if isinstance(value, str) and HERE in value and "(" in value:
        name, _, named = parse_text_form(value)
        return _format_toml({"name": name, **named})
    if isinstance(value, Mapping):
        keys = {name: name if name.isidentifier() else json.dumps(name) for name in value}
        return (
            "{"
            + ", ".join(
                f"{keys[name]} = {_format_toml(value[name])}" for name in value if value[name] is not None
            )
            + "}"
        )
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(_format_toml, value)) + "]"
    if isinstance(value, float):
        return repr(value)  # TOML also has inf and nan
    return json.dumps(value.removeprefix(HERE) if isinstance(value, str) else value)
