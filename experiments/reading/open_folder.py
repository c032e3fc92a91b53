"""An open results folder: where it is, whether it still has the same sweep, and when it is deleted.

A sweep without `out` writes to a temporary folder, which one object owns. Copies refer to this owner, so the folder
exists until the last of them is gone. A pickle contains the files, because it can outlive the folder.
"""

import weakref
from copy import deepcopy
from dataclasses import replace
from pathlib import Path
from shutil import rmtree
from tempfile import mkdtemp
from typing import Any, Self

import numpy as np

from ...core.errors import InputError
from ...models.agreement import AgreementModel
from ...models.networks.stored import search_in
from ..folders.file_names import MANIFEST
from ..folders.kept_path import KeptPath
from ..folders.layout import Growth, Layout
from ..folders.manifest_keys import Manifest
from ..folders.sessions import has_same_first_session
from ..maintenance.growing import keeps_run_numbers
from ..migration.manifests import migrate_manifest
from ..storage.manifest import NETWORKS, migrate_and_build_layout, read_manifest_and_layout
from ..user_code.loading import find_known_model

__all__ = ["OpenFolder", "PickledState"]

PickledState = tuple[dict[str, Any], dict[str, bytes]]
"""The attributes of an object, and the contents of its temporary files by their relative paths."""


class OpenFolder:
    """A results folder whose manifest has been read."""

    folder = KeptPath()
    _followed_model: type[AgreementModel] | None = None
    """The class with whose defaults the manifest was last compared."""

    def __init__(self, folder: Path | str) -> None:
        self.folder = Path(folder)
        self.manifest, self._layout = read_manifest_and_layout(self.folder)
        self._followed_model = find_known_model(self._layout.model)
        self.is_temporary = False
        # of a copy: the object with which a temporary folder is deleted
        self._owner: OpenFolder | None = None
        self._written: int | None = None  # the time of the manifest when it was last checked

    def _make_folder_temporary(self) -> None:
        """Let the folder be deleted together with the result."""
        self.is_temporary = True
        weakref.finalize(self, rmtree, self.folder, ignore_errors=True)

    def __copy__(self) -> Self:
        twin = object.__new__(type(self))
        vars(twin).update(vars(self), _owner=self._owner or self)
        return twin

    def __getstate__(self) -> PickledState:
        """Return the attributes, and the files of a temporary folder."""
        files = {}
        if self.is_temporary and self._owner is None:
            for path in self._require_folder(reads_runs=False).rglob("*"):
                if path.is_file():
                    files[path.relative_to(self.folder).as_posix()] = path.read_bytes()
        return {**vars(self), "_written": None, "_followed_model": None}, files

    def __setstate__(self, state: PickledState) -> None:
        attributes, files = state
        vars(self).update(attributes)
        migrate_manifest(self.manifest, None)  # `_follow_model` does the rest once the model is loaded
        if not self.is_temporary:
            return

        if self._owner is None:
            self.folder = Path(mkdtemp(prefix="accord-"))
            self._make_folder_temporary()
        else:
            self.folder = self._owner.folder

        for name, content in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_bytes(content)

    def _follow_model(self, model: type[AgreementModel] | None = None) -> None:
        """State the former defaults of a class that was loaded after the manifest, as it is for a pickle."""
        model = model or find_known_model(self._layout.model)
        if model is None or model is self._followed_model:
            return
        self._followed_model = model
        manifest, layout = migrate_and_build_layout(self.folder, deepcopy(self.manifest), model)
        if manifest != self.manifest:
            self.manifest = manifest
            self._adopt_layout(replace(layout, names=self._layout.names, growth=self._layout.growth))

    def _adopt_layout(self, layout: Layout) -> None:
        """Take a layout with the same runs, but with further factors or longer labels."""
        self._layout = layout

    def _require_folder(self, *, reads_runs: bool = True) -> Path:
        """Return the folder, or raise InputError if it no longer has these results.

        A caller that reads runs must take `_layout` after this call, because it then leaves out appended runs.
        """
        folder: Path = self.folder
        remedy = "open them in their new place with Result.open, or repeat the sweep"
        if not (folder / MANIFEST).exists():
            raise InputError(f"the results in {folder.absolute()} have been moved or deleted", remedy)

        self._follow_model()
        # another folder can have the same links with other attributes
        search_in(folder.absolute() / NETWORKS)
        written = (folder / MANIFEST).stat().st_mtime_ns
        if written != self._written:
            manifest, layout = read_manifest_and_layout(folder)
            if not has_same_first_session(self.manifest, manifest):
                raise InputError(f"another sweep has replaced the results in {folder.absolute()}", remedy)
            if reads_runs:
                self._follow_growth(manifest, layout)
                self._written = written
        return folder

    def _follow_growth(self, manifest: Manifest, layout: Layout) -> None:
        """Leave out the runs that were appended to the folder. Raise InputError if the others have new numbers."""
        before = self.manifest["identity"]
        now = manifest["identity"]
        has_same_size = (layout.total, layout.part) == (self._layout.total, self._layout.part)
        # a pickle moves a temporary folder, which changes the paths in its levels
        if has_same_size and (self.is_temporary or before == now):
            return

        if not keeps_run_numbers(self._layout, before["factors"], layout, now["factors"]):
            raise InputError(
                f"a later sweep has given the runs in {self.folder.absolute()} other numbers, so this result can no "
                "longer read them",
                "open the folder again with Result.open",
            )

        is_own = self._layout.wanted
        for session in self.manifest["sessions"]:  # with `until`, a folder can have more runs than it needs
            for first, last in session.get("runs", ()):
                is_own[first : last + 1] = True
        self._layout = replace(self._layout, growth=Growth(layout, np.flatnonzero(is_own)))
