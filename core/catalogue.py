"""Catalogues: each file in a folder defines one public object, and the folder is the registry.

To add a rule, a topology or a study, add a file. Users type the file's name with hyphens: ``w_msr.py`` is ``w-msr``.
The file's ``__all__`` names the public object, and nothing else. A catalogue imports a file only when its entry is
used, so it lists and completes names quickly. A catalogue can declare synonyms, which work everywhere but are not
listed.
"""

import os
import re
from collections.abc import Container, Iterator, Mapping
from difflib import get_close_matches
from functools import cached_property, lru_cache
from importlib import import_module
from pathlib import Path, PurePath
from types import FunctionType, ModuleType
from typing import Any, get_args

from pydantic import BeforeValidator, Field, PlainSerializer, WithJsonSchema

from . import name_search
from .errors import InputError, UnknownNameError, quote_value, shorten_text
from .hints import find_similar_names
from .parameters import Parameters, check_again, is_complete, is_of_accord
from .permissions import is_existing_permitted_file
from .signatures import read_annotations
from .text_form import parse_text_form, split_outside_brackets, text_to_value
from .user_classes import (
    BASE_CLASS_ADVICE,
    GUESTS,
    OWN,
    advise_on_class,
    find_agent_class,
    get_labelled_classes,
    own_class,
    require_classes,
)

__all__ = ["Catalogue", "FileCatalogue", "find_catalogue", "find_field_catalogue", "is_changed"]


# An entry is the public object of a file, usually a class. A choice is anything with which a user selects an entry, and
# a part is the resulting object, such as a rule with its parameters. Its text form is a text such as "ring(n=20)".
# Users can also choose classes of agents. These are recognised by their methods: every class of Mesa agents has
# `create_agents`, and accord's own also have `as_part`, which wraps the class in a part.

_GIVEN_OBJECT = re.compile(  # an example is "given(club#1a2b3c4d, directed=True)"
    r"(given)\("
    r"(.*#[0-9a-f]{8})"  # the name of the object, with its checksum
    r"(?:, (.*))?\)",  # further parameters, if there are any
    re.DOTALL,
)
"""The text form of an object made in Python. It contains the name of the object, which can have any characters."""
_CATALOGUES: list[Catalogue[Any]] = []  # all catalogues that have been created so far
_MAX_JOINED_PARTS = 100  # largest number of parts that are joined with +
_MAX_CACHED_TEXTS = 1_000  # a web server may receive any number of different choices


def find_catalogue(noun: str) -> Mapping[str, Any]:
    """Return the catalogue of a kind of entries, such as "model"; no entries if it is not imported."""
    return next((catalogue for catalogue in _CATALOGUES if catalogue.noun == noun), {})


@lru_cache(maxsize=4096)
def find_field_catalogue(owner: type[Parameters], name: str) -> Mapping[str, Any]:
    """Return the catalogue of the parts that a field holds, also in a list or for each party; no entries if none.

    A name such as "tactic.accept" stands for a field of the parts.

    >>> from accord.models import Market
    >>> ["zip" in find_field_catalogue(Market.Scenario, name) for name in ("trader", "mix", "periods")]
    [True, True, False]
    """
    outer, _, inner_name = name.partition(".")
    if inner_name:
        entries = find_field_catalogue(owner, outer).values()
        return next(filter(None, (find_field_catalogue(entry, inner_name) for entry in entries)), {})

    field = owner.model_fields.get(name)
    waiting = [] if field is None else [*field.metadata, field.annotation]
    for hint in waiting:  # the list grows by the hints inside a hint
        if isinstance(hint, WithJsonSchema) and "examples" in (schema := hint.json_schema or {}):
            return find_catalogue(str(schema.get("title")))
        is_container = isinstance(hint, type) and issubclass(hint, Parameters) and is_of_accord(hint)
        inner_hints = read_annotations(hint).values() if is_container else get_args(hint)
        waiting += [inner for inner in inner_hints if inner not in waiting]
    return {}


