"""Bundles: one archive with a folder of results and everything that another researcher needs to continue it.

The archive is a ZIP file. It contains one folder, which every command of accord accepts after it is unpacked: the runs,
copies of the user's files and code, the report, a README, the exact versions, and the study as a TOML file. In all
these files, the copies replace the paths on the author's machine. The archive of an attack, a fit or a threshold
has the question, its report, and each of its sweeps in this form.
"""

# A question is a search that needs several sweeps: for an attack, a fit or a threshold. A run file is a JSON file that
# repeats one run. An address names a class of the user, as in "mine.py:Rule". Manifests and run files list such classes
# under "parts" if the user named them by address, and under "classes" if the sweep got them as Python objects.

import json
import shutil
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from hashlib import sha256
from io import BytesIO
from logging import getLogger
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO, Any
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import pyarrow as pa
import pyarrow.parquet as pq

from ...agents.language.answer_files import ANSWERS, PACKED, AnswerFiles
from ...core.errors import InputError
from ...core.shell import format_shell_command
from ...core.text_form import written
from ...core.whole_files import replace_file
from ...models.files import as_recorded, digest, has_checksum
from ...models.files.safe_names import file_name, with_same_suffix
from ..folders.file_names import CHECKSUMS, OPENED_FILES, journal_file, shard_file, shard_files
from ..folders.links import refuse_symbolic_links
from ..folders.manifest import NETWORKS, get_stored_files, read_manifest_and_layout
from ..folders.manifest_keys import Manifest, Session
from ..folders.old_report import old_report
from ..folders.opened_files import warn_of_changed_files
from ..folders.other_programs import ATTRIBUTES, UNCONVERTED, is_left_over
from ..folders.outputs import add_file_record, drop_foreign_exhibits
from ..folders.questions import QUESTION, is_question, read_search_file, sweeps_in
from ..folders.revisions import get_revision
from ..folders.separators import build_folder_pattern
from ..folders.shards import encode_table, write_shards
from ..maintenance.verifying import check_question, check_runs
from ..result import Result
from ..study import is_folder_name
from ..user_code.file_checksums import collect_file_checksums
from ..user_code.file_paths import HERE, drop_absolute_defaults, renamed, with_absolute_paths, without_folders
from ..user_code.given_classes import GivenClass, describe_unlisted_code, read_given_classes
from ..user_code.loading import make_address_absolute
from ..user_code.model_source import ModelSource, locate_source_copies
from .bundle_data_files import format_opened_files, list_omitted_data_files
from .bundle_study import format_study
from .bundle_texts import question_readme, readme
from .bundle_versions import format_constraints, list_imported_packages
from .run_file_format import run_text
from .unread_columns import UnreadColumns

__all__ = ["bundle"]

_LOG = getLogger(__name__)
_TEXT_SUFFIXES = (".md", ".csv", ".tex", ".bib", ".svg")
_REPORT_PATTERNS = (
    "report.md",
    "odd.md",
    "sensitivity-*.md",
    "*.bib",
    "strategies.csv",
    "worst-run.json",
    "tables/*",
    "figures/*",
    "shrunk/*",
)

Files = Iterator[tuple[str, bytes | Path]]
"""The path of each file in the folder of an archive, and its content or the file that has it."""


