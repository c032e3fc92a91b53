"""The models. Each file defines one model, whose class has the file's name in camel case."""

from ...core.catalogue import Catalogue
lazy from ..agreement import AgreementModel

__all__ = ["models"]

models: Catalogue[type[AgreementModel]] = Catalogue(__name__, "model")
