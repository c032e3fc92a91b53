"""Options and arguments that several commands share, and the levels of factors that they contain."""

import re
from collections.abc import Callable
from pathlib import Path
from typing import Annotated, Any
lazy from tempfile import TemporaryFile

import typer
from accord.analysis.reports.catalogue_entries import load_catalogue
from accord.core.errors import InputError, quote_value
lazy from accord.commands.commas import check_commas
lazy from accord.core.permissions import is_existing_permitted_file
lazy from accord.core.text_form import outermost
lazy from accord.experiments.designs.levels import format_text_argument, read_levels
lazy from accord.experiments.designs.own_levels import import_classes_and_rename_levels
lazy from accord.experiments.designs.sampling import METHODS, read_range
lazy from accord.experiments.folders.links import check_destination
lazy from accord.experiments.storage.manifest import peek_at_manifest
lazy from accord.experiments.storage.revisions import has_other_revision, name_first_version
lazy from accord.experiments.user_code.own_parts import import_named_negmas_negotiators

__all__ = [
    "Budget",
    "Cluster",
    "Code",
    "Control",
    "Design",
    "DryRun",
    "Interval",
    "Model",
    "ModelName",
    "MoreSettings",
    "Most",
    "Out",
    "Overwrite",
    "PartOption",
    "Points",
    "Replicates",
    "SeedOption",
    "Settings",
    "TimeLimit",
    "Until",
    "Where",
    "Workers",
    "budget_of",
    "check_sweep",
    "check_writable",
    "completing",
    "condition_of",
    "items_of",
    "levels_of",
    "nested_levels_of",
    "single_levels_of",
    "widths_of",
    "with_own_parts",
]

_RANGE_WITHOUT_STEP = re.compile(r"-?\d+(\.\d+)?\.\.-?\d+(\.\d+)?")


# A factor is a parameter of a model, and its levels are the values that the user gives it. In the functions below,
# `settings` has the values of --set, and `more` has the settings that were written without it.


def completing(kind: str) -> Any:
    """Return the function that completes the names of a kind of entry in the shell."""

    def names(incomplete: str) -> list[str]:
        return [name for name in load_catalogue(kind) if name.startswith(incomplete)]

    return names


ModelName = Annotated[
    str,
    typer.Argument(
        help="Name of a model, or FILE.py:CLASS for your own model.", autocompletion=completing("model")
    ),
]
Settings = Annotated[
    list[str] | None,
    typer.Option(
        "--set",
        metavar="FACTOR=LEVELS",
        help='One or more levels (values) of a factor (a parameter of the model): "traitors=0,1,2" or traitors=0..4 or '
        'discount=0.5..0.9..0.1 or "network=ring(n=9)". If only some combinations have the factor, add a condition: '
        '"conduct=silent,random if traitors > 0". A string or a path with a comma needs quotes of its own: '
        "\"tactic.role='Be tough, but fair.'\".",
    ),
]
MoreSettings = Annotated[
    list[str] | None, typer.Argument(metavar="FACTOR=LEVELS", help="The same as --set FACTOR=LEVELS.")
]
Design = Annotated[
    str | None,
    typer.Option(
        metavar="NAME|FILE.csv",
        help="The points to run: grid (all combinations of levels, the default), paired (first levels, second levels, "
        "...), a sample (such as random, latin-hypercube or sobol), or a table with a column for each factor, such as "
        'points.csv or "file(path=points.xlsx, sheet=2)". '
        "Samples accept ranges such as tolerance=0.001..0.1 or network.n=10..1000..log.",
    ),
]
Points = Annotated[
    int | None, typer.Option(metavar="N", min=1, help="Number of points of a sample, such as --design sobol.")
]
Where = Annotated[
    list[str] | None,
    typer.Option(
        metavar="EXPR",
        help="Run only the combinations of levels that satisfy this expression, such as "
        '"traitors <= f". If you repeat this option, all expressions must hold. A name with a dot needs backquotes, '
        "and the expression then needs single quotes in all shells except cmd.exe.",
    ),
]
Control = Annotated[
    list[str] | None,
    typer.Option(
        metavar="FACTOR=LEVEL",
        help="Compare each run with the same run at this level, such as conduct=honest. The column `control` of the "
        "results has the number of this control run.",
    ),
]
Replicates = Annotated[
    int | None, typer.Option(metavar="N", min=1, help="Number of runs with each combination of levels.")
]
SeedOption = Annotated[int | None, typer.Option(metavar="N", min=0, help="Random seed.")]
Workers = Annotated[int, typer.Option(metavar="N", min=1, help="Number of parallel processes.")]
Cluster = Annotated[
    str | None,
    typer.Option(
        metavar="ADDRESS",
        help="Compute the runs on the Dask cluster whose scheduler has this address, such as tcp://10.0.0.1:8786.",
    ),
]
Out = Annotated[
    Path | None,
    typer.Option(
        metavar="FOLDER",
        help="Folder for the results. If it already contains runs of this sweep, only the missing runs are computed.",
    ),
]
Overwrite = Annotated[
    bool,
    typer.Option(
        "--overwrite",
        help="If the folder has results, rename it to FOLDER.old-N and compute all runs afresh. Nothing is deleted.",
    ),
]
PartOption = Annotated[
    str | None,
    typer.Option(
        metavar="K/N",
        help="Run only part K of N, for example in a job array. The results are then in a folder inside FOLDER, and "
        "accord merge FOLDER combines all parts.",
    ),
]
Until = Annotated[
    list[str] | None,
    typer.Option(
        metavar="OUTCOME=WIDTH",
        help="Add replicates until the 95 % interval of this outcome's mean is at most this wide at each point, "
        "such as steps=2. --replicates is the number in the first round. You can repeat this option.",
    ),
]
Interval = Annotated[
    str,
    typer.Option(
        metavar="auto|t",
        help="With auto, intervals of shares are padded to allow for a rare collapse. Use t for plain t intervals.",
    ),
]
Most = Annotated[
    int | None,
    typer.Option(metavar="N", min=1, help="With --until: maximum number of replicates. Default: 1000."),
]
Budget = Annotated[
    list[str] | None,
    typer.Option(
        metavar="UNIT=N",
        help="Budget for calls to language models, such as requests=500 or tokens=1e6. You can give both.",
    ),
]
DryRun = Annotated[
    bool,
    typer.Option(
        "--dry-run",
        help="Only show the first prompt for a language model, and estimate the number of requests.",
    ),
]
TimeLimit = Annotated[
    float | None, typer.Option(metavar="SECONDS", help="Stop any run that takes longer than this.")
]

