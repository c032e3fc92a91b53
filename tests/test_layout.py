"""The layout: the files in the package, the allowed imports, and the names of files."""

import ast
import re
import tomllib
from collections.abc import Iterator
from functools import cache
from graphlib import TopologicalSorter
from pathlib import Path

import accord
import mesa
import pytest
from accord.core.lazy import public_names

ROOT = Path(accord.__file__).resolve().parent
# a layer may import only itself and earlier layers
LAYERS = ("core", "agents", "models", "experiments", "analysis", "commands")
# the one exception: the methods that plot and summarise call `analysis`
DISPLAYS = (ROOT / "core/display.py", ROOT / "experiments/display.py")
AGENTS = ("negotiator", "server", "trader", "traitor")
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())


def sources() -> list[Path]:
    return sorted(file for folder in LAYERS for file in (ROOT / folder).rglob("*.py"))


def list_names_outside_hints(node: ast.AST) -> Iterator[str]:
    """Yield the names that code uses when it runs."""
    if isinstance(node, ast.Name):
        yield node.id
    if isinstance(node, ast.TypeAlias | ast.TypeVar):
        return
    hints = getattr(node, "annotation", None), getattr(node, "returns", None)
    for child in ast.iter_child_nodes(node):
        if child not in hints:
            yield from list_names_outside_hints(child)


def imports(file: Path, *, typing: bool = True) -> list[tuple[str, ...]]:
    """Return the absolute path of every import in a file of accord, with or without those for type checkers."""
    return [path for path, only in every_import(file) if typing or not only]


@cache
def every_import(file: Path) -> list[tuple[tuple[str, ...], bool]]:
    here = ("accord", *file.relative_to(ROOT).parts[:-1])
    found: list[tuple[tuple[str, ...], bool]] = []
    tree = ast.parse(file.read_text())
    used = {*list_names_outside_hints(tree)}
    for node in ast.walk(tree):
        if not isinstance(node, ast.Import | ast.ImportFrom):
            continue
        for alias in node.names:
            name = alias.asname or alias.name.partition(".")[0]
            is_for_hints = name == "*" or (bool(node.is_lazy) and name not in used)
            if isinstance(node, ast.Import):
                paths = [tuple(alias.name.split("."))]
            else:
                base = here[: len(here) - node.level + 1] if node.level else ()
                module = (*base, *(node.module.split(".") if node.module else ()))
                paths = [module, (*module, alias.name)]
            found += [(path, is_for_hints) for path in paths]
    return found


def test_layers_import_no_layer_above() -> None:
    allowed = {layer: LAYERS[: place + 1] for place, layer in enumerate(LAYERS)}
    wrong = {
        (str(file.relative_to(ROOT)), ".".join(path))
        for file in sources()
        for path in imports(file)
        if path[:1] == ("accord",)
        and path[1:2]
        and path[1] in LAYERS
        and path[1] not in allowed[file.relative_to(ROOT).parts[0]]
        and not (file in DISPLAYS and path[1] == "analysis")
    }
    assert not wrong


@pytest.mark.parametrize("file", DISPLAYS, ids=["core", "experiments"])
def test_displays_import_analysis_only_lazily(file: Path) -> None:
    found = [node for node in ast.walk(ast.parse(file.read_text())) if isinstance(node, ast.ImportFrom)]
    assert {bool(node.is_lazy) for node in found if (node.module or "").startswith("analysis")} == {True}


def test_no_lower_layer_names_a_module_of_analysis_in_a_string() -> None:
    files = [file for file in sources() if file.relative_to(ROOT).parts[0] in LAYERS[:4]]
    assert [file for file in files if re.search(r"import_module\([^)]*analysis", file.read_text())] == []


@cache
def subjects_used(file: Path, *, typing: bool = False) -> set[str]:
    """Return the folders and files of the same layer that a file imports, by default only at run time."""
    layer = file.relative_to(ROOT).parts[0]
    names = {path[2] for path in imports(file, typing=typing) if path[:2] == ("accord", layer) and path[2:]}
    # `from accord.models import Topology` imports the subject that defines `Topology`
    public = public_names(ROOT / layer / "__init__.py")
    return {subject_of(public.get(name, f".{name}").split(".")[1]) for name in names}


def subject_of(name: str) -> str:
    """The files of the Mesa agents and the folder with their base classes are one subject."""
    return "party" if name in AGENTS else name


@pytest.mark.parametrize("layer", ["agents", "models", "experiments", "analysis"])
def test_subjects_import_each_other_without_a_cycle(layer: str) -> None:
    graph: dict[str, set[str]] = {}
    for file in (ROOT / layer).rglob("*.py"):
        subject = subject_of(file.relative_to(ROOT / layer).parts[0].removesuffix(".py"))
        graph.setdefault(subject, set()).update(subjects_used(file) - {subject})
    TopologicalSorter(graph).prepare()  # raises a CycleError that contains the cycle


