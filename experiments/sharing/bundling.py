"""Bundles: one archive with a folder of results and everything that another researcher needs to continue it.

The archive is a ZIP file. It contains one folder, which every command of accord accepts after it is unpacked: the runs,
copies of the user's files and code, the report, a README, the exact versions, and the study as a TOML file. In all
these files, the copies replace the paths on the author's machine. The archive of an attack, a fit or a threshold
has the question, its report, and each of its sweeps in this form.
"""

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
from ...models.files import as_recorded, digest, has_checksum
from ...models.files.safe_names import file_name, with_same_suffix
from ..folders.file_names import CHECKSUMS, journal_file, shard_file, shard_files
from ..folders.links import refuse_symbolic_links
from ..folders.manifest import NETWORKS, get_stored_files, read_manifest_and_layout
from ..folders.old_report import old_report
from ..folders.other_programs import ATTRIBUTES, UNCONVERTED, is_left_over
from ..folders.questions import QUESTION, is_question, read_search_file, sweeps_in
from ..folders.separators import build_folder_pattern
from ..folders.shards import write_shards
from ..folders.writing import write_file_atomically
from ..maintenance.verifying import check_question, check_runs
from ..result import Result
from ..study import is_folder_name
from ..user_code.given_classes import GivenClass, describe_unlisted_code, read_given_classes
from ..user_code.loading import make_address_absolute
from ..user_code.model_source import ModelSource, locate_source_copies
from ..user_code.stored_files import HERE, renamed, with_absolute_paths, without_folders
from .bundle_study import format_study
from .bundle_texts import list_omitted_data_files, question_readme, readme
from .bundle_versions import format_constraints, list_imported_packages
from .run_file import run_text

__all__ = ["bundle"]

_LOG = getLogger(__name__)
_TEXTS = (".md", ".csv", ".tex", ".bib", ".svg")
_REPORTS = (
    *("report.md", "odd.md", "sensitivity-*.md", "*.bib", "strategies.csv", "worst-run.json"),
    *("tables/*", "figures/*", "shrunk/*"),
)

Files = Iterator[tuple[str, bytes | Path]]
"""The path of each file in the folder of an archive, and its content or the file that has it."""


def bundle(folder: Path | str, out: Path | str | None = None) -> Path:
    """Write an archive with the results in a folder, and everything that is needed to repeat and to extend them.

    Parameters
    ----------
    folder
        The folder with the results of a sweep or of a question. They may be unfinished. The folder does not change.
    out
        The archive, a new file that ends in ``.zip``. The default is next to the folder, with the name of the folder.

    Returns
    -------
    Path
        The path of the archive.

    Raises
    ------
    InputError
        If the folder contains no sweep, or links. If some of its files are damaged, if a file of the user has changed
        and the folder has no copy, or if the archive exists. No archive is written then.
    """
    folder = Path(folder)
    name = folder.resolve().name or "results"
    out = folder.resolve().with_name(f"{name}.zip") if out is None else Path(out)

    refuse_symbolic_links(folder)
    is_many = is_question(folder)
    if is_many:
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
    files = _question_files(folder, contents) if is_many else _sweep_files(contents[0])
    out.parent.mkdir(parents=True, exist_ok=True)
    write_file_atomically(out, lambda file: _write(file, file_name(name), files))

    _warn_of_names(contents[0].code)
    _warn_of_missing_code(results)
    if omitted := list_omitted_data_files(results):
        _LOG.warning(
            "the archive lacks these data files of your code: %s; send them separately", ", ".join(omitted)
        )
    if not is_many:
        _warn_of_old_report(results[0])
    if answers := sum(len(content.answers) for content in contents):
        _LOG.warning(
            "the archive publishes %s recorded answers with their prompts and roles; read %s/%s before you share it",
            *(f"{answers:,}", ANSWERS, PACKED),
        )
    return out


def _warn_of_missing_code(results: Iterable[Result]) -> None:
    """Name the classes that readers of the archive cannot simply import."""
    messages = []
    for result in results:
        messages.append(describe_unlisted_code(result.manifest))
        for given in read_given_classes(result.manifest):
            if not given.source:
                messages.append(
                    f"the archive lacks the code of {given.name}, which {given.obstacle}; send it separately"
                )
            elif given.obstacle:
                messages.append(
                    f"{given.name} {given.obstacle}; the archive has this file, and its README says how to use it"
                )
    for message in dict.fromkeys(filter(None, messages)):
        _LOG.warning("%s", message)


def _warn_of_old_report(result: Result) -> None:
    """Warn if the sweep has grown since its report was written. The command in this report makes too few runs."""
    if old := old_report(result.folder, sum(result.counts.values())):
        plot = format_shell_command("accord", "plot", result.folder)
        _LOG.warning("%s; update it with %s, and make the archive again", old, plot)


