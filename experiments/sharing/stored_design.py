"""The design in a results folder: restore its model and its levels, so that further runs can be computed."""

from dataclasses import replace
from pathlib import Path

from ...models.agreement import AgreementModel
from ..designs.design import Design
from ..folders.layout import Layout
from ..folders.manifest import get_stored_files
from ..folders.manifest_keys import Manifest
from ..user_code.class_loading import ClassLoader
from ..user_code.own_parts import import_trusted_parts

__all__ = ["restore_model_and_design"]


def restore_model_and_design(
    folder: Path, manifest: Manifest, layout: Layout, model: object = None
) -> tuple[type[AgreementModel], Design]:
    """Return the given model or that of the folder, and the design with the user's classes in place of their labels.

    Raises InputError if this needs code that the user has neither named nor run before.
    """
    import_trusted_parts(manifest.get("parts", {}), folder)
    loader = ClassLoader(manifest, folder)
    model_class = loader.load_model(model)

    files = get_stored_files(folder, manifest)
    contents = manifest["identity"]["factors"]
    levels = {}
    for factor, stored in layout.design.levels.items():
        originals = tuple(loader.restore_level(factor, place) for place in range(len(stored)))
        labels = files.replace_changed_files_by_copies(originals, exact=False)
        levels[factor] = tuple(
            loader.rebuild_level(model_class, factor, place, label, contents[factor][place])
            for place, label in enumerate(labels)
        )
    return model_class, replace(layout.design, levels=levels)
