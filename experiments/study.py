"""Study: a question, the sweep that answers it, and the measures and figures that show the answer."""

from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path, PureWindowsPath
from typing import Annotated, Any

from pydantic import AfterValidator, Field

from ..core.calls import count_as_one_call
from ..core.errors import InputError, quote_value
from ..core.parameters import Parameters
from ..core.permissions import is_existing_permitted_file
from ..core.text_form import parse_text_form
from ..models import files
from ..models.records import Detail
from .answer import Answer, cell
from .expected_cautions import check_expected_cautions
lazy from ..models.networks.stored import search_in
lazy from .designs.own_levels import import_classes_and_rename_levels
lazy from .executors.running import run_plan
lazy from .plans.planning import build_plan
lazy from .result import Result

__all__ = ["Answer", "Small", "Study", "cell", "is_folder_name", "read_study"]

# the fields that the manifest records beside the plan, because they affect no run
_DESCRIPTIVE_FIELDS = {"name", "question", "measures", "figures", "answer", "preview", "expected_cautions"}


def is_folder_name(name: str) -> bool:
    """Return whether a name can be the path of a folder inside another folder.

    >>> is_folder_name("traitors"), is_folder_name("rings/small"), is_folder_name("../escaped")
    (True, True, False)
    """
    path = PureWindowsPath(name)  # this class knows both separators, / and \\, and drives such as C:
    return bool(path.parts) and not path.anchor and ".." not in path.parts and name.isprintable()


def _check_folder_name(name: str) -> str:
    if not is_folder_name(name):
        raise ValueError(
            f"{quote_value(name)} cannot be the name of a folder in results/, where the study is stored; "
            "use a name such as my-study"
        )
    return name


class Small(Parameters):
    """The changes for the small version of a study, which is a quick test."""

    factors: dict[str, Any] = Field(
        {}, description="levels in the small version, for each factor that changes"
    )
    replicates: int | None = Field(
        None, ge=1, description="number of runs with each combination of levels; by default, as in the study"
    )
    points: int | None = Field(
        None, ge=1, description="number of points of a sample; by default, as in the study"
    )

    def __str__(self) -> str:
        points = "" if self.points is None else f", points={self.points}"
        return f"factors={self.factors}, replicates={self.replicates}{points}"