def test_the_folders_of_experiments_import_only_those_that_its_readme_lists_earlier() -> None:
    order = re.findall(r"(?m)^\| \[?`(\w+)/`", (ROOT / "experiments/README.md").read_text())
    assert set(order) == {file.parent.name for file in (ROOT / "experiments").glob("*/__init__.py")}
    wrong = {
        (str(file.relative_to(ROOT)), later)
        for place, folder in enumerate(order)
        for file in (ROOT / "experiments" / folder).rglob("*.py")
        for later in subjects_used(file) & {*order[place + 1 :]}
    }
    assert not wrong


@pytest.mark.parametrize("layer", LAYERS)
def test_files_import_each_other_without_a_cycle(layer: str) -> None:
    """This includes lazy imports. Those that only hints use may point back within a layer."""
    graph = {
        str(file.relative_to(ROOT)): {
            "/".join(path[1:]) + ".py"
            for path in imports(file, typing=False)
            if (ROOT.joinpath(*path[1:]).with_suffix(".py")).is_file()
        }
        for file in (ROOT / layer).rglob("*.py")
    }
    assert any(graph.values())
    TopologicalSorter(graph).prepare()


def test_the_files_directly_in_agents_are_the_agents() -> None:
    assert {file.stem for file in (ROOT / "agents").glob("*.py")} == {"__init__", "quorum", *AGENTS}
    for name in AGENTS:
        assert (
            getattr(accord.agents, "Dealer" if name == "trader" else name.title()).__module__
            == f"accord.agents.{name}"
        )


def test_few_files_of_models_are_outside_the_subjects_and_they_import_no_subject() -> None:
    files = [file for file in (ROOT / "models").glob("*.py") if file.name != "__init__.py"]
    subjects = {folder.name for folder in (ROOT / "models").iterdir() if folder.is_dir()} - {"mesa_bridge"}
    assert len(files) <= 8
    files += (ROOT / "models/mesa_bridge").glob("*.py")
    assert [file for file in files if subjects_used(file) & subjects] == []


def test_shared_code_of_models_names_no_subject_even_in_annotations() -> None:
    folders = {
        "deals",
        "files",
        "mesa_bridge",
        "networks",
        "openings",
        "parties",
        "placements",
        "spreadsheets",
    }
    subjects = {file.parent.name for file in (ROOT / "models").glob("*/__init__.py")} - folders
    files = [file for file in (ROOT / "models").glob("*.py") if file.name != "__init__.py"]
    for folder in folders:
        files += (ROOT / "models" / folder).rglob("*.py")
    named = {str(file.relative_to(ROOT)): subjects_used(file, typing=True) & subjects for file in files}
    assert {file: names for file, names in named.items() if names} == {}


def test_the_code_for_any_mesa_model_does_not_import_society() -> None:
    files = (ROOT / "models/mesa_model").glob("*.py")
    assert [file.name for file in files if "society" in subjects_used(file, typing=True)] == []


def test_one_file_has_the_private_names_of_mesa() -> None:
    """Only the migration of old pickles needs others."""
    model = mesa.Model(rng=1)
    parts = model, mesa.Agent(model), model._default_schedule, mesa.DataCollector()
    private = {name for part in parts for name in dir(part) if re.match(r"_[a-z]", name)}
    # accord's own classes have attributes with these names, too
    private -= {"_active", "_paused", "_rng", "_scenario", "_seed", "_start", "_stop", "_time"}
    use = re.compile(rf"""(?:[."']|def )({"|".join(private)})\b""")
    files = [file for file in sources() if file.parent.name != "old_pickles"]
    users = {str(file.relative_to(ROOT)) for file in files if use.search(file.read_text())}
    assert users == {"models/mesa_bridge/versions.py"}


def test_each_subject_exports_its_models() -> None:
    exported = {
        name: getattr(getattr(accord.models, file.parent.name), name)
        for file in (ROOT / "models").glob("*/__init__.py")
        for name, home in public_names(file).items()
        if home.startswith("..catalogue.")
    }
    # the model `deadlock` is one file, and has no folder
    assert exported == {
        model.__name__: model for name, model in accord.models.models.items() if name != "deadlock"
    }


def test_the_files_that_introduce_packages_are_short() -> None:
    """Imports and docstrings do not count."""
    definitions = {
        str(file.relative_to(ROOT)): sum(
            len(ast.unparse(node).splitlines())
            for node in ast.parse(file.read_text()).body
            if isinstance(node, ast.ClassDef | ast.FunctionDef)
        )
        for file in sources()
        if file.name == "__init__.py"
    }
    assert {file: lines for file, lines in definitions.items() if lines > 25} == {}