def _sweep_files(content: "_Content") -> Files:
    """Yield the files of the archive of a sweep."""
    manifest = content.new_manifest()
    packages = list_imported_packages(content.code)
    yield "README.md", readme(content.result, manifest, packages).encode()
    yield "constraints.txt", format_constraints(content.result, packages).encode()
    if text := format_study(manifest):
        yield "study.toml", text.encode()
    yield ATTRIBUTES, UNCONVERTED
    yield from content.files()


def _question_files(folder: Path, contents: "list[_Content]") -> Files:
    """Yield the files of the archive of an attack, a fit or a threshold."""
    places = [content.result.folder.relative_to(folder).as_posix() for content in contents]
    code = {path: text for content in contents for path, text in content.code.items()}
    packages = list_imported_packages(code)
    first = contents[0]
    sweeps = {place: content.result for place, content in zip(places, contents, strict=True)}
    yield "README.md", question_readme(folder, sweeps, first.new_manifest(), packages).encode()
    yield "constraints.txt", format_constraints(first.result, packages).encode()
    yield ATTRIBUTES, UNCONVERTED

    for name, path in _found(folder, (QUESTION, "search/*.json")).items():
        yield name, json.dumps(first.without_paths(read_search_file(path)), indent=2).encode()
    for place, content in zip(places, contents, strict=True):
        yield from ((f"{place}/{name}", file) for name, file in content.files())
    # the run file of an attack is a run of its sweep "check", which can have code that the first sweep lacks
    place, content = max(zip(places, contents, strict=True), key=lambda pair: pair[0].startswith("check"))
    yield from content.reports(folder, f"{place}/")


def _found(folder: Path, patterns: Iterable[str]) -> dict[str, Path]:
    """Return the files of a folder that match patterns, by their paths in an archive. All systems allow these."""
    taken: dict[Path, list[str]] = defaultdict(list)
    files = {}
    for pattern in patterns:
        for path in sorted(folder.glob(pattern)):
            if path.is_file() and not is_left_over(path.name):
                name = with_same_suffix(path.name, taken[path.parent])
                taken[path.parent].append(name)
                files[path.with_name(name).relative_to(folder).as_posix()] = path
    return files


def _warn_of_names(code: Iterable[str]) -> None:
    """Name the files with code that Windows cannot unpack. They keep their names, because imports depend on them."""
    taken: dict[str, list[str]] = defaultdict(list)
    for path in code:
        place, _, name = path.rpartition("/")
        is_legal = all(file_name(folder) == folder for folder in place.split("/"))
        if not is_legal or with_same_suffix(name, taken[place]) != name:
            _LOG.warning("Windows cannot unpack %s; rename this file of your code, and repeat the runs", path)
        taken[place].append(name)


def _write(file: IO[bytes], name: str, files: Files) -> None:
    """Write files to an archive. All files have the same date, so that the same content gives the same archive."""
    with ZipFile(file, "w") as archive:
        for path, content in files:
            entry = ZipInfo(f"{name}/{path}")
            entry.compress_type = ZIP_DEFLATED
            entry.external_attr = 0o644 << 16
            source = content.open("rb") if isinstance(content, Path) else BytesIO(content)
            with source, archive.open(entry, "w", force_zip64=True) as target:
                shutil.copyfileobj(source, target)