class Study(Parameters):
    """A sweep with a name, a question, measures and figures.

    The model is not loaded and the levels are not checked until the study runs, which keeps listing the studies fast.

    Examples
    --------
    >>> study = Study(name="rings", question="How long?", model="averaging", factors={"network.n": [8, 16]})
    >>> study.but(replicates=5, factors={"weights": "metropolis"}).factors
    {'network.n': [8, 16], 'weights': 'metropolis'}
    """

    name: Annotated[str, AfterValidator(_check_folder_name)] = Field(description="the name that users type")
    question: str = Field(description="the question that the study answers, in one sentence")
    model: Any = Field(description="the model: its name, its class, or file.py:Class")
    factors: dict[str, Any] = Field(
        {}, description="levels (values) of each factor (a parameter such as traitors or network.n)"
    )
    design: Any = Field(
        "grid",
        description="the points to run: grid (all combinations of levels), paired, a sample (such as random, "
        "latin-hypercube or sobol), or a table that lists them",
    )
    points: int | None = Field(None, ge=1, description="number of points, if the design is a sample")
    nested: dict[str, dict[str, Any]] = Field(
        {},
        description="for each condition, such as traitors > 0, the levels of factors that only these points have",
    )
    where: str | None = Field(
        None,
        description="condition that selects the combinations of levels to run, such as traitors <= `network.n` - 2",
    )
    control: dict[str, Any] | None = Field(
        None,
        description="for one or several factors, the level of the control runs, such as conduct = 'honest'",
    )
    replicates: int = Field(1, ge=1, description="number of runs with each combination of levels")
    until: dict[str, float] | None = Field(
        None,
        description="add replicates at each point until the 95 % interval of the mean of each of these outcomes is at "
        "most so wide, such as {steps = 2}; replicates is then the number in the first round",
    )
    most: int | None = Field(
        None, ge=1, description="with until, the largest number of replicates; by default 1,000"
    )
    seed: int = Field(0, ge=0, description="the seed of all random numbers")
    record: tuple[str, ...] = Field(("steps",), description=f"details to record: any of {', '.join(Detail)}")
    measures: tuple[str, ...] = Field((), description="names of the measures that summarise the results")
    figures: tuple[str, ...] = Field((), description="names of the figures that show the results")
    small: Small = Field(Small(), description="the changes for the small version")
    answer: Answer | None = Field(None, description="the answer in words, from cells of the study's tables")
    preview: bool = Field(False, description="whether this is the small version")
    expected_cautions: Annotated[dict[str, str], AfterValidator(check_expected_cautions)] = Field(
        {},
        description="for each kind of caution that follows from the design, such as cut-runs, a sentence with the "
        "reason; if the study runs unchanged, only its report and result.cautions show these cautions",
    )

    def but(self, **changes: Any) -> Any:
        """Return a copy with some fields changed. Factors that `changes` does not name keep their levels.

        A copy with other runs expects no cautions, unless `changes` declares them again.
        """
        if isinstance(changes.get("factors"), Mapping):
            changes["factors"] = {**self.factors, **changes["factors"]}
        if self.expected_cautions and self._would_change_runs(changes):
            changes.setdefault("expected_cautions", {})
        return super().but(**changes)

    def _would_change_runs(self, changes: Mapping[str, Any]) -> bool:
        """Return whether `changes` gives a new value to a field that affects the runs."""
        fields = dict(self)
        names = changes.keys() - _DESCRIPTIVE_FIELDS
        try:
            return any(changes[name] != fields.get(name) for name in names)
        except ValueError:  # a comparison with an array or a table has no truth value
            return True

    def at_small_size(self) -> Study:
        """Return the small version of the study, which is a quick test.

        Raises
        ------
        InputError
            If the study defines no small version.
        """
        if self.small == Small():
            raise InputError(
                f"study {self.name} has no small version", "define one with [small], or run the full study"
            )
        small: Study = self.but(
            factors=self.small.factors,
            replicates=self.small.replicates or self.replicates,
            points=self.small.points or self.points,
            preview=True,
            expected_cautions=self.expected_cautions,
        )
        return small

    @count_as_one_call
    def run(
        self,
        *,
        workers: int = 1,
        cluster: Any = None,
        out: Path | str | None = None,
        overwrite: bool = False,
        time_limit: float | None = None,
        progress: bool | None = None,
        part: str | None = None,
        budget: Mapping[str, float] | None = None,
    ) -> Result:
        """Run the study. `accord.sweep` documents the arguments and the exceptions."""
        plan = build_plan(
            self.model, self.factors, self.replicates, self.seed, self.record,
            where=self.where, control=self.control,
            design=self.design, points=self.points, nested=self.nested, until=self.until, most=self.most,
        )  # fmt: skip
        description = self.model_dump(include=_DESCRIPTIVE_FIELDS, mode="json")
        return run_plan(
            plan,
            workers=workers,
            cluster=cluster,
            out=out,
            time_limit=time_limit,
            progress=progress,
            part=part,
            study=description,
            budget=budget,
            overwrite=overwrite,
        )

    def __str__(self) -> str:
        return f"{self.name}: {self.question}"


def read_study(path: Path | str) -> Study:
    """Return the study that a TOML file describes.

    The keys are the fields of `Study`, and `name` defaults to the file name without its extension. The model and some
    levels, such as networks, can be files, whose paths are then relative to the folder of the TOML file. A factor may
    have a dotted name, as in ``network.n = [10, 20]``, and its levels can be a list, a single value, a range such as
    "0..4", or a table with `from`, `to` and optionally `step` or `num`. Factors that apply only at some points go in a
    table such as ``[nested."traitors > 0"]``.

    Raises
    ------
    InputError
        If the file does not exist or is not valid TOML, or if a key or a value is invalid. The message names the file,
        and the line if it is known.
    """
    path = Path(path)
    try:
        fields = files.toml(path)
    except InputError as error:
        # the TOML parser says this if a key occurs twice, or if a file has both `network` and `network.connected`
        if "Cannot overwrite a value" not in str(error):
            raise
        raise InputError(
            str(error),
            'give each key once, and put a name with a dot in quotes, as in "network.connected" = "giant"',
        ) from None
    except FileNotFoundError:
        raise InputError(f"there is no study file {path}", "check the path") from None
    except OSError as error:
        raise InputError(f"{path} cannot be read: {error.strerror}") from None

    # In an archive of results, this folder has the networks that were made in Python. Let the study find them.
    if (path.parent / "networks").is_dir():
        search_in(path.parent.absolute() / "networks")

    # ".py:" marks a class in a user's file, as in "mine.py:MyModel"
    model = fields.get("model")
    if isinstance(model, str) and ".py:" in model:
        fields["model"] = str(path.parent.resolve() / model)
    if "design" in fields:
        fields["design"] = _complete_paths(path.parent, fields["design"])
    _prepare_factor_tables(fields, path.parent)
    if model is not None and ".py:" in repr(fields):
        _import_named_classes(fields, path.parent)

    try:
        return Study(**{"name": path.stem, **fields})
    except InputError as error:
        # An unknown key may be a parameter of the model, unless the error already suggests a similar field.
        unknown_keys = fields.keys() - Study.model_fields.keys()
        refusal = InputError.of(error).add_owners(path)
        has_suggestion = any(reported.values.get("suggestions") for reported in error.list_errors())
        if unknown_keys and not has_suggestion:
            refusal = refusal.add_fix("write parameters of the model below the line [factors]")
        raise refusal from None