def is_changed(canonical: Mapping[str, Any], parameter: str) -> bool:
    """Return whether a parameter differs from its default, given the canonical form of an entry.

    The result is False if no imported catalogue has such an entry.

    >>> from accord.agents.opinions.rules import rules
    >>> [is_changed(rules.choose(text).canonical(), "f") for text in ("w-msr", "w-msr(f=2)")]
    [False, True]
    """
    # The canonical form is a mapping with the entry's name and its parameters. It does not name the catalogue, so all
    # catalogues are searched.
    name = canonical.get("name")
    value = canonical[parameter]
    entry_classes = [catalogue.get(name) for catalogue in _CATALOGUES] if isinstance(name, str) else []
    defaults = [
        entry_class.model_fields[parameter].default
        for entry_class in entry_classes
        if parameter in getattr(entry_class, "model_fields", ())
    ]
    # If the value is a part, it is a canonical form too, whereas its default is only a name.
    comparable = value.get("name") if isinstance(value, Mapping) else value
    return bool(defaults) and comparable not in defaults


class Catalogue[T](Mapping[str, T]):
    """The public objects of the files in a folder, by name.

    Parameters
    ----------
    package
        The folder's import name, usually ``__name__`` of its ``__init__.py``.
    noun
        The word for one entry ("rule").
    *others
        Import names of further folders. Their files are also entries of the catalogue.
    given
        The catalogue's entry ``given`` takes objects made in Python. This argument is the name of the entry's parameter
        for the object. By default, the catalogue refuses objects made in Python.
    made
        Type of the objects made in Python. By default, they can have any type except text, mapping and `Parameters`.
    unlisted
        Files that only refer to other entries. Users can choose them, but the catalogue does not list them.
    synonyms
        The listed name for each further name that users can write.
    shorthands
        The words that stand for several entries in a sweep. The catalogue only suggests them after a misspelling.

    Examples
    --------
    >>> from accord.agents.opinions.rules import rules
    >>> "w-msr" in rules, rules.choose("w-msr(f=2)")
    (True, <w-msr(f=2)>)
    """

    # the name of the entry that takes objects made in Python
    _object_entry = "given"

    def __init__(
        self,
        package: str,
        noun: str,
        *others: str,
        given: str | None = None,
        made: type = object,
        unlisted: tuple[str, ...] = (),
        synonyms: Mapping[str, str] | None = None,
        shorthands: tuple[str, ...] = (),
    ) -> None:
        self.shorthands = shorthands
        self._synonyms = dict(synonyms or {})
        self._unlisted = unlisted
        self._packages = (package, *others)
        self.noun = noun
        self._given = given  # the parameter of `_object_entry` which takes the object
        self._given_type = made
        self._chosen: dict[str, Any] = {}  # a cache of objects by their text forms
        _CATALOGUES.append(self)

    @cached_property
    def modules(self) -> dict[str, str]:
        """The import name of each entry's file, by the entry's name. The folders are read once."""
        modules = {}
        for package in self._packages:
            for folder in import_module(package).__path__:
                for file in Path(folder).glob("[a-z]*.py"):
                    if file.stem not in self._unlisted:
                        modules[file.stem.replace("_", "-")] = f"{package}.{file.stem}"
        return dict(sorted(modules.items()))

    @property
    def synonyms(self) -> Mapping[str, str]:
        """The listed name for each synonym."""
        return self._synonyms

    def listed_name(self, name: str) -> str:
        """Return the name under which the catalogue lists an entry.

        >>> from accord.models.networks.topologies import topologies
        >>> topologies.listed_name("small-world"), topologies.listed_name("ring")
        ('watts-strogatz', 'ring')
        """
        return self.synonyms.get(name, name)

    def meant_by(self, name: str) -> list[str]:
        """Return the shorthand or entries that an unknown name resembles, or that it denotes in the literature."""
        text = str(name)[:100]
        if shorthands := find_similar_names(text, self.shorthands, cutoff=0.75):
            return shorthands
        close_synonyms = get_close_matches(text, self.synonyms, n=1, cutoff=0.8)
        with_similar_synonym = [self.synonyms[synonym] for synonym in close_synonyms]
        from_literature = [*name_search.also_known_as(self.modules, text)]
        return from_literature[:3] or with_similar_synonym

    def __iter__(self) -> Iterator[str]:
        return iter(self.modules)

    def __len__(self) -> int:
        return len(self.modules)

    def __contains__(self, name: object) -> bool:
        return name in self.modules or name in self.synonyms

    def get(self, name: str, default: Any = None) -> Any:
        """Return an entry, or `default` for an unknown name. Unlike `[]`, this searches no files for a suggestion."""
        return self[name] if name in self or name in self._unlisted else default

    def __getitem__(self, name: str) -> T:
        """Import the entry's file and return its public object.

        Raises
        ------
        UnknownNameError
            If no entry has this name. The message lists the known names, and suggests a similar name if there is one.
        """
        module = self.file(name)
        (public,) = module.__all__
        entry: T = getattr(module, public)
        return entry

    def file(self, name: str) -> ModuleType:
        """Import an entry's file and return it.

        Raises
        ------
        UnknownNameError
            If no entry has this name. The message lists the known names, and suggests a similar name if there is one,
            or the entry that has this name in the literature.
        """
        if name in self._unlisted:
            return import_module(f"{self._packages[0]}.{name}")
        if name not in self:
            raise UnknownNameError(self.noun, name, self, meant=self.meant_by(name))
        return import_module(self.modules[self.listed_name(name)])

    def choose(self, choice: Any) -> Any:
        """Return the object that a choice stands for.

        Parameters
        ----------
        choice
            An object, which is returned unchanged; its class, for the default parameters; a text (``"ring"``,
            ``"ring(n=20)"``); or a mapping with the key ``name`` and the parameters. Some kinds of entries can be
            joined: ``"exponential(mean=2) + loss(p=0.1)"``.
            Some catalogues also accept objects made in Python. Parts that define behaviour can also be classes of
            agents, or mappings from parties to such classes.
        """
        chosen = self._choose(choice)
        # A part that wraps a class of agents has `stands_for`, the noun of its catalogue. If this is another noun, try
        # to convert the part, and check the result again.
        if getattr(type(chosen), "stands_for", self.noun) != self.noun:
            chosen = chosen.convert_to(self.noun)
        if getattr(type(chosen), "stands_for", self.noun) != self.noun:
            raise InputError(
                f"{chosen} is a class of agents that cannot be the {self.noun}",
                f"{advise_on_class(self.noun)}",
            )
        return chosen

    def _choose(self, choice: Any) -> Any:
        """Return the object for a choice, without checking that it belongs to this catalogue."""
        if isinstance(choice, Parameters):
            return choice
        if isinstance(choice, type) and issubclass(choice, Parameters):
            return choice()
        if isinstance(choice, str):
            return self._choose_by_text(choice)
        if isinstance(choice, Mapping):
            return self._choose_by_mapping(choice)

        is_agent_class = find_agent_class([choice], self.noun) is not None
        if is_agent_class:
            return choice.as_part(choice)
        if self._given is not None and isinstance(choice, self._given_type):
            return self._made(self._object_entry, **{self._given: choice})
        raise InputError(self._describe_invalid_choice(choice))

    def _choose_by_text(self, text: str) -> Any:
        # a mapping from parties to the user's classes, such as "{0: mine.py:Thief}"
        if text.lstrip().startswith("{") and ".py:" in text:
            mapping = text_to_value(text)
            if isinstance(mapping, Mapping):
                return self._choose_by_mapping(mapping)
        if self._given and (match := _GIVEN_OBJECT.fullmatch(text)):
            entry_name, object_label, parameter_text = match.groups(default="")
            _, _, parameters = parse_text_form(f"{entry_name}({parameter_text})")
            return self._made(entry_name, **{self._given: object_label}, **parameters)

        # Three kinds of objects are not cached. The first are classes of the user, which can change.
        may_name_user_class = ".py:" in text or bool(get_labelled_classes())
        # The second are entries for files that are made while they can still get further parameters (`is_complete` is
        # false). They have not yet read and checked their files.
        is_unread_file = not is_complete() and "file(" in text
        # The third wrap a graph from Python, such as shuffled(of=given(club#1a2b3c4d)), whose copies can differ.
        wraps_stored_graph = "given(" in text and "#" in text
        if may_name_user_class or is_unread_file or wraps_stored_graph:
            return self._read_parts(text)
        return self._read_cached_parts(text)

    def _choose_by_mapping(self, choice: Mapping[Any, Any]) -> Any:
        """Return the object for a name with parameters, or for the classes of agents of different parties."""
        name = choice.get("name")
        parameters = {str(key): value for key, value in choice.items() if key != "name"}
        has_default_party = "*" in choice  # this key stands for all parties that the mapping does not name
        if isinstance(name, type) and not has_default_party:  # a class stands in place of the name
            if issubclass(name, Parameters):
                return name(**parameters)
            return self._choose(name).but(**parameters)

        # If any value is a class of agents, the keys are parties.
        class_by_party = choice
        if has_default_party:
            class_by_party = {party: own_class(level) for party, level in choice.items()}
        agent_class = find_agent_class(class_by_party.values(), self.noun)
        if agent_class is not None:
            require_classes(class_by_party, self, self.noun)
            return agent_class.as_part(class_by_party)

        if isinstance(name, str):
            return self._made(name, **parameters)
        raise InputError(self._describe_invalid_choice(choice))

    def _describe_invalid_choice(self, choice: Any) -> str:
        """Return the forms in which an entry can be given."""
        message = (
            f"{quote_value(choice)} is not a valid {self.noun}: give its name, name(key=value, ...), "
            f"a mapping with 'name', or the {self.noun} itself"
        )
        if isinstance(choice, Mapping):
            message += "; to label the levels of a sweep, wrap the dict in accord.named(...)"
        if self.noun in BASE_CLASS_ADVICE:
            message += f"; for your own {self.noun}, {advise_on_class(self.noun)}"
        return message

    def _read_cached_parts(self, text: str) -> Any:
        """Return the same object for the same text. It is frozen, so it can be shared."""
        if text not in self._chosen:
            if len(self._chosen) >= _MAX_CACHED_TEXTS:
                self._chosen.clear()
            self._chosen[text] = self._read_parts(text)
        check_again(self._chosen[text])  # further checks may be in force since the object was cached
        return self._chosen[text]

    def _read_entry(self, text: str) -> Any:
        name, values, parameters = parse_text_form(text)
        return self._made(name, *values, **parameters)

    def _read_parts(self, text: str) -> Any:
        """Return the object for the text form of one entry, or of several that are joined with +."""
        parts = [self._read_entry(part) for part in split_outside_brackets(text, "+")]
        if len(parts) > _MAX_JOINED_PARTS:
            raise InputError(
                f"a {self.noun} can have at most {_MAX_JOINED_PARTS} parts, not {len(parts)}", "join fewer"
            )
        joined, *others = parts
        for part in others:
            if not hasattr(joined, "__add__"):
                raise InputError(
                    f"{quote_value(f'{joined} + {part}')}: a {self.noun} cannot be joined to another",
                    "choose one",
                )
            joined += part
        return joined

    def _made(self, name: str, /, *values: Any, **parameters: Any) -> Any:
        """Create the object of an entry, a label or a class of the user, with positional and named parameters."""
        if ".py:" in name and name not in OWN:
            raise InputError(
                f"{shorten_text(name)} is code that accord has not imported",
                f"import the class, and give the {self.noun} itself",
            )
        if name in GUESTS:
            raise InputError(f"{name} is a negotiator of NegMAS", f"write negmas(agent={name})")

        # `but` returns a copy of a part with other parameters.
        labelled = get_labelled_classes()
        entry: Any = labelled.get(name) or OWN.get(name) or self[name]
        if name in OWN and isinstance(entry, FunctionType):  # a function of the user can only build a network
            if self.noun != "network" or values:
                raise InputError(
                    f"{name} is a function, and is not part of a scenario except as network={name}"
                )
            return self.choose(entry).but(**parameters)
        if name in labelled and hasattr(entry, "as_part"):
            return self._choose(entry).but(**parameters)
        if hasattr(entry, "create_agents"):  # a class of agents
            return self._choose(entry)
        return entry(*values, **parameters)

    def option(self, default: str, description: str, title: str | None = None) -> Any:
        """Return a field whose value is an entry of this catalogue.

        `default` is the text form of the default entry. `title` names the field in figures and tables.
        """
        return Field(default, title=title, description=description)

    @property
    def choice(self) -> tuple[BeforeValidator, PlainSerializer, WithJsonSchema]:
        """Annotations of a field whose value is an entry of this catalogue.

        For example, write ``rule: Annotated[Rule, *rules.choice] = rules.option("linear", ...)``.
        """
        return (
            BeforeValidator(self.choose),
            PlainSerializer(lambda chosen: chosen.canonical()),
            WithJsonSchema({"type": "string", "title": self.noun, "examples": list(self)}),
        )

    @property
    def choice_or_none(self) -> tuple[BeforeValidator, PlainSerializer, WithJsonSchema]:
        """Annotations of a field whose value is an entry of this catalogue or None.

        Users type None as ``none``.
        """
        validator = BeforeValidator(lambda choice: None if _is_none(choice) else self.choose(choice))
        serializer = PlainSerializer(lambda chosen: None if chosen is None else chosen.canonical())
        schema = WithJsonSchema({"type": "string", "title": self.noun, "examples": ["none", *self]})
        return validator, serializer, schema


