"""The text of docs/api.md: all public names by task, with their signatures and the first sentences of their docstrings.

The public names are those that the packages in `PACKAGES` export. The module that defines a name determines its task.
The top-level names also have pages in docs/api/, with their whole docstrings.
"""

import ast
import inspect
import re
from collections.abc import Iterator
from importlib import import_module
from itertools import pairwise
from pathlib import Path
from pkgutil import iter_modules
from types import ModuleType
from typing import Any

from accord.agents.party.base import Party
from accord.agents.party.dealing import hooks
from accord.core.catalogue import Catalogue
from accord.core.lazy import public_names
from accord.core.parameters import Parameters, is_of_accord
from accord.models.catalogue import models

from .catalogue_pages import parameter_table
from .docstrings import markdown
from .signatures import signature_of

__all__ = ["PACKAGES", "api_page", "detail_pages", "exports"]

_BELOW = {
    "agents": "bargaining language settlement",
    "models": "networks market matching dispatch",
    "experiments": "",
    "analysis": "measures figures theory browser",
}
PACKAGES = [
    "accord",
    *(f"accord.{layer}" for layer in _BELOW),
    *(f"accord.{layer}.{name}" for layer, names in _BELOW.items() for name in names.split()),
]

_INTRODUCTION = """\
# Python API

This page lists all public names by task. A base class lists the methods that your subclass defines.
`help(accord.sweep)` shows the whole description of a name. The [promise to programs](upgrading.md#two-promises) covers
these names, their parameters and the attributes that the manual describes. All other names are internal and can move.
`make generate` writes this page from the code.

All parameters of a model are optional and are given by name. Every model also has the parameters and methods of
`AgreementModel`. Most parts need no import, because a text stands for them: `rule="w-msr(f=2)"`.

Editors complete the parameters of models and mark misspelt ones. If your subclass of a built-in model adds a parameter,
mypy accepts it only in a scenario: `Mine(Mine.Scenario(extra=2))`.
"""
_TASKS = {
    # title: the modules whose names belong to the task. If several fit a name, the longest one decides.
    "Run a model": "models.catalogue models.agreement analysis.reports.explaining",
    "Read a verdict": "models.verdict",
    "Sweep parameters": "experiments",
    "Read and draw results": "experiments.result experiments.reading analysis",
    "Ask a question": "analysis.questions experiments.model_checking",
    "Check and share results": "experiments.sharing experiments.replays experiments.maintenance",
    "Write an agent": "agents.party agents.negotiator agents.trader agents.server agents.traitor "
    "agents.merkle.ledger experiments.environments agents.language",
    "Handle errors": "core.errors",
    "Build networks": "models.networks",
    "Compare with theory": "analysis.theory models.matching models.dispatch.economic_dispatch",
    "Extend negotiations": "agents.bargaining models.bargaining",
    "Extend markets": "agents.market agents.exchange agents.reputation agents.settlement models.market "
    "models.exchange models.deals models.dispatch",
    "Extend opinions and traitors": "agents.opinions agents.conducts models.openings models.placements",
    "Extend protocols and ledgers": "agents.messages agents.stores agents.merkle agents.mechanisms "
    "agents.quorum models.messages models.stores",
    "Extend other models, or write one": "core agents models",
}
_MEMBERS = {
    "accord.Result": "open runs steps parties deals offers failed select only changes to_pandas summary plot latex "
    "robustness tolerance report replay shrink",
    "accord.Society": "links meetings rewire hear spread imitate",
    "accord.Study": "run",
    "accord.agents.Party": "say send decide data random rng",
    "accord.agents.Conduct": "quote puppet claim honours plan keeps accuses",
    "accord.agents.Mechanism": "learn announce relay commit",
    "accord.agents.Entry": "say",
    "accord.models.AgreementModel": "run step verdict outcome scenario plot",
}
"""The attributes and methods that users need."""
_HOOKS = {  # the methods that accord calls if an agent has them, each with its classes and its meaning
    "name_price(turn)": ("Buyer Seller Dealer", "Return a bid or an ask in a market, or None for no quote."),
    "deals_with(partner)": ("Buyer Seller Dealer", "Return whether to trade with a partner in this period."),
    "answer_offer(turn)": ("Negotiator", 'Return an offer in a negotiation, "accept" or "leave".'),
    "honours(deal)": ("Traitor", "Return whether to keep a deal."),
    "remember_deal(deal)": ("Buyer Seller Dealer Negotiator", "Learn from a deal or a failed session."),
    "step()": ("Negotiator Server Client General Traitor", "Change the opinion, or send messages."),
}
_INTERNAL = ("halves", "matrix_cache")  # modules in the folder of the theory that state no result


def _public() -> dict[str, tuple[str, Any]]:
    """Return the module and the object of each public name, by its shortest path."""
    found: dict[tuple[str, int], tuple[str, str, Any]] = {}
    for package in map(import_module, PACKAGES):
        for name, home in exports(package).items():
            value = getattr(package, name)
            if isinstance(value, ModuleType):
                home = value.__name__
            elif (inspect.isclass(value) or inspect.isfunction(value)) and "accord." in value.__module__:
                home = value.__module__
            found.setdefault((name, id(value)), (f"{package.__name__}.{name}", home, value))
    return {path: (home, value) for path, home, value in found.values()}