def bundle(folder: Path | str, out: Path | str | None = None, *, all_columns: bool = False) -> Path:
    """Write an archive with the results in a folder, and everything that is needed to repeat and to extend them.

    Parameters
    ----------
    folder
        The folder with the results of a sweep or of a question. They may be unfinished. The folder does not change.
    out
        The archive, a new file that ends in ``.zip``. The default is next to the folder, with the name of the folder.
    all_columns
        Whether to publish input tables although they have columns, attributes or sheets that no run reads.

    Returns
    -------
    Path
        The path of the archive.

    Raises
    ------
    InputError
        If the folder contains no sweep, or links. If some of its files are damaged, if a file of the user has changed
        and the folder has no copy, or if the archive exists. Without `all_columns`, also if an input table has a
        column that no run reads. No archive is written then.
    """
    folder = Path(folder)
    name = folder.resolve().name or "results"
    out = folder.resolve().with_name(f"{name}.zip") if out is None else Path(out)

    refuse_symbolic_links(folder)
    has_question = is_question(folder)
    if has_question:
        check_question(folder)
        results = [Result.open(folder / sweep) for sweep in sweeps_in(folder)]
    else:
        results = [Result.open(folder)]
    if out.suffix != ".zip":
        raise InputError(f"{out}: an archive must end in .zip; use {out.with_suffix('.zip')}")
    if out.exists():
        raise InputError(f"{out} already exists; delete it, or give another file")
    for result in results:
        check_runs(result.folder, *read_manifest_and_layout(result.folder))

    contents = [_Content(result, folder) for result in results]
    columns = UnreadColumns.find_in(result.folder for result in results)
    if not all_columns:
        columns.refuse()
    files = _generate_question_files(folder, contents) if has_question else _generate_sweep_files(contents[0])
    out.parent.mkdir(parents=True, exist_ok=True)
    replace_file(out, lambda file: _write_zip(file, file_name(name), files))

    columns.warn()
    _warn_of_windows_names(contents[0].code)
    _warn_of_missing_code(results)
    if omitted := list_omitted_data_files(results):
        _LOG.warning(
            "the archive lacks these data files of your code: %s; send them separately", ", ".join(omitted)
        )
    for result in results:
        warn_of_changed_files(result.folder)
    if not has_question:
        _warn_of_old_report(results[0])
    if answer_count := sum(len(content.answers) for content in contents):
        _LOG.warning(
            "the archive publishes %s recorded answers with their prompts and roles; read %s/%s before you share it",
            f"{answer_count:,}",
            ANSWERS,
            PACKED,
        )
    return out


def _warn_of_missing_code(results: Iterable[Result]) -> None:
    """Name the classes that readers of the archive cannot simply import."""
    messages = []
    for result in results:
        messages.append(describe_unlisted_code(result.manifest))
        for given_class in read_given_classes(result.manifest):
            if not given_class.source:
                messages.append(
                    f"the archive lacks the code of {given_class.name}, which {given_class.obstacle}; "
                    "send it separately"
                )
            elif given_class.obstacle:
                messages.append(
                    f"{given_class.name} {given_class.obstacle}; "
                    "the archive has this file, and its README says how to use it"
                )
    for message in dict.fromkeys(filter(None, messages)):
        _LOG.warning("%s", message)


def _warn_of_old_report(result: Result) -> None:
    """Warn if the sweep has grown since its report was written. The command in this report makes too few runs."""
    if warning := old_report(result.folder, sum(result.counts.values())):
        plot = format_shell_command("accord", "plot", result.folder)
        _LOG.warning("%s; update it with %s, and make the archive again", warning, plot)


def _generate_sweep_files(content: "_Content") -> Files:
    """Yield the files of the archive of a sweep."""
    manifest = content.new_manifest()
    packages = list_imported_packages(content.code)
    yield "README.md", readme(content.result, manifest, packages).encode()
    yield "constraints.txt", format_constraints(content.result, packages).encode()
    if text := format_study(manifest):
        yield "study.toml", text.encode()
    yield ATTRIBUTES, UNCONVERTED  # a .gitattributes file that keeps git from converting line ends
    yield from content.files()


def _generate_question_files(folder: Path, contents: "list[_Content]") -> Files:
    """Yield the files of the archive of an attack, a fit or a threshold."""
    sweep_paths = [content.result.folder.relative_to(folder).as_posix() for content in contents]
    code = {path: source for content in contents for path, source in content.code.items()}
    packages = list_imported_packages(code)
    first = contents[0]
    sweeps = {sweep_path: content.result for sweep_path, content in zip(sweep_paths, contents, strict=True)}
    yield "README.md", question_readme(folder, sweeps, first.new_manifest(), packages).encode()
    yield "constraints.txt", format_constraints(first.result, packages).encode()
    yield ATTRIBUTES, UNCONVERTED  # a .gitattributes file that keeps git from converting line ends

    for name, path in _find_files(folder, (QUESTION, "search/*.json")).items():
        yield name, json.dumps(first.without_paths(read_search_file(path)), indent=2).encode()
    for sweep_path, content in zip(sweep_paths, contents, strict=True):
        yield from ((f"{sweep_path}/{name}", file) for name, file in content.files())

    # The question's run files point to the code and the inputs of one sweep, by default the first. The run file of an
    # attack comes from its sweep "check", which can have code that the first sweep lacks.
    check_indices = (index for index, sweep_path in enumerate(sweep_paths) if sweep_path.startswith("check"))
    index = next(check_indices, 0)
    yield from add_file_record(folder, contents[index].reports(folder, f"{sweep_paths[index]}/"))