class FileCatalogue[T](Catalogue[T]):
    """A catalogue that also accepts paths to users' files.

    Parameters
    ----------
    package, noun, given, made, synonyms
        As for `Catalogue`.
    suffixes
        File suffixes in lower case. A text is a path if it ends in one of them, contains a path separator or is the
        path of an existing file, unless it is the text form of an entry, such as ``file(path=...)``.
    own
        Name of the entry that takes both paths and objects made in Python. By default, the entry ``file`` takes paths,
        and the entry ``given`` takes objects.
    frames
        Whether the unlisted entry ``frame`` takes data frames.
    """

    def __init__(
        self,
        package: str,
        noun: str,
        suffixes: Container[str],
        given: str | None = None,
        made: type = object,
        *,
        own: str | None = None,
        frames: bool = False,
        synonyms: Mapping[str, str] | None = None,
    ) -> None:
        super().__init__(
            package, noun, given=given, made=made, unlisted=("frame",) if frames else (), synonyms=synonyms
        )
        self._suffixes = suffixes
        self._file_entry = own or "file"
        self._object_entry = own or "given"

    def choose(self, choice: Any) -> Any:
        """Return the object that a choice stands for. For a path, this is the entry for files."""
        if isinstance(choice, os.PathLike) or (isinstance(choice, str) and self._is_path(choice)):
            return super().choose({"name": self._file_entry, "path": os.fspath(choice)})
        if "frame" in self._unlisted and hasattr(choice, "columns"):  # without importing pandas
            return super().choose({"name": "frame", "frame": choice})
        return super().choose(choice)

    def _is_path(self, text: str) -> bool:
        name, bracket, _ = text.partition("(")
        is_entry = name.strip() in self or (bracket and name.strip() in self._unlisted)
        if is_entry and (not bracket or text.rstrip().endswith(")")):
            return False  # the name of an entry, or its text form, but not "karate (1).csv"
        has_suffix = PurePath(text).suffix.lower() in self._suffixes
        has_separator = "/" in text or "\\" in text
        return has_suffix or has_separator or is_existing_permitted_file(text)


def _is_none(choice: Any) -> bool:
    return choice is None or (isinstance(choice, str) and choice.lower() == "none")
