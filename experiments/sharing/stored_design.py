"""The design in a results folder: restore its model and its levels, so that further runs can be computed."""

from dataclasses import replace
from pathlib import Path

from ...core.errors import InputError
from ...models.agreement import AgreementModel
from ..designs.design import Design
from ..designs.plan_context import Origin
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..plans.plan import Plan
from ..plans.precision import Precision
from ..recording.stored_cautions import read_plan_cautions
from ..storage.manifest import get_stored_files
from ..stored_code.class_loading import ClassLoader
from ..stored_code.given_classes import describe_unlisted_code
from ..user_code.own_parts import import_trusted_parts

__all__ = ["restore_model_and_design", "restore_plan"]


def restore_plan(folder: Path, manifest: Manifest, layout: Layout, model: object = None) -> Plan:
    """Return the plan of the sweep in a folder. Raises InputError if it needs code that the user has not trusted."""
    model_class, design = restore_model_and_design(folder, manifest, layout, model)
    try:
        plan = Plan.of(model_class, design, layout.replicates, layout.seed, manifest["plan"]["record"])
    except InputError as error:
        if advice := describe_unlisted_code(manifest):
            raise error.add_fix(advice) from None
        raise
    # A stored level omits a typed size that equals the default. Sweeps with a wording were checked when they began.
    if "wording" in manifest:
        plan.points.cautions.accept_default_sizes()
    if "cautions" in manifest:
        plan.points.cautions.accept_defaults_of_parts(read_plan_cautions(manifest))

    until = Precision(**manifest["until"]) if "until" in manifest else None
    origin = Origin(is_restored=True)
    return replace(plan, part=layout.part, until=until, listed_seeds=layout.listed_seeds, origin=origin)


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
