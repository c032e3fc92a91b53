"""Old runs of a Mesa model: whether Mesa received the seed in `model_seed`. Only a new start shows this."""

from contextlib import suppress
from logging import getLogger
from pathlib import Path

from ...core.debugging import interrupt_on_quit
from ...core.errors import InputError
from ...models.agreement import AgreementModel
from ...models.mesa_model import MesaModel
from ...models.mesa_model.constructor import inspect_constructor
from ..designs.plan import Plan
from ..folders.code_changes import list_edited_files
from ..folders.layout import Layout
from ..folders.manifest import read_manifest_and_layout
from ..user_code.repeats import chosen_runs, guard_runs
from .shared_state import find_own_places

__all__ = ["warn_of_old_seeds"]

_LOG = getLogger(__name__)


def warn_of_old_seeds(folder: Path, layout: Layout, plan: Plan) -> None:
    """Warn if the runs in a folder lack the correction mesa-seeds, and Mesa did not receive their `model_seed`."""
    manifest = read_manifest_and_layout(folder)[0]
    if "mesa-seeds" in manifest.get("corrections", ()) or not issubclass(plan.model, MesaModel):
        return
    if str(folder) in plan.history.opened or list_edited_files(folder, manifest, plan.layout.model):
        return

    models: list[AgreementModel] = []
    try:
        runs = chosen_runs(folder, plan, find_own_places(folder, layout, plan))
        # the sweep reports failed runs itself
        with guard_runs(plan, set()), suppress(Exception, SystemExit), interrupt_on_quit():
            models = [plan.start(run) for run in runs]
    except InputError as error:
        _LOG.warning(
            "%s has runs from before the correction mesa-seeds, which accord cannot repeat because %s; "
            "docs/upgrading.md says whether the correction concerns your model",
            *(folder, str(error).partition("; ")[0]),
        )
    if any(isinstance(model, MesaModel) and _had_another_seed(model) for model in models):
        _LOG.warning(
            "%s has runs from before the correction mesa-seeds, whose model_seed is not the seed that Mesa received; "
            "they may share one seed, or not be repeatable; repeat the sweep with another folder",
            folder,
        )


def _had_another_seed(model: MesaModel) -> bool:
    """Return whether Mesa lacked accord's seed in earlier versions, which trusted a constructor that takes a seed."""
    start, seeding = inspect_constructor(model.mesa_class), model._seeding
    takes_seed = start.scenario is not None or "rng" in start.own or "seed" in start.own
    return bool(seeding.received != seeding.offered or (takes_seed and seeding.was_missing))