def _prepare_factor_tables(fields: dict[str, Any], folder: Path) -> None:
    """Restore the dotted names and complete the paths in [factors], [small.factors] and [nested.*], in place.

    Values that are not tables stay as they are, because `Study` reports them.
    """
    parents_and_keys: list[tuple[Any, str]] = [(fields, "factors"), (fields.get("small"), "factors")]
    nested = fields.get("nested")
    if isinstance(nested, dict):
        parents_and_keys += [(nested, condition) for condition in nested]
    for parent, key in parents_and_keys:
        if isinstance(parent, dict) and isinstance(parent.get(key), dict):
            parent[key] = _complete_paths(folder, _flatten_factors(parent[key]))


def _import_named_classes(fields: dict[str, Any], folder: Path) -> None:
    """Import the classes that levels name as "path/mine.py:Class".

    In `fields`, these texts then become "mine.py:Class", which is the name that results show.
    """
    for table in (fields, fields.get("small")):
        if not isinstance(table, dict):
            continue
        for key in ("factors", "control", "nested"):
            if key in table:
                table[key] = import_classes_and_rename_levels(table[key], folder)


def _flatten_factors(factors: Mapping[str, Any]) -> dict[str, Any]:
    """Return the factors with their dotted names, which TOML has converted to nested tables."""
    flat: dict[str, Any] = {}
    for factor, choice in factors.items():
        # A table with the key "name" is one level, and one with "from" is a range. Others come from dotted names.
        if isinstance(choice, Mapping) and "name" not in choice and "from" not in choice:
            flat |= {f"{factor}.{parameter}": levels for parameter, levels in choice.items()}
        else:
            flat[factor] = choice
    return flat


def _complete_paths(folder: Path, levels: Any) -> Any:
    """Return the levels. If a level names a file in the folder, put the path of the folder before the name."""
    if isinstance(levels, Mapping):
        return {name: _complete_paths(folder, level) for name, level in levels.items()}
    if isinstance(levels, list):
        return [_complete_paths(folder, level) for level in levels]
    if not isinstance(levels, str):
        return levels
    if Path(levels).suffix and is_existing_permitted_file(str(folder / levels)):
        return str(folder / levels)
    if levels.startswith("file("):
        with suppress(InputError):  # an invalid text stays as it is, and the sweep reports it
            return _complete_file_level(folder, levels)
    return levels


def _complete_file_level(folder: Path, text: str) -> str | dict[str, Any]:
    """Return a level such as "file(a.csv)" or "file(path=a.csv)" with the folder in its path.

    Levels can be texts or dicts, and the completed level is a dict. The text stays if the file is not in the folder.
    """
    _, positional, keywords = parse_text_form(text)
    if "path" in keywords and not positional:
        path = str(keywords["path"])
    elif "path" not in keywords and len(positional) == 1:
        path = str(positional[0])
    else:
        return text

    if is_existing_permitted_file(path):  # a file that is found from the current folder has priority
        return text
    if not is_existing_permitted_file(str(folder / path)):
        return text
    return {"name": "file", **_complete_paths(folder, keywords), "path": str(folder / path)}
