"""Rewrite the stored texts of parts, so that they keep their meaning under today's defaults.

If the default of `factor` was 1.1 and is now 1.4, the stored text "misreport" becomes "misreport(factor=1.1)". No part
is built, because it can need files or code that are missing.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress
from copy import deepcopy
from typing import Any

from ...core.catalogue import find_field_catalogue
from ...core.errors import InputError
from ...core.former_defaults import find_former_settings, list_former_defaults
from ...core.parameters import Parameters
from ...core.text_form import split_arguments, split_outside_brackets, text_to_value, written
from ..designs.level_forms import walk_content_parts
from ..designs.resolved_settings import BASE, PartDefaults, read_plain_defaults
from .network_files import FormerReadings

__all__ = ["PartTexts"]

_Catalogue = Mapping[str, Any]


class PartTexts:
    """Rewrites the levels of one of the `factors` of a scenario, and drops the parameters that other factors set.

    The former default of a parameter comes from the table of former defaults, from the `stored` defaults of the parts,
    or else from the content of the level, which has the values of all parameters. A network file also gets the
    parameters of its former reading, from `readings`.
    """

    def __init__(
        self,
        owner: type[Parameters],
        factor: str,
        factors: Collection[str],
        revision: int,
        stored: PartDefaults,
        readings: FormerReadings | None = None,
    ) -> None:
        self._readings = readings
        self._catalogue = find_field_catalogue(owner, factor)
        self._varied = [name.removeprefix(f"{factor}.") for name in factors if name.startswith(f"{factor}.")]
        self._revision = revision
        self._stored = stored.get(factor.partition(".")[0], {})
        self._content: Any = None  # of the level that is being rewritten
        self._added: dict[str, dict[str, Any]] = {}  # the values from the table, by the name of the part

    def state_defaults(self, level: Any, content: Any = None) -> Any:
        """Return a level with its former defaults."""
        self._content = content
        return self._rewrite_value(level, self._catalogue, self._varied)

    def complete_content(self, content: Any) -> Any:
        """Return the content of a rewritten level with the values that its text has taken from the table."""
        completed = deepcopy(content)
        for part in walk_content_parts(completed):
            added = self._added.get(part["name"], {})
            part.update({field: value for field, value in added.items() if part.get(field) is None})
            part.update(self._restore_reading(part["name"], part))
        return completed

    def update_varied_defaults(self, content: Any) -> None:
        """Replace the former defaults in a content that other factors override, because its text omits them."""
        if not self._varied or not isinstance(content, dict):
            return
        part_class = self._catalogue.get(content.get("name", ""))
        if part_class is None:
            return
        for row in list_former_defaults(part_class, self._revision):
            if row.parameter in self._varied and content.get(row.parameter) == row.value:
                content[row.parameter] = read_plain_defaults(part_class)[row.parameter]

    def _rewrite_value(self, value: Any, catalogue: _Catalogue, varied: Collection[str] = ()) -> Any:
        if isinstance(value, str) and catalogue:
            with suppress(InputError):  # the label of a graph can have any brackets
                return self._rewrite_text(value, catalogue, varied)
        return value

    def _rewrite_text(self, text: str, catalogue: _Catalogue, varied: Collection[str] = ()) -> str:
        """Rewrite a part, parts joined with +, a list of parts, or a mapping with parts."""
        if text.startswith("["):
            items = text_to_value(text)
            rewritten = [self._rewrite_value(item, catalogue) for item in items]
            return text if rewritten == items else f"[{', '.join(map(str, rewritten))}]"
        if text.startswith("{"):
            return self._rewrite_mapping(text, catalogue)
        calls = [call.strip() for call in split_outside_brackets(text, "+")]
        rewritten = [self._rewrite_call(call, catalogue, varied) for call in calls]
        return text if rewritten == calls else " + ".join(rewritten)

    def _rewrite_mapping(self, text: str, catalogue: _Catalogue) -> str:
        """Rewrite the parts of parties, as in {ann: zip}, or parts with their shares, as in {zip: 0.5}."""
        mapping = text_to_value(text)
        if not isinstance(mapping, Mapping):
            return text
        rewritten = {}
        for key, value in mapping.items():
            if isinstance(value, str):
                rewritten[key] = self._rewrite_text(value, catalogue)
            else:
                rewritten[self._rewrite_value(key, catalogue)] = value
        pairs = (f"{written(key)}: {value}" for key, value in rewritten.items())
        return text if rewritten == mapping else f"{{{', '.join(pairs)}}}"

    def _rewrite_call(self, text: str, catalogue: _Catalogue, varied: Collection[str]) -> str:
        name = text.partition("(")[0]
        base = self._find_base(name, catalogue)
        part_class = catalogue.get(base or name)
        if part_class is None or name == "given":  # the user's class, or an object made in Python
            return text
        stated = split_arguments(text, part_class.model_fields)
        if not base and not stated.keys() <= part_class.model_fields.keys():  # it has a text form of its own
            return text

        today = read_plain_defaults(part_class)
        former = self._find_former_values(name, part_class, stated, is_own=base is not None)
        # a user's class can declare other defaults than its base, so only its known values are stated
        fields = [
            field for field in part_class.model_fields if not base or field in former or field in stated
        ]
        arguments = {}
        for field in dict.fromkeys([*fields, *stated]):
            value = former.get(field, today.get(field))
            inner = find_field_catalogue(part_class, field)
            argument = stated.get(field, value if inner and isinstance(value, str) else written(value))
            rewritten = self._rewrite_value(argument, inner)
            is_needed = field in stated or value != today.get(field) or rewritten != argument
            if is_needed and field not in varied:
                arguments[field] = rewritten

        if arguments == stated:
            return text
        settings = ", ".join(f"{field}={argument}" for field, argument in arguments.items())
        return f"{name}({settings})" if settings else name

    def _find_base(self, name: str, catalogue: _Catalogue) -> str | None:
        """Return the built-in part from which a user's class inherits defaults.

        Only stored defaults name it. Without them, it is any part with a former default that the user's part also had.
        """
        if self._stored:
            return self._stored.get(name, {}).get(BASE)
        recorded = _read_shared_values(self._content, name).items()
        if not recorded or catalogue.get(name) is not None:
            return None
        for base, part_class in catalogue.items():
            rows = list_former_defaults(part_class, self._revision)
            if any((row.parameter, row.value) in recorded for row in rows):
                return base
        return None

    def _find_former_values(
        self, name: str, part_class: type[Parameters], stated: Mapping[str, str], *, is_own: bool
    ) -> dict[str, Any]:
        """Return the values that a part had for the parameters that its text omits."""
        recorded = _read_shared_values(self._content, name)
        if is_own and not self._stored:  # its base is uncertain, so the table may not concern it
            return recorded
        former = self._stored.get(name, {}) if self._stored else recorded
        typed = {field: text_to_value(argument) for field, argument in stated.items()}
        fixed = recorded | typed if is_own else typed
        tabled = find_former_settings(part_class, self._revision, fixed, former)
        self._added.setdefault(name, {}).update(tabled)
        former = former | tabled
        return former | self._restore_reading(name, former | typed)

    def _restore_reading(self, name: str, parameters: Mapping[str, Any]) -> dict[str, Any]:
        """Return the parameters that restore the reading of a network file, unless other factors set them."""
        is_network_file = name == "file" and "connected" in parameters  # a table of people has the same name
        if self._readings is None or not is_network_file or "path" in self._varied:
            return {}
        reading = self._readings.find_parameters(parameters)
        return reading if reading.keys().isdisjoint(self._varied) else {}


def _read_shared_values(content: Any, name: str) -> dict[str, Any]:
    """Return the values on which all parts with a name agree, without inner parts and the checksums of files."""
    first, *others = [part for part in walk_content_parts(content) if part["name"] == name] or [{}]
    plain = [field for field in first if field != "sha256" and not any(walk_content_parts(first[field]))]
    return {field: first[field] for field in plain if all(part.get(field) == first[field] for part in others)}