def _find_files(folder: Path, patterns: Iterable[str]) -> dict[str, Path]:
    """Return the files of a folder that match patterns, by their paths in an archive.

    A file gets another name there if some operating system would not allow its name.
    """
    taken: dict[Path, list[str]] = defaultdict(list)
    files = {}
    for pattern in patterns:
        for path in sorted(folder.glob(pattern)):
            if path.is_file() and not is_left_over(path.name):
                name = with_same_suffix(path.name, taken[path.parent])  # legal everywhere, and not yet taken
                taken[path.parent].append(name)
                files[path.with_name(name).relative_to(folder).as_posix()] = path
    return files


def _warn_of_windows_names(code_paths: Iterable[str]) -> None:
    """Name the files with code that Windows cannot unpack. They keep their names, because imports depend on them."""
    taken: dict[str, list[str]] = defaultdict(list)
    for path in code_paths:
        parent, _, name = path.rpartition("/")
        # these two functions change a name only if it is illegal on some system, or clashes with a taken one
        are_folders_legal = all(file_name(folder) == folder for folder in parent.split("/"))
        is_name_legal = with_same_suffix(name, taken[parent]) == name
        if not (are_folders_legal and is_name_legal):
            _LOG.warning("Windows cannot unpack %s; rename this file of your code, and repeat the runs", path)
        taken[parent].append(name)


def _write_zip(file: IO[bytes], name: str, files: Files) -> None:
    """Write files to an archive. All files have the same date, so that the same content gives the same archive."""
    with ZipFile(file, "w") as archive:
        for path, content in files:
            entry = ZipInfo(f"{name}/{path}")
            entry.compress_type = ZIP_DEFLATED
            entry.external_attr = 0o644 << 16  # the upper 16 bits are the Unix permissions
            source = content.open("rb") if isinstance(content, Path) else BytesIO(content)
            with source, archive.open(entry, "w", force_zip64=True) as target:
                shutil.copyfileobj(source, target)