def exports(package: ModuleType) -> dict[str, str]:
    """Return the public names of a package, with the modules from which it imports them."""
    here = package.__name__
    if here == "accord.analysis.theory":
        return {each.name: here for each in iter_modules(package.__path__) if each.name not in _INTERNAL}
    if "__getattr__" not in vars(package):
        return dict.fromkeys(package.__all__, here)
    names = {name: here + home for name, home in public_names(Path(str(package.__file__))).items()}
    own = {model.__name__: here for model in models.values()} if here == "accord.models" else {}
    # below the layers, `from . import solutions` makes a module public
    modules = (
        re.findall(r"from \. import (\w+) as", inspect.getsource(package)) if here.count(".") == 2 else ()
    )
    return names | own | dict.fromkeys(modules, here)


def api_page() -> str:
    """Return the page as Markdown."""
    rows: dict[str, list[str]] = {title: [] for title in _TASKS}
    for path, (home, value) in sorted(_public().items(), key=_order):
        task = max(
            (len(module), title)
            for title, modules in _TASKS.items()
            for module in modules.split()
            if f"{home}.".startswith(f"accord.{module}.")
        )[1]
        rows[task] += _rows(path, home, value)
    links = [f"- [{title}](#{title.lower().replace(',', '').replace(' ', '-')})" for title in rows]
    sections = [f"\n## {title}\n\n" + "\n".join(lines) for title, lines in rows.items()]
    return "\n".join([_INTRODUCTION, *links, *sections]) + "\n"


def _order(entry: tuple[str, tuple[str, Any]]) -> tuple[int, str, bool, str]:
    """Sort short paths first. In a package, functions come before classes."""
    package, _, name = entry[0].rpartition(".")
    return package.count("."), package, name[0].isupper(), name


def _rows(path: str, home: str, value: Any) -> Iterator[str]:
    """Yield the list item of a name, and those of its members."""
    names = (
        [name for name in getattr(value, "__all__", ()) if name.islower()] if inspect.ismodule(value) else []
    )
    content = f" It has {', '.join(f'`{name}`' for name in names)}." if names else ""
    content += f" [Details](api/{value.__name__}.md)." if _has_page(path, value) else ""
    yield f"- `{path}{signature_of(value)}`: {_sentence(_docstring(path, home, value))}{content}"
    yield from (f"  {item}" for item in _to_define(value))
    for name in _MEMBERS.get(path, "").split():
        member = getattr(value, name)
        yield f"  - `.{name}{signature_of(member)}`: {_sentence(inspect.getdoc(member) or '')}"


def _to_define(value: Any) -> Iterator[str]:
    """Yield a list item for each method that a subclass must define, and for each hook of a class of agents."""
    for name in sorted(value.__abstractmethods__) if inspect.isabstract(value) else ():
        member = getattr(value, name)
        yield f"- Must define `{name}{signature_of(member)}`: {_sentence(inspect.getdoc(member) or '')}"
    for hook, (classes, meaning) in _HOOKS.items():
        if inspect.isclass(value) and issubclass(value, Party) and value.__name__ in classes.split():
            yield f"- Can define `{hook}`: {meaning}"


def _has_page(path: str, value: Any) -> bool:
    return callable(value) and (path.count(".") == 1 or value is Party)


def detail_pages() -> dict[str, str]:
    """Return the pages with whole docstrings as Markdown, by file name."""
    named = {path: value for path, (_, value) in _public().items() if _has_page(path, value)}
    blocks = {value.__name__: filter(None, _details(path, value)) for path, value in named.items()}
    return {f"api/{name}.md": "\n\n".join(page) + "\n" for name, page in blocks.items()}


def _details(path: str, value: Any) -> Iterator[str]:
    """Yield the blocks of the page on a function or class."""
    yield from (f"# {path}", f"`{path}{signature_of(value)}`", markdown(inspect.getdoc(value) or ""))
    yield from (parameter_table(value), "\n".join(_to_define(value)))
    bases = [base for base in getattr(value, "__mro__", ()) if is_of_accord(base)]
    if value.__module__ == hooks.__module__:
        yield "The [agent interface](../agent-interface.md#methods-for-deals) explains its attributes."
    if Party in bases[1:]:
        yield "It also has the attributes and methods of [Party](Party.md). [Write agents](../agents.md) has examples."
        bases = bases[: bases.index(Party)]
    for name in sorted({name for base in bases if base is not Parameters for name in vars(base)}):
        member = inspect.getattr_static(value, name)
        is_of_list = hasattr(list, name) and issubclass(value, list)  # it needs no second description
        if name[0] != "_" and not is_of_list and (inspect.isroutine(member) or isinstance(member, property)):
            yield f"## {name}\n\n`.{name}{signature_of(getattr(value, name))}`"
            yield markdown(inspect.getdoc(getattr(value, name)) or "")


def _docstring(path: str, home: str, value: Any) -> str:
    """Return the description of a name. For a variable, this is the text below its assignment."""
    if isinstance(value, Catalogue):
        return f"The catalogue that has each {value.noun} by name."
    if is_of_accord(type(value)) or inspect.ismodule(value) or str(getattr(value, "__module__", "")) == home:
        return inspect.getdoc(value) or ""
    module = import_module(home)
    body = ast.parse(inspect.getsource(vars(module).get("_base", module))).body
    for statement, below in pairwise(body):
        if isinstance(statement, ast.Assign) and path.endswith(f".{ast.unparse(statement.targets[0])}"):
            if isinstance(below, ast.Expr):
                return str(ast.literal_eval(ast.unparse(below)))
            return f"The type `{ast.unparse(statement.value)}`."
    raise LookupError(f"{path} has no description")


def _sentence(docstring: str) -> str:
    """Return the first sentence of a docstring, as Markdown."""
    paragraph = " ".join(docstring.partition("\n\n")[0].split()).replace("``", "`")
    return re.split(r"(?<=[^A-Z]\.)(?<! al\.) (?=[A-Z`])", re.sub(r" \[\d+\]_", "", paragraph))[0]
