"""The docstrings of all modules: their examples run, and every public method has or inherits one."""

import doctest
import inspect
import pkgutil
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path

import pytest
from accord.core.signatures import read_annotations, read_members

LAYERS = ("core", "agents", "models", "experiments", "analysis", "commands")
MODULES = ["accord"] + [
    module.name
    for layer in LAYERS
    for module in pkgutil.walk_packages(import_module(f"accord.{layer}").__path__, f"accord.{layer}.")
]


@pytest.mark.parametrize(
    "name", [name for name in MODULES if ">>>" in Path(find_spec(name).origin).read_text()]
)
def test_examples(name: str) -> None:
    flags = doctest.NORMALIZE_WHITESPACE | doctest.ELLIPSIS
    # as in a script, the classes of an example belong to the user, and not to accord
    failed, _ = doctest.testmod(import_module(name), optionflags=flags, extraglobs={"__name__": "__main__"})
    assert not failed, f"{failed} examples of {name} failed; see the report above"


def test_public_methods_have_or_inherit_a_docstring() -> None:
    kinds = {
        kind
        for name in MODULES
        for kind in list(vars(import_module(name)).values())
        if inspect.isclass(kind)
        and kind.__module__.startswith("accord.")
        and not kind.__name__.startswith("_")
    }
    assert not [
        f"{kind.__module__}.{kind.__name__}.{name}"
        for kind in kinds
        for name, method in read_members(kind).items()
        if not name.startswith("_")
        and name not in read_annotations(kind)  # a field
        and (inspect.isroutine(method) or isinstance(method, property))
        and not inspect.getdoc(getattr(kind, name))
    ]