class _Content:
    """The files of a sweep in an archive, in which copies replace the files on the author's machine.

    Parameters
    ----------
    result
        The sweep.
    root
        The folder that becomes the archive: that of the sweep, or that of its question.

    Attributes
    ----------
    inputs : dict
        The new path of each input file, relative to the folder, by its recorded path.
    addresses : dict
        The new address of each class of the user, by its address with an absolute path.
    code : dict
        The content of each file with code, by its new path.
    answers : dict
        The record of each answer of a language model or a person, by the checksum of its request.
    """

    def __init__(self, result: Result, root: Path) -> None:
        self.result = result
        self._folder = folder = result.folder
        self._manifest, self._layout = read_manifest_and_layout(folder)
        self.inputs: dict[str, str] = {}
        self._input_contents: dict[str, bytes | Path] = {}  # by the new path
        self._add_inputs()
        # The archive lacks the files that a parameter of the user's model names, so readers must supply them.
        self._other_names = get_stored_files(folder, self._manifest).name_other_paths(self._layout.design)

        self.answers = dict(AnswerFiles(folder).intact())
        self.code: dict[str, bytes] = {}
        self.addresses: dict[str, str] = {}
        if ":" in self._layout.model:  # the address of a user's model; a built-in one has no colon
            self._add_code(self._layout.model, self._manifest.get("source"))
        for part in self._manifest.get("parts", {}).values():
            self._add_code(make_address_absolute(part["address"], folder), part["source"])
        for given_class in read_given_classes(self._manifest, folder):
            if given_class.source:
                self._add_given_class(given_class)

        # The author's folders are removed from all texts. Their names can contain blanks, so a general pattern cannot
        # find where they end. Each gets its own pattern, and the longest comes first.
        folders = [Path.home(), Path.cwd(), root.resolve().parent]
        folders += [
            Path(address.rpartition(":")[0]).parent for address in self.addresses if ".py:" in address
        ]
        # the root of the file system has no name, and is left out
        paths = sorted({str(path) for path in folders if path.name}, key=len, reverse=True)
        self._folder_patterns = [build_folder_pattern(path) for path in paths]

    def _add_inputs(self) -> None:
        """Add the user's files that the runs read, each under a path such as ``files/CHECKSUM/net.csv``."""
        stored = get_stored_files(self._folder, self._manifest)
        for path, checksum in stored.checksums.items():
            new_path = stored.place(path)
            # the folder's copy or the original, whichever is unchanged; None if neither
            file = stored.intact(path)
            # files with the same content share a folder, where their names must differ in more than capitals
            if new_path not in self._input_contents:
                prefix = f"{new_path.rpartition('/')[0]}/"
                taken_names = [taken.removeprefix(prefix) for taken in self._input_contents]
                new_path = stored.place(path, taken_names)
            if file is None:
                raise InputError(
                    f"{path} has changed or is missing, and {self._folder} has no copy of it; restore the file with "
                    f"the SHA-256 checksum {checksum}"
                )

            self.inputs[path] = new_path
            # if git or an editor has converted the line ends, the archive gets those that match the checksum
            has_other_line_ends = digest(file) != checksum
            original = as_recorded(file.read_bytes(), checksum) if has_other_line_ends else None
            self._input_contents[new_path] = original or file

    def files(self) -> Files:
        """Yield the path and the content of each file, relative to the folder."""
        yield "manifest.json", json.dumps(self.new_manifest(), indent=1, default=str).encode()
        yield from self.code.items()
        yield from self._input_contents.items()
        yield from _find_files(self._folder, [f"{NETWORKS}/*.npz"]).items()
        if record := format_opened_files(self._folder):
            yield OPENED_FILES, record
        if self.answers:
            yield f"{ANSWERS}/{PACKED}", b"".join(self.answers.values())
        checksum_lines = []
        for name, content in self._generate_shard_files():
            checksum_lines.append(f"{sha256(content).hexdigest()}  {name}\n")
            yield name, content
        yield CHECKSUMS, "".join(checksum_lines).encode()
        yield from add_file_record(self._folder, self.reports(self._folder))

    def reports(self, folder: Path, sweep_prefix: str = "") -> Files:
        """Yield the reports and run files in a folder, without the paths of the author.

        `sweep_prefix` is the relative path from this folder to that of the sweep, such as "check/".
        """
        files = _find_files(folder, _REPORT_PATTERNS)
        if get_revision(self._manifest) > 0:  # older folders have no record of their reports
            files = drop_foreign_exhibits(folder, files)
        new_names = {path.relative_to(folder).as_posix(): name for name, path in files.items()}
        changed_names = {old: new for old, new in new_names.items() if old != new}
        for name, path in files.items():
            if path.suffix == ".json":
                to_sweep = "../" * name.count("/") + sweep_prefix
                yield name, self._move_run_file(path, to_sweep).encode()
            elif path.suffix in _TEXT_SUFFIXES:
                text = path.read_bytes().decode(errors="surrogateescape")
                text = self._shorten_paths(renamed(text, changed_names))  # links follow the renamed files
                yield name, text.encode(errors="surrogateescape")
            else:
                yield name, path

    def without_paths(self, content: Any) -> Any:
        """Return JSON values in whose texts the user's files have no folders."""
        if isinstance(content, dict):
            return {key: self.without_paths(value) for key, value in content.items()}
        if isinstance(content, list):
            return [self.without_paths(value) for value in content]
        return self._shorten_paths(content) if isinstance(content, str) else content

    def _add_code(self, address: str, checksums: Mapping[str, str] | None) -> None:
        """Add the code of a class, from the copies in the folder or from the original files.

        `checksums` has the checksum of each file of the code, by its relative path. If it is None, the manifest has
        recorded none, and the present files are taken.
        """
        file_or_module, _, class_name = address.rpartition(":")
        expected = ModelSource.of(address).checksums if checksums is None else checksums
        copies = locate_source_copies(self._folder, expected)
        # The results can be of unknown origin. `is_folder_name` refuses a path such as "../secret", which would put a
        # file from outside the folder into the archive.
        intact_keys = [
            key for key in filter(is_folder_name, expected) if has_checksum(str(copies / key), expected[key])
        ]
        contents = {
            key: as_recorded((copies / key).read_bytes(), expected[key]) or b"" for key in intact_keys
        }
        # if a copy is lost, read the originals, with the recorded line ends
        if len(contents) < len(expected):
            contents = dict(ModelSource.of(address).like(expected).contents)

        is_unchanged = {key: sha256(content).hexdigest() for key, content in contents.items()} == expected
        if not is_unchanged or (file_or_module.endswith(".py") and not contents):
            raise InputError(
                f"{address} has changed or is missing, and {self._folder} has no copy of it; restore the file"
            )
        copies_path = copies.relative_to(self._folder).as_posix()
        self.code |= {f"{copies_path}/{key}": content for key, content in contents.items()}
        if file_or_module.endswith(".py"):
            self.addresses[address] = f"{copies_path}/{Path(file_or_module).name}:{class_name}"
        else:
            self.addresses[address] = address  # a module keeps its name

    def _add_given_class(self, given_class: GivenClass) -> None:
        """Add the code of a class that the sweep got as an object. Its file can be inside a package."""
        self._add_code(given_class.address, given_class.source)
        copy = locate_source_copies(Path(), given_class.source) / given_class.key
        _, _, class_name = given_class.address.rpartition(":")
        self.addresses[given_class.address] = f"{copy.as_posix()}:{class_name}"

    def _move_classes(self, content: Mapping[str, Any], folder: Path, to_sweep: str) -> list[dict[str, Any]]:
        """Return the entry `classes` of a manifest or run file with the addresses of the copies.

        The file is in `folder`, and `to_sweep` is the relative path from there to the sweep's folder in the archive.
        """
        entries = []
        for given_class in read_given_classes(content, folder):
            copy = self.addresses.get(given_class.address)
            # without a copy, the address only loses the author's folders
            address = to_sweep + copy if copy else Path(given_class.address).name
            entries.append({**vars(given_class), "address": address})
        return entries

    def new_manifest(self) -> Manifest:
        """Return the manifest with the new paths."""
        old = self._manifest
        # `HERE` marks a path as relative to the folder of the manifest
        new_paths = self._other_names | {path: HERE + new for path, new in self.inputs.items()}
        plan = old["plan"]
        identity = old["identity"]
        # a recorded command can have absolute paths
        sessions: list[Session] = [
            {**session, "command": self._remove_folders(session["command"])} for session in old["sessions"]
        ]

        new: Manifest = {
            **old,
            "identity": {**identity, "factors": renamed(identity["factors"], new_paths)},
            "files": renamed(get_stored_files(self._folder, old).checksums, new_paths),
            "sessions": sessions,
            "plan": {
                **plan,
                "model": self.addresses.get(plan["model"], plan["model"]),
                "model_name": Path(plan["model_name"]).name,
                "factors": self._move_levels(plan["factors"], new_paths),
            },
        }

        if "typed" in plan:  # the levels as the user wrote them
            new["plan"]["typed"] = self._move_levels(plan["typed"], new_paths)
        if "settings" in plan:  # a default can follow a level that names a file
            new["plan"]["settings"] = renamed(plan["settings"], new_paths)
        if "networks" in plan:  # the descriptions of the inputs
            new["plan"]["networks"] = self.without_paths(plan["networks"])
        new["plan"] = drop_absolute_defaults(new["plan"])
        if self.answers:
            new["answers"] = len(self.answers)
        if "wording" in old:
            new["wording"] = {
                factor: self._move_wording(words, new_paths) for factor, words in old["wording"].items()
            }
        if "classes" in old:
            new["classes"] = self._move_classes(old, self._folder, "")
        if "parts" in old:
            new["parts"] = self._move_parts(old["parts"], self._folder, "")
        return new

    def _move_levels(self, factors: Mapping[str, Any], new_paths: Mapping[str, str]) -> dict[str, list[Any]]:
        """Return the levels of each factor with the new paths."""
        return {
            factor: [self._move_level(level, new_paths) for level in levels]
            for factor, levels in factors.items()
        }

    def _move_wording(self, wording: Mapping[str, Any], new_paths: Mapping[str, str]) -> dict[str, Any]:
        """Return the user's words for the levels of a factor, with the new paths and without the user's folders.

        For each kind of words, `wording` has pairs of a level's cell and its words. A kind loses all its pairs if two
        levels would get the same words.
        """
        moved = {}
        for kind, pairs in wording.items():
            words = {self._move_level(cell, new_paths): self._shorten_paths(text) for cell, text in pairs}
            is_distinct = len({*words.values()}) == len(words)  # files in two folders can have the same name
            moved[kind] = [*map(list, words.items())] if is_distinct else []
        return moved

    def _move_level(self, level: Any, new_paths: Mapping[str, str]) -> Any:
        """Return a level with the new paths. The path in the text of an object has quotes if it needs them."""
        is_text_form = isinstance(level, str) and "(" in level and level not in new_paths
        if is_text_form:
            return renamed(level, {written(old): written(new) for old, new in new_paths.items()})
        return renamed(level, new_paths)

    def _move_parts(self, parts: Mapping[str, Any], folder: Path, to_sweep: str) -> dict[str, Any]:
        """Return the entry `parts` of a manifest or run file with the addresses of the copies.

        The file is in `folder`, and `to_sweep` is the relative path from there to the sweep's folder in the archive.
        """
        moved = {}
        for name, part in parts.items():
            old_address = make_address_absolute(part["address"], folder)
            moved[name] = {**part, "address": to_sweep + self.addresses[old_address]}
        return moved

    def _generate_shard_files(self) -> Iterator[tuple[str, bytes]]:
        """Yield the name and the content of each file of a shard. Journals become shards."""
        with TemporaryDirectory(prefix="accord-") as temporary:
            # A journal has runs that are not yet in Parquet files. The author's folder must not change, so a copy of
            # the journal is converted.
            for number, names in shard_files(self._folder).items():
                if shard_file("runs", number) not in names and journal_file(number) in names:
                    shutil.copyfile(
                        self._folder / journal_file(number), Path(temporary) / journal_file(number)
                    )
                    write_shards(Path(temporary), number, self._layout)
            for folder in (self._folder, Path(temporary)):
                for number, names in shard_files(folder).items():
                    for name in sorted(names - {journal_file(number)}):
                        if shard_file("runs", number) in names:
                            yield name, self._clean_shard_file(folder / name)

    def _clean_shard_file(self, path: Path) -> bytes:
        """Return a file of a shard without the folders of the author in levels and errors."""
        table = pq.read_table(path)
        changed = False
        columns_with_paths = {*self._layout.design.levels, "error", "traceback"}
        for name in columns_with_paths.intersection(table.column_names):
            texts = table[name].unique().to_pylist() if pa.types.is_string(table[name].type) else []
            new_texts = {text: text and self._shorten_paths(text) for text in texts}  # a missing text is None
            if any(text != shortened for text, shortened in new_texts.items()):
                column = pa.array([new_texts[text] for text in table[name].to_pylist()], pa.string())
                table = table.set_column(table.column_names.index(name), name, column)
                changed = True
        return encode_table(table) if changed else path.read_bytes()

    def _move_run_file(self, path: Path, to_sweep: str) -> str:
        """Return the text of a run file with the new paths. `to_sweep` is the path from its folder to the sweep's."""
        try:
            content = with_absolute_paths(json.loads(path.read_text(encoding="utf-8")), path.parent)
            new_paths = {old: f"{HERE}{to_sweep}{new}" for old, new in self._match_inputs(content).items()}
            content |= {
                key: renamed(content[key], new_paths)
                for key in ("scenario", "made_by", "files")
                if key in content
            }
            model = make_address_absolute(content["model"], path.parent)
            if model in self.addresses:
                content["model"] = to_sweep + self.addresses[model]
            if "classes" in content:
                content["classes"] = self._move_classes(content, path.parent, to_sweep)
            if "parts" in content:
                content["parts"] = self._move_parts(content["parts"], path.parent, to_sweep)
            return run_text(content)
        except (ValueError, KeyError, TypeError, AttributeError):
            raise InputError(
                f"{path} is not a run file of these results; move it to another folder"
            ) from None

    def _match_inputs(self, run: Mapping[str, Any]) -> dict[str, str]:
        """Return the new path of each input file of a run file, by its path in this file.

        Raises ValueError if the run has other inputs than the sweep, because their columns have not been checked.
        """
        if not all((self._folder / NETWORKS / name).is_file() for name in run.get("networks", ())):
            raise ValueError("the run has another network")
        stored = get_stored_files(self._folder, self._manifest)
        new_paths = {}
        for path, checksum in collect_file_checksums(run["made_by"]).items():
            equal_inputs = [own for own in self.inputs if has_checksum(str(stored.intact(own)), checksum)]
            if not equal_inputs:
                raise ValueError("the run has another file")
            new_paths[path] = self.inputs[equal_inputs[0]]
        return new_paths

    def _shorten_paths(self, text: str) -> str:
        """Return a text in which the user's files have no folders."""
        names = self._other_names | {path: Path(path).name for path in self.inputs}
        return self._remove_folders(str(renamed(text, names)))

    def _remove_folders(self, text: str) -> str:
        for pattern in self._folder_patterns:
            text = pattern.sub("", text)
        return without_folders(text)
