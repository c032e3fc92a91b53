"""Site: the models and the results folder that a server shows."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from importlib import import_module
from pathlib import Path

from ...core.errors import UnknownNameError
from ...core.parameters import get_public_name
from ...experiments.storage.manifest import read_manifest_and_layout
from ...experiments.user_code.loading import load_model
from ...models.agreement import AgreementModel
from ...models.catalogue import models
from ...models.messages.trace import Schedule
from ...models.seeds import GENERATOR_LOCK
from .allowance import Allowance
from .watched_code import WatchedCode

__all__ = ["SITE", "Site", "purpose"]


@dataclass
class Site:
    """The models and results that a server shows.

    `models` has all models of the catalogue, and possibly a user's own, by their names in addresses. `results` is the
    results folder. `schedules` has those of recorded runs, by the address of the run without a step, and `run_file` is
    the file from which they were read. `code` has the files that the user can edit while the server runs.
    `own_parts` has the user's classes that the command has named, by model and field.
    """

    models: Mapping[str, type[AgreementModel]] = field(default_factory=lambda: models)
    results: Path | None = None
    schedules: Mapping[str, Schedule | None] = field(default_factory=dict)
    allowance: Allowance = field(default_factory=Allowance)
    run_file: str = ""
    code: WatchedCode = field(default_factory=WatchedCode)
    own_parts: Mapping[str, Mapping[str, str]] = field(default_factory=dict)

    @classmethod
    def of(cls, model: str | None, results: Path | None = None) -> Site:
        """Return a site with all models of the catalogue. `model` can add a model, in a form that `load_model` reads.

        Raises InputError if the model does not exist, or if the folder contains no results.
        """
        if results is not None:
            read_manifest_and_layout(results)
        if model is None or model in models:
            return cls(results=results, allowance=Allowance(results))
        own = load_model(model)
        own_name = get_public_name(own)
        others = {name: kind for name, kind in models.items() if name != own_name}
        # the user's model is last
        site = cls({**others, own_name: own}, results, allowance=Allowance(results))
        site.code.add_model(own_name, model)
        return site

    def load_edits(self) -> None:
        """Load the user's files again if one of them has changed. An error in a file is raised at every call."""
        with GENERATOR_LOCK:  # no other tab runs the user's code meanwhile
            if self.code.is_edited:
                self.models = {**self.models, **self.code.load_again()}

    def model(self, name: str) -> type[AgreementModel]:
        """Return the model with this name. An unknown name raises UnknownNameError, which suggests known names."""
        if name not in self.models:
            raise UnknownNameError("model", name, self.models, meant=models.meant_by(name))
        return self.models[name]


def purpose(kind: type[AgreementModel]) -> str:
    """Return what a model is about: the first sentence of its module's docstring, without the name.

    >>> purpose(models["swarm"])[:29]
    'Robots in the plane move acco'
    """
    about = (import_module(kind.__module__).__doc__ or "").partition("\n\n")[0]
    _, _, sentence = " ".join(about.split()).partition(": ")
    return sentence[:1].upper() + sentence[1:]


SITE = Site()
"""The site that this process serves."""
