"""The parts of a fixed setting, such as the two conducts in "crash(at=2) + forging", with the parameters to state."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from ...core.by_party import ByParty
from ...core.errors import InputError
from ...core.parameters import Parameters, get_public_name, is_of_accord, list_changed_parameters
from ...core.text_form import text_to_value
from .plain_values import read_calls
from .text_forms import name_given_object

__all__ = ["Part", "read_parts", "read_parts_of_text"]

# a checksum, the user's graph or table, and the address of a language model
_DATA_PARAMETERS = ("sha256", "network", "frame", "server")


class Part(NamedTuple):
    """One object that a user chooses by name."""

    name: str
    is_built_in: bool
    values: dict[str, Any]
    """The parameters that are known, and the same at all points."""
    stated: list[str]
    """Those of them that a caption must state, because they are typed or differ from their defaults."""
    kind: type[Parameters] | None = None
    """The class, if it is loaded."""
    party: str = ""
    """The name of the party or the role that has this part; empty if it is for all."""


def read_parts(objects: Sequence[Parameters], typed: str, also: Collection[str]) -> list[Part]:
    """Return the parts that the values of a field have at all points; empty if they differ in kind.

    `typed` is the user's text form of the field. The parameters in `also` must be stated, too.
    """
    if len({tuple(map(type, value.joined)) for value in objects}) > 1:
        return []
    assignments = [value.by_name for value in objects if isinstance(value, ByParty)]
    if assignments:
        return _read_parts_of_parties(assignments, _read_texts_by_party(typed), also)

    typed_by_name = dict(read_calls(typed))
    parts = []
    for components in zip(*(value.joined for value in objects), strict=True):
        kind = type(components[0])
        name = get_public_name(kind)
        shared = _read_shared_parameters(components)
        typed_values = typed_by_name.get(name, {})
        # an inner part keeps its typed defaults only in the text
        for parameter in shared.keys() & typed_values.keys():
            if isinstance(shared[parameter], Parameters) and parameter not in also:
                shared[parameter] = typed_values[parameter]
        if "path" in typed_values:  # the scenario may read a copy of the file
            shared["path"] = typed_values["path"]
        wanted = {*list_changed_parameters(components[0]), *typed_values, *also}
        stated = [parameter for parameter in shared if parameter in wanted]
        parts.append(_drop_data(Part(name, is_of_accord(kind), shared, stated, kind), str(components[0])))
    return parts


def read_parts_of_text(text: str, built_in: Collection[str]) -> list[Part]:
    """Return the parts in a text form whose objects cannot be built again; empty if it is another text.

    >>> read_parts_of_text("doubler(times=2)", ["bluff"])[0][:4]
    ('doubler', False, {'times': 2}, ['times'])
    """
    if by_party := _read_texts_by_party(text):
        return [
            part._replace(party=party)
            for party, own in by_party.items()
            for part in read_parts_of_text(own, built_in)
        ]
    calls = [("given", {})] if text.startswith("given(") and "#" in text else read_calls(text)
    return [_drop_data(Part(name, name in built_in, named, list(named)), text) for name, named in calls]


def _read_parts_of_parties(
    assignments: Sequence[Mapping[str, Parameters]], typed: Mapping[str, str], also: Collection[str]
) -> list[Part]:
    parts = []
    for party in assignments[0]:
        own = [assignment[party] for assignment in assignments if party in assignment]
        own_also = [name.removeprefix(f"{party}.") for name in also if name.startswith(f"{party}.")]
        parts += [part._replace(party=party) for part in read_parts(own, typed.get(party, ""), own_also)]
    return parts


def _read_texts_by_party(text: str) -> dict[str, str]:
    try:
        entries = text_to_value(text)
    except InputError:
        return {}
    return {str(party): str(own) for party, own in entries.items()} if isinstance(entries, Mapping) else {}


def _drop_data(part: Part, text: str) -> Part:
    """Leave out the content of a file or an object. The name of a graph becomes the value "label"."""
    if not part.is_built_in:
        return part
    stated = [parameter for parameter in part.stated if parameter not in _DATA_PARAMETERS]
    if part.name == "given":  # accord has made this text from an object, and has filled in the gaps
        stated = [parameter for parameter in stated if part.values[parameter] is not None]
    label = name_given_object(text)
    return part._replace(stated=stated, values=part.values | ({"label": label} if label else {}))


def _read_shared_parameters(parts: Sequence[Parameters]) -> dict[str, Any]:
    first = vars(parts[0])
    distinct = {id(part): part for part in parts}.values()
    names = [name for name in type(parts[0]).model_fields if name in first]
    shared = {}
    for name in names:
        texts = {str(vars(part)[name]) for part in distinct}
        if len(texts) == 1:
            shared[name] = first[name]
    return shared