Code = Annotated[
    list[Path] | None,
    typer.Option(
        metavar="FILE.py",
        help="A file with the classes or functions that the sweep got in Python. It is needed if they come from a "
        "script or a notebook, have changed, or have not run on this machine. You can repeat this option.",
    ),
]
Model = Annotated[
    str | None,
    typer.Option(
        metavar="FILE.py:CLASS",
        help="Your own model, if it computed the results. It is then needed for run files, for ODD descriptions, for "
        "figures that repeat runs, and if its code has changed or you have not run it on this machine.",
    ),
]


def levels_of(
    settings: list[str] | None, more: list[str] | None, design: Any = None, *, is_search: bool = False
) -> dict[str, Any] | None:
    """Return the levels of each factor that the user set; None if there are none.

    In a sample or a search, ranges such as "0.1..0.9" stay texts.
    """
    read_range = _find_range_reader(design)
    levels: dict[str, Any] = {}
    for setting in [*(settings or []), *(more or [])]:
        factor, equals, text = setting.partition("=")
        factor = factor.strip()
        if not (equals and factor and text.strip()):
            raise InputError(
                f"{quote_value(setting)} is not a setting", "write FACTOR=LEVELS, such as traitors=0,1,2"
            )
        if factor in levels:
            raise InputError(f"{factor} is set twice", "write all its levels in one setting")
        is_searched_range = is_search and _RANGE_WITHOUT_STEP.fullmatch(text)
        if is_searched_range or (read_range is not None and read_range(factor, text)):
            levels[factor] = text
            continue
        levels[factor] = list(read_levels(text, factor))
        check_commas(factor, text)
    return levels or None


def items_of(lists: list[str] | None) -> list[str]:
    """Return the items of an option that takes a list with commas, and can be repeated."""
    texts = lists or []
    return [item.strip() for text in texts for item in text.split(",")]


def condition_of(conditions: list[str] | None) -> str | None:
    """Join the conditions of a repeated option with "and". Return None if there are none."""
    distinct = list(dict.fromkeys(conditions or ()))
    if len(distinct) > 1:
        return " and ".join(f"({text})" for text in distinct)
    return distinct[0] if distinct else None


def budget_of(limits: list[str] | None) -> dict[str, float]:
    """Return the limits that the user set, by their units."""
    pairs = [limit.partition("=") for limit in limits or ()]
    try:
        return {unit.strip(): float(amount) for unit, _, amount in pairs}
    except ValueError:
        raise InputError("--budget needs a unit and a number, such as requests=500 or tokens=1e6") from None


def widths_of(until: list[str] | None) -> dict[str, float] | None:
    """Return the widths of intervals that the user set; None if there are none."""
    widths = {}
    for text in until or ():
        outcome, _, width = text.partition("=")
        try:
            widths[outcome.strip()] = float(width)
        except ValueError:
            raise InputError(
                f"{quote_value(text)} is not a width", "write OUTCOME=WIDTH, such as steps=2"
            ) from None
    return widths or None


