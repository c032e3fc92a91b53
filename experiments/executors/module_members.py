"""The members of the user's modules: which of them some code needs, and their checksums.

A *member* is a global of such a module, or an attribute of one of its classes.
"""

import dis
import sys
from collections.abc import Iterator
from functools import cached_property
from types import CodeType, FunctionType, GetSetDescriptorType, MemberDescriptorType, ModuleType
from typing import Any

from ...core.closures import read_closure_variables
from ...core.code_owners import is_user_code
from ...core.pickling import is_importable
from ...core.signatures import read_members
from ..user_code.loaded_code import function_checksum
from ..user_code.value_checksums import compute_value_checksum

__all__ = [
    "DEFINITION",
    "IMMUTABLE",
    "Key",
    "Search",
    "is_shared",
    "member_checksum",
    "members_of",
    "owner_of",
]

Key = tuple[str, ...]  # a module, perhaps classes, and the name of a member
DEFINITION = ""  # the name of the member that has the bases and fields of a class; it cannot be replaced
IMMUTABLE = (str, bytes, int, float, complex, tuple, frozenset, type(None), type, ModuleType)


class Search:
    """Collects the modules that some code needs.

    `caches` has the names of its cached functions with entries, and says whether each reads variables of a script.
    """

    def __init__(self) -> None:
        self.caches: dict[str, bool] = {}
        self._modules: set[str] = set()
        self._names: set[str] = set()
        self._texts: set[str] = set()
        self._seen: set[CodeType] = set()

    def add(self, thing: Any) -> None:
        """Note the module of a class or a function, a module itself, or the imports of a code object."""
        if isinstance(thing, ModuleType):
            self._modules.add(thing.__name__)
        elif isinstance(thing, type | FunctionType):
            self._modules.add(str(thing.__module__))
        elif isinstance(thing, CodeType) and thing not in self._seen:
            self._seen.add(thing)
            texts = {part for part in thing.co_consts if isinstance(part, str)}
            self._names.update(thing.co_names)
            self._texts |= texts if {"environ", "getenv"} & {*thing.co_names} else set()
            self._modules |= texts if "import_module" in thing.co_names else set()
            self._modules |= {
                step.argval for step in dis.get_instructions(thing) if step.opname == "IMPORT_NAME"
            }
            for part in thing.co_consts:
                self.add(part)

    def modules(self) -> set[str]:
        """Return the user's modules among them, with their packages, and the modules in these that the code names."""
        found, waiting = set(), [*self._modules]
        while waiting:
            name = waiting.pop()
            if name not in found and is_shared(name):
                found.add(name)
                waiting.append(name.rpartition(".")[0])
                if hasattr(sys.modules[name], "__path__"):
                    waiting += [f"{name}.{part}" for part in self._names]
        return found

    def variables(self) -> list[str]:
        """Return the texts that can name environment variables. Workers have their own numbers of threads."""
        return sorted(text for text in self._texts if text.isupper() and not text.endswith("_NUM_THREADS"))


def is_shared(name: str) -> bool:
    """Return whether a module is the user's, and is imported by this process and by workers."""
    module = sys.modules.get(name)
    if module is None or not is_importable(name):
        return False
    if getattr(getattr(module, "__spec__", None), "_initializing", False):  # its import starts the sweep
        return False
    # a package without `__init__.py` has no file
    return is_user_code(name) and bool(vars(module).get("__file__") or vars(module).get("__path__"))


def members_of(owner: Any, key: Key) -> Iterator[tuple[Key, Any]]:
    """Yield the members of a module or a class, and of the classes that it defines."""
    if isinstance(owner, type):
        fields = vars(owner).get("__pydantic_fields__", {}).items()
        defaults = [(name, field.default, field.default_factory) for name, field in fields]
        hooks = vars(owner).get("__pydantic_decorators__")
        kinds = getattr(hooks, "__slots__", ())
        validators = [hook.func for kind in kinds for hook in getattr(hooks, kind).values()]
        yield (*key, DEFINITION), [owner.__bases__, defaults, validators]
    for name, value in read_members(owner).items():
        is_internal = name == "_abc_impl" or (name.startswith("__") and name.endswith("__"))
        is_slot = isinstance(value, MemberDescriptorType | GetSetDescriptorType)
        if isinstance(value, FunctionType) or not (
            is_internal or is_slot or _is_imported(key[0], name, value)
        ):
            yield (*key, name), value
            if isinstance(value, type) and (value.__module__, value.__qualname__) == (
                key[0],
                ".".join((*key[1:], name)),
            ):
                yield from members_of(value, (*key, name))


def _is_imported(module: str, name: str, value: Any) -> bool:
    """Return whether a value is a module of its package, or an object of a library, such as `os.environ`."""
    if isinstance(value, IMMUTABLE):
        return isinstance(value, ModuleType) and value.__name__ == f"{module}.{name}"
    # `vars` would load lazy modules
    plain = [other for other in sys.modules.copy().values() if type(other) is ModuleType]
    return any(vars(other).get(name) is value and not is_user_code(other.__name__) for other in plain)


def owner_of(key: Key) -> Any:
    """Return the module or the class that has a member."""
    owner = sys.modules.get(key[0])
    for name in key[1:-1]:
        owner = getattr(owner, name, None)
    return owner


def member_checksum(member: Any, search: Search | None = None) -> str:
    """Return a checksum of a member that includes the loaded code of the user's functions in it."""
    checksums, seen, waiting = [], dict[int, Any](), [member]
    while waiting:
        found: list[Any] = []
        checksums.append(compute_value_checksum(_content(waiting.pop()), found.append))
        for thing in found:
            if isinstance(thing, type | FunctionType | ModuleType) and id(thing) not in seen:
                seen[id(thing)] = thing
                if search is not None:
                    search.add(thing)
                waiting.append(_identity(thing))
    return compute_value_checksum([checksums[0], {*checksums}])


def _content(member: Any) -> Any:
    """Return the functions in a descriptor, and other members as they are."""
    if isinstance(member, property):
        return [member.fget, member.fset]
    if isinstance(member, cached_property):
        return member.func
    return member.__func__ if isinstance(member, classmethod) else member


def _identity(thing: type | FunctionType | ModuleType) -> Any:
    """Return what distinguishes a class, a function or a module from others with its name."""
    if isinstance(thing, ModuleType):
        return thing.__name__
    if isinstance(thing, type):  # after a reload, its module has another class with this name
        key = (str(thing.__module__), *thing.__qualname__.split("."))
        return [key, owner_of((*key, "")) is thing]
    home = sys.modules.get(thing.__globals__.get("__name__", ""))
    if home is not None and not is_user_code(home.__name__):
        return [thing.__module__, vars(thing).get("__wrapped__")]
    return [
        thing.__name__,
        function_checksum(thing.__code__),
        thing.__defaults__,
        thing.__kwdefaults__,
        read_closure_variables(thing),
        vars(thing),
    ]
