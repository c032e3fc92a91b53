"""The content of an archive: the files of one sweep, with copies in place of the paths on the author's machine."""

# A question is a search that needs several sweeps: for an attack, a fit or a threshold. A run file is a JSON file that
# repeats one run. An address names a class of the user, as in "mine.py:Rule". Manifests and run files list such classes
# under "parts" if the user named them by address, and under "classes" if the sweep got them as Python objects.

import json
import shutil
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pyarrow as pa
import pyarrow.parquet as pq

from ...agents.language.answer_files import ANSWERS, PACKED, AnswerFiles
from ...core.errors import InputError
from ...core.text_form import written
from ...models.files import as_recorded, digest, has_checksum
from ...models.files.safe_names import with_same_suffix
from ..folders.file_names import CHECKSUMS, OPENED_FILES, journal_file, shard_file, shard_files
from ..folders.manifest_keys import Manifest, Session
from ..folders.other_programs import is_left_over
from ..replays.run_file_format import run_text
from ..result import Result
from ..storage.manifest import NETWORKS, get_stored_files, read_manifest_and_layout
from ..storage.outputs import add_file_record, drop_foreign_exhibits
from ..storage.revisions import get_revision
from ..storage.shards import encode_table, write_shards
from ..stored_code.given_classes import GivenClass, read_given_classes
from ..study import is_folder_name
from ..user_code.file_checksums import collect_file_checksums
from ..user_code.file_paths import HERE, drop_absolute_defaults, renamed, with_absolute_paths, without_folders
from ..user_code.loading import make_address_absolute
from ..user_code.model_source import ModelSource, locate_source_copies
from ..user_code.separators import build_folder_pattern
from .bundle_data_files import format_opened_files

__all__ = ["BundleContent", "Files", "find_files"]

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


class BundleContent:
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
                    f"{path} has changed or is missing, and {self._folder} has no copy of it",
                    f"restore the file with the SHA-256 checksum {checksum}",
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
        yield from find_files(self._folder, [f"{NETWORKS}/*.npz"]).items()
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
        files = find_files(folder, _REPORT_PATTERNS)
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
                f"{address} has changed or is missing, and {self._folder} has no copy of it",
                "restore the file",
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
        except ValueError, KeyError, TypeError, AttributeError:
            raise InputError(
                f"{path} is not a run file of these results", "move it to another folder"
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


def find_files(folder: Path, patterns: Iterable[str]) -> dict[str, Path]:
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