def _find_range_reader(design: Any) -> Callable[[str, str], Any] | None:
    """Return the function that reads ranges, if the design draws samples from ranges; None for other designs.

    The function takes a factor and a text, and returns None if the text lists levels.
    """
    if design in (None, "grid", "paired"):
        return None
    return read_range if design in METHODS else None


def nested_levels_of(
    settings: list[str] | None, more: list[str] | None, design: Any = None
) -> tuple[dict[str, Any] | None, dict[str, Any] | None]:
    """Return the levels of the factors without a condition, and the levels of the other factors by their condition.

    Each of the two results is None if there are no such factors.

    >>> nested_levels_of(["traitors=0,1", "conduct=silent if traitors > 0"], None)
    ({'traitors': [0, 1]}, {'traitors > 0': {'conduct': ['silent']}})
    """
    unconditional: list[str] = []
    settings_by_condition: dict[str, list[str]] = {}
    all_settings = [*(settings or []), *(more or [])]
    factors = [setting.partition("=")[0].strip() for setting in all_settings]
    for setting in all_settings:
        bare_setting, condition = _split_off_condition(setting, factors)
        if condition is None:
            unconditional.append(setting)
        else:
            settings_by_condition.setdefault(condition, []).append(bare_setting)
    nested = {condition: levels_of(texts, None) for condition, texts in settings_by_condition.items()}
    return levels_of(unconditional, None, design), nested or None


def _split_off_condition(setting: str, factors: list[str]) -> tuple[str, str | None]:
    """Return a setting without its condition, and the condition or None. An "if" in quotes or brackets is text."""
    factor, _, text = setting.partition("=")
    try:
        if_index = outermost(setting).rfind(" if ")  # `outermost` masks everything in quotes and brackets
    except InputError:  # the levels or the condition later raise an error with a clearer message
        if_index = setting.rfind(" if ")
    if if_index < 0 or is_existing_permitted_file(text):  # the name of a file can contain " if "
        return setting, None

    condition = setting[if_index + len(" if ") :].strip()
    # A real condition has a comparison, the word True, or the name of a factor.
    factor_patterns = [rf"\b{re.escape(name)}\b" for name in factors]
    condition_pattern = "|".join(["[<>=]", "True", *factor_patterns])
    if text and not re.search(condition_pattern, condition):
        raise InputError(
            f"{factor}: the word 'if' begins a condition, but {quote_value(condition)} names no factor",
            f"for one text, write {format_text_argument(factor, text)}",
        )
    return setting[:if_index], condition


def single_levels_of(settings: list[str] | None, more: list[str] | None) -> dict[str, Any]:
    """Return the settings of a single run."""
    level_by_factor = {}
    for factor, levels in (levels_of(settings, more) or {}).items():
        if len(levels) > 1:
            raise InputError(
                f"{factor} has {len(levels)} levels, but a single run needs one",
                "give one level, or use accord sweep",
            )
        level_by_factor[factor] = levels[0]
    with_classes: dict[str, Any] = with_own_parts(level_by_factor)
    return with_classes


def with_own_parts(levels: Any) -> Any:
    """Import the classes in the user's own files that levels name, such as "mine.py:MyRule"."""
    # Most levels name neither a file of the user nor a negotiator of the library NegMAS. They need no imports, and are
    # returned as they are.
    if ".py:" not in repr(levels) and "negmas" not in repr(levels):
        return levels
    renamed_levels = import_classes_and_rename_levels(levels)
    for factor, choice in renamed_levels.items():
        factor_levels = choice if isinstance(choice, list | tuple) else [choice]
        import_named_negmas_negotiators(factor, factor_levels)
    return renamed_levels


def check_sweep(folder: Path) -> None:
    """Raise InputError if a folder has the many sweeps of a question, and is no sweep itself."""
    # A question is what accord attack, incentives, fit or threshold answers. It is stored in search.json.
    if (folder / "search.json").exists():
        sweeps = sorted(manifest.parent for manifest in folder.rglob("manifest.json"))
        alternative = f", or give one sweep, such as {sweeps[0]}" if sweeps else ""
        manifest = peek_at_manifest(sweeps[0]) if sweeps else {}
        version = (
            f" under {name_first_version(manifest)}" if manifest and has_other_revision(manifest) else ""
        )
        raise InputError(
            f"{folder} belongs to accord attack, incentives, fit or threshold",
            f"repeat that command{version} to continue it and to write its report{alternative}",
        )


def check_writable(out: Path) -> None:
    """Raise InputError if a file cannot be written. Commands check this before they begin any long work."""
    check_destination(out)
    try:
        # Try to create a file in the nearest folder that already exists.
        existing_folder = next(parent for parent in out.absolute().parents if parent.exists())
        with TemporaryFile(dir=existing_folder):
            pass
    except OSError as error:
        raise InputError(f"{out} cannot be written ({error.strerror})", "give another --out") from None