class _Content:
    """The files of a sweep in an archive, in which copies replace the files on the author's machine.

    Parameters
    ----------
    result
        The sweep.
    packed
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

    def __init__(self, result: Result, packed: Path) -> None:
        self.result = result
        self._folder = folder = result.folder
        self._manifest, self._layout = read_manifest_and_layout(folder)
        stored = get_stored_files(folder, self._manifest)
        self.inputs: dict[str, str] = {}
        self._sources: dict[str, bytes | Path] = {}
        for path, checksum in stored.checksums.items():
            place = stored.place(path)
            file = stored.intact(path)
            if place not in self._sources:  # two files with the same content can differ only in capitals
                inside = f"{place.rpartition('/')[0]}/"
                place = stored.place(path, [taken.removeprefix(inside) for taken in self._sources])
            if file is None:
                raise InputError(
                    f"{path} has changed or is missing, and {folder} has no copy of it; restore the file with the "
                    f"SHA-256 checksum {checksum}"
                )
            self.inputs[path] = place
            is_converted = digest(file) != checksum
            original = as_recorded(file.read_bytes(), checksum) if is_converted else None
            self._sources[place] = original or file

        self.answers = dict(AnswerFiles(folder).intact())
        self.code: dict[str, bytes] = {}
        self.addresses: dict[str, str] = {}
        if ":" in self._layout.model:
            self._add_code(self._layout.model, self._manifest.get("source"))
        for part in self._manifest.get("parts", {}).values():
            self._add_code(make_address_absolute(part["address"], folder), part["source"])
        for given in read_given_classes(self._manifest, folder):
            if given.source:
                self._add_given_class(given)

        # the names of these folders can contain blanks, so that no pattern finds where they end
        known = [Path.home(), Path.cwd(), packed.resolve().parent]
        known += [Path(address.rpartition(":")[0]).parent for address in self.addresses if ".py:" in address]
        places = sorted({str(place) for place in known if place.name}, key=len, reverse=True)
        self._places = [build_folder_pattern(place) for place in places]

    def files(self) -> Files:
        """Yield the path and the content of each file, relative to the folder."""
        yield "manifest.json", json.dumps(self.new_manifest(), indent=1, default=str).encode()
        yield from self.code.items()
        yield from self._sources.items()
        yield from _found(self._folder, [f"{NETWORKS}/*.npz"]).items()
        if self.answers:
            yield f"{ANSWERS}/{PACKED}", b"".join(self.answers.values())
        lines = []
        for name, content in self._shards():
            lines.append(f"{sha256(content).hexdigest()}  {name}\n")
            yield name, content
        yield CHECKSUMS, "".join(lines).encode()
        yield from self.reports(self._folder)

    def reports(self, folder: Path, down: str = "") -> Files:
        """Yield the reports and run files in a folder, without the paths of the author. `down` leads to the sweep."""
        files = _found(folder, _REPORTS)
        names = {path.relative_to(folder).as_posix(): name for name, path in files.items()}
        links = {old: new for old, new in names.items() if old != new}
        for name, path in files.items():
            if path.suffix == ".json":
                yield name, self._run_file(path, "../" * name.count("/") + down).encode()
            elif path.suffix in _TEXTS:
                text = self._text(renamed(path.read_bytes().decode(errors="surrogateescape"), links))
                yield name, text.encode(errors="surrogateescape")
            else:
                yield name, path

    def without_paths(self, content: Any) -> Any:
        """Return JSON values in whose texts the user's files have no folders."""
        if isinstance(content, dict):
            return {key: self.without_paths(value) for key, value in content.items()}
        if isinstance(content, list):
            return [self.without_paths(value) for value in content]
        return self._text(content) if isinstance(content, str) else content

    def _add_code(self, address: str, checksums: Mapping[str, str] | None) -> None:
        """Add the code of a class, from the copies in the folder or from the original files."""
        place, _, name = address.rpartition(":")
        sums = ModelSource.of(address).checksums if checksums is None else checksums
        code = locate_source_copies(self._folder, sums)
        # the results can be of unknown origin, so no other file may get into the archive under the name of a copy
        inside = [key for key in filter(is_folder_name, sums) if has_checksum(str(code / key), sums[key])]
        contents = {key: as_recorded((code / key).read_bytes(), sums[key]) or b"" for key in inside}
        if len(contents) < len(sums):
            contents = dict(ModelSource.of(address).like(sums).contents)

        same = {key: sha256(content).hexdigest() for key, content in contents.items()} == sums
        if not same or (place.endswith(".py") and not contents):
            raise InputError(
                f"{address} has changed or is missing, and {self._folder} has no copy of it; restore the file"
            )
        here = code.relative_to(self._folder).as_posix()
        self.code |= {f"{here}/{key}": content for key, content in contents.items()}
        self.addresses[address] = f"{here}/{Path(place).name}:{name}" if place.endswith(".py") else address

    def _add_given_class(self, given: GivenClass) -> None:
        """Add the code of a class that the sweep got as an object. Its file can be inside a package."""
        self._add_code(given.address, given.source)
        copy = locate_source_copies(Path(), given.source) / given.key
        self.addresses[given.address] = f"{copy.as_posix()}:{given.address.rpartition(':')[2]}"

    def _move_classes(self, content: Mapping[str, Any], folder: Path, up: str) -> list[dict[str, Any]]:
        """Return the entry `classes` of a manifest or run file in a folder. `up` leads from there to the results."""
        entries = []
        for given in read_given_classes(content, folder):
            copy = self.addresses.get(given.address)
            entries.append({**vars(given), "address": up + copy if copy else Path(given.address).name})
        return entries

    def new_manifest(self) -> dict[str, Any]:
        """Return the manifest with the new paths."""
        old = self._manifest
        names = {path: HERE + new for path, new in self.inputs.items()}
        plan = old["plan"]
        identity = old["identity"]
        # earlier versions recorded commands with absolute paths
        sessions = [
            {**session, "command": self._without_folders(session["command"])} for session in old["sessions"]
        ]

        new = {
            **old,
            "identity": {**identity, "factors": renamed(identity["factors"], names)},
            "files": renamed(get_stored_files(self._folder, old).checksums, names),
            "sessions": sessions,
            "plan": {
                **plan,
                "model": self.addresses.get(plan["model"], plan["model"]),
                "model_name": Path(plan["model_name"]).name,
                "factors": self._move_levels(plan["factors"], names),
            },
        }

        if "typed" in plan:
            new["plan"]["typed"] = self._move_levels(plan["typed"], names)
        if self.answers:
            new["answers"] = len(self.answers)
        if "wording" in old:
            new["wording"] = {
                factor: self._move_wording(words, names) for factor, words in old["wording"].items()
            }
        if "classes" in old:
            new["classes"] = self._move_classes(old, self._folder, "")
        if "parts" in old:
            new["parts"] = self._new_parts(old["parts"], self._folder, "")
        return new

    def _move_levels(self, factors: Mapping[str, Any], names: Mapping[str, str]) -> dict[str, list[Any]]:
        """Return the levels of each factor with the new paths."""
        return {
            factor: [self._new_level(level, names) for level in levels] for factor, levels in factors.items()
        }

    def _move_wording(self, wording: Mapping[str, Any], names: Mapping[str, str]) -> dict[str, Any]:
        """Return the user's words for the levels of a factor, with the new paths and without the user's folders."""
        moved = {}
        for kind, pairs in wording.items():
            words = {self._new_level(cell, names): self._text(text) for cell, text in pairs}
            is_distinct = len({*words.values()}) == len(words)  # files in two folders can have the same name
            moved[kind] = [*map(list, words.items())] if is_distinct else []
        return moved

    def _new_level(self, level: Any, names: Mapping[str, str]) -> Any:
        """Return a level with the new paths. The path in the text of an object has quotes if it needs them."""
        inside = isinstance(level, str) and "(" in level and level not in names
        return renamed(level, {written(old): written(new) for old, new in names.items()} if inside else names)

    def _new_parts(self, parts: Mapping[str, Any], folder: Path, up: str) -> dict[str, Any]:
        """Return the entry `parts` of a manifest or run file in a folder. `up` leads from there to the results."""
        return {
            name: {**part, "address": up + self.addresses[make_address_absolute(part["address"], folder)]}
            for name, part in parts.items()
        }

    def _shards(self) -> Iterator[tuple[str, bytes]]:
        """Yield the name and the content of each file of a shard. Journals become shards."""
        with TemporaryDirectory(prefix="accord-") as place:
            for number, names in shard_files(self._folder).items():
                if shard_file("runs", number) not in names and journal_file(number) in names:
                    shutil.copyfile(self._folder / journal_file(number), Path(place) / journal_file(number))
                    write_shards(Path(place), number, self._layout)
            for folder in (self._folder, Path(place)):
                for number, names in shard_files(folder).items():
                    for name in sorted(names - {journal_file(number)}):
                        if shard_file("runs", number) in names:
                            yield name, self._shard(folder / name)

    def _shard(self, path: Path) -> bytes:
        """Return a file of a shard without the folders of the author in levels and errors."""
        table = pq.read_table(path)
        changed = False
        for name in {*self._layout.design.levels, "error", "traceback"} & {*table.column_names}:
            texts = table[name].unique().to_pylist() if pa.types.is_string(table[name].type) else []
            new = {text: text and self._text(text) for text in texts}
            if any(text != shortened for text, shortened in new.items()):
                column = pa.array([new[text] for text in table[name].to_pylist()], pa.string())
                table = table.set_column(table.column_names.index(name), name, column)
                changed = True
        if not changed:
            return path.read_bytes()
        buffer = BytesIO()
        pq.write_table(table, buffer, compression="zstd", write_page_checksum=True)
        return buffer.getvalue()

    def _run_file(self, path: Path, up: str) -> str:
        """Return the text of a run file with the new paths. `up` leads from its folder to that of the sweep."""
        try:
            content = with_absolute_paths(json.loads(path.read_text(encoding="utf-8")), path.parent)
            names = {old: f"{HERE}{up}{new}" for old, new in self.inputs.items()}
            content |= {
                key: renamed(content[key], names)
                for key in ("scenario", "made_by", "files")
                if key in content
            }
            model = make_address_absolute(content["model"], path.parent)
            if model in self.addresses:
                content["model"] = up + self.addresses[model]
            if "classes" in content:
                content["classes"] = self._move_classes(content, path.parent, up)
            if "parts" in content:
                content["parts"] = self._new_parts(content["parts"], path.parent, up)
            return run_text(content)
        except (ValueError, KeyError, TypeError, AttributeError):
            raise InputError(
                f"{path} is not a run file of these results; move it to another folder"
            ) from None

    def _text(self, text: str) -> str:
        """Return a text in which the user's files have no folders."""
        return self._without_folders(str(renamed(text, {path: Path(path).name for path in self.inputs})))

    def _without_folders(self, text: str) -> str:
        for place in self._places:
            text = place.sub("", text)
        return without_folders(text)
