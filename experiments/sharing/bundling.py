"""Bundles: one archive with a folder of results and everything that another researcher needs to continue it.

The archive is a ZIP file. It contains one folder, which every command of accord accepts after it is unpacked: the runs,
copies of the user's files and code, the report, a README, the exact versions, and the study as a TOML file. In all
these files, the copies replace the paths on the author's machine. The archive of an attack, a fit or a threshold
has the question, its report, and each of its sweeps in this form.
"""

import json
import shutil
from collections import defaultdict
from collections.abc import Iterable
from io import BytesIO
from logging import getLogger
from pathlib import Path
from typing import IO
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from ...agents.language.answer_files import ANSWERS, PACKED
from ...core.errors import InputError
from ...core.shell import format_shell_command
from ...core.whole_files import replace_file
from ...models.files.safe_names import file_name, with_same_suffix
from ..folders.file_names import ADDED_RUNS, list_added_sweeps
from ..folders.links import refuse_symbolic_links
from ..folders.old_report import old_report
from ..folders.opened_files import warn_of_changed_files
from ..folders.other_programs import ATTRIBUTES, UNCONVERTED
from ..folders.questions import QUESTION, is_question, read_search_file, sweeps_in
from ..maintenance.verifying import check_question, check_runs
from ..result import Result
from ..storage.manifest import read_manifest_and_layout
from ..storage.outputs import add_file_record
from ..stored_code.given_classes import describe_unlisted_code, read_given_classes
from .bundle_content import BundleContent, Files, find_files
from .bundle_data_files import list_omitted_data_files
from .bundle_study import format_study
from .bundle_texts import question_readme, readme
from .bundle_versions import format_constraints, list_imported_packages
from .unread_columns import UnreadColumns

__all__ = ["bundle"]

_LOG = getLogger(__name__)


def bundle(folder: Path | str, out: Path | str | None = None, *, all_columns: bool = False) -> Path:
    """Write an archive with the results in a folder, and everything that is needed to repeat and to extend them.

    Parameters
    ----------
    folder
        The folder with the results of a sweep or of a question. They may be unfinished. The folder does not change.
    out
        The archive, a new file that ends in ``.zip``. The default is next to the folder, with the name of the folder.
    all_columns
        Whether to publish input tables although they have columns, rows, attributes or sheets that no run reads.

    Returns
    -------
    Path
        The path of the archive.

    Raises
    ------
    InputError
        If the folder contains no sweep, or links. If some of its files are damaged, if a file of the user has changed
        and the folder has no copy, or if the archive exists. Without `all_columns`, also if an input table has a
        column or a row that no run reads. No archive is written then.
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
        results = [Result.open(folder / sweep) for sweep in (".", *list_added_sweeps(folder))]
    if out.suffix != ".zip":
        raise InputError(f"{out}: an archive must end in .zip", f"use {out.with_suffix('.zip')}")
    if out.exists():
        raise InputError(f"{out} already exists", "delete it, or give another file")
    for result in results:
        check_runs(result.folder, *read_manifest_and_layout(result.folder))

    contents = [BundleContent(result, folder) for result in results]
    columns = UnreadColumns.find_in(contents)
    if not all_columns:
        columns.refuse()
    files = _generate_question_files(folder, contents) if has_question else _generate_sweep_files(*contents)
    out.parent.mkdir(parents=True, exist_ok=True)
    replace_file(out, lambda file: _write_zip(file, file_name(name), files))

    columns.warn()
    _warn_of_windows_names(contents[0].code)
    _warn_of_missing_code(results)
    if omitted := list_omitted_data_files(results):
        _LOG.warning(
            "the archive lacks these data files of your code: %s; send them separately", ", ".join(omitted)
        )
    for result in results if has_question else results[:1]:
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


def _generate_sweep_files(content: BundleContent, added: BundleContent | None = None) -> Files:
    """Yield the files of the archive of a sweep, with those of the runs that `tolerance` has added."""
    manifest = content.new_manifest()
    packages = list_imported_packages(content.code)
    yield "README.md", readme(content.result, manifest, packages).encode()
    yield "constraints.txt", format_constraints(content.result, packages).encode()
    if text := format_study(manifest):
        yield "study.toml", text.encode()
    yield ATTRIBUTES, UNCONVERTED  # a .gitattributes file that keeps git from converting line ends
    yield from content.files()
    if added is not None:
        yield from ((f"{ADDED_RUNS}/{name}", file) for name, file in added.files())


def _generate_question_files(folder: Path, contents: list[BundleContent]) -> Files:
    """Yield the files of the archive of an attack, a fit or a threshold."""
    sweep_paths = [content.result.folder.relative_to(folder).as_posix() for content in contents]
    code = {path: source for content in contents for path, source in content.code.items()}
    packages = list_imported_packages(code)
    first = contents[0]
    sweeps = {sweep_path: content.result for sweep_path, content in zip(sweep_paths, contents, strict=True)}
    yield "README.md", question_readme(folder, sweeps, first.new_manifest(), packages).encode()
    yield "constraints.txt", format_constraints(first.result, packages).encode()
    yield ATTRIBUTES, UNCONVERTED  # a .gitattributes file that keeps git from converting line ends

    for name, path in find_files(folder, (QUESTION, "search/*.json")).items():
        yield name, json.dumps(first.without_paths(read_search_file(path)), indent=2).encode()
    for sweep_path, content in zip(sweep_paths, contents, strict=True):
        yield from ((f"{sweep_path}/{name}", file) for name, file in content.files())

    # The question's run files point to the code and the inputs of one sweep, by default the first. The run file of an
    # attack comes from its sweep "check", which can have code that the first sweep lacks.
    check_indices = (index for index, sweep_path in enumerate(sweep_paths) if sweep_path.startswith("check"))
    index = next(check_indices, 0)
    yield from add_file_record(folder, contents[index].reports(folder, f"{sweep_paths[index]}/"))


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