def test_files_with_the_same_role_have_the_same_name() -> None:
    table = re.findall(
        r"^\| `(\w+\.py)` \|.*\| (.*) \|$", (ROOT / "CONTRIBUTING.md").read_text(), re.MULTILINE
    )
    assert {role for role, _ in table} == {"base.py", "setup.py", "judge.py", "robustness.py", "batch.py"}
    files = [ROOT / folder / role for role, folders in table for folder in re.findall(r"`([\w/]+)`", folders)]
    assert [str(file) for file in files if not file.exists()] == []


def test_layers_are_imported_as_parts_of_accord() -> None:
    # `import models` would create a second copy of every class
    wrong = [file for file in sources() if any(path[:1] and path[0] in LAYERS for path in imports(file))]
    assert not wrong


def test_nothing_at_the_root_ships_by_accident() -> None:
    # every *.py file next to __init__.py becomes part of the package
    assert {file.name for file in ROOT.glob("*.py")} == {"__init__.py", "__main__.py"}


def test_every_file_of_the_package_is_shipped() -> None:
    # a missing file works in an editable installation, but not in a wheel
    patterns = PROJECT["tool"]["setuptools"]["package-data"]["accord"]
    shipped = {file for pattern in patterns for file in ROOT.glob(pattern)}
    assert {file for file in shipped if file.suffix == ".py"} == set(sources())
    assert not [file for file in sources() if not file.with_name("__init__.py").exists()]


def test_the_version_is_said_once() -> None:
    assert PROJECT["project"]["version"] == accord.__version__
    assert f"## {accord.__version__}" in (ROOT / "CHANGELOG.md").read_text()
    assert f"version: {accord.__version__}" in (ROOT / "CITATION.cff").read_text()


def test_the_description_of_the_package_has_no_relative_links() -> None:
    description = PROJECT["project"]["readme"]["text"]
    assert not re.findall(r'(?:\]\(|src="|href=")(?!https://)\S+', description)


def test_each_lower_bound_is_the_tested_version() -> None:
    project = PROJECT["project"]
    lists = project["dependencies"], *project["optional-dependencies"].values()
    lists += tuple(PROJECT["dependency-groups"].values())
    requirements = [entry for entries in lists for entry in entries if isinstance(entry, str)]
    bounds = dict(re.findall(r"(?m)^([\w-]+)(?:\[\w+\])?>=([\d.]+)", "\n".join(requirements)))
    tested = dict(re.findall(r"(?m)^([\w-]+)[=>]=([\d.]+)", (ROOT / "constraints.txt").read_text()))
    assert len(bounds) == len({*requirements})
    assert bounds == {name: tested.get(name) for name in bounds}


def test_the_version_of_python_is_the_same_everywhere() -> None:
    version = (ROOT / ".python-version").read_text().strip()
    assert PROJECT["project"]["requires-python"] == f">={version}"
    assert f"PYTHON_VERSION = {version}\n" in (ROOT / "Makefile").read_text()
    assert f'python: "{version}"' in (ROOT / ".readthedocs.yaml").read_text()


def test_names_of_files_and_folders_are_specific() -> None:
    empty = re.compile(r"utils?|helpers?|common|misc|base_.*|.*manager.*")
    assert not [
        file for file in sources() if any(empty.fullmatch(part) for part in (file.stem, *file.parts[-2:-1]))
    ]


def test_no_path_of_a_machine_and_no_address_of_a_registry() -> None:
    forbidden = re.compile(r"/(?:root|home|work|tmp)/|pypi\.org|index-url", re.IGNORECASE)
    files = [
        *sources(),
        *ROOT.glob("*.md"),
        *ROOT.glob("docs/*.md"),
        ROOT / "Makefile",
        ROOT / "constraints.txt",
    ]
    assert not [str(file) for file in files if forbidden.search(file.read_text())]


def test_the_source_distribution_contains_what_the_readme_links_to() -> None:
    included = (ROOT / "MANIFEST.in").read_text().split()
    links = re.findall(r"\]\((?!https?:)([^)#]+)", (ROOT / "README.md").read_text())
    assert links
    assert {Path(link).parts[0] for link in links} <= {*included, "LICENSE"}


def test_the_hooks_use_the_tested_version_of_ruff() -> None:
    (pinned,) = re.findall(r"(?m)^ruff==\S+", (ROOT / "constraints.txt").read_text())
    assert f"[{pinned}]" in (ROOT / ".pre-commit-config.yaml").read_text()


def test_only_a_result_follows_the_chain_of_its_selections() -> None:
    """Other code calls `_find_whole`, because `_whole` can be a selection itself."""
    readers = {file.name for file in sources() if re.search(r"\._whole\b", file.read_text())}
    assert readers == {"result.py", "stored_frames.py"}
