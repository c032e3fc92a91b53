"""Checks that tell a type checker what a model offers.

They look at attributes and declarations, because a user's model need not inherit from the class that it resembles.
"""

from typing import TypeGuard

from ...models.declarations import Feature, Theory, features
lazy from ...models.agreement import AgreementModel
lazy from ...models.catalogue.averaging import Averaging
lazy from ...models.catalogue.chain import Chain
lazy from ...models.catalogue.legislature import Legislature
lazy from ...models.catalogue.negotiation import Negotiation
lazy from ...models.catalogue.vectors import Vectors
lazy from ...models.deals.base import DealingModel
lazy from ...models.mesa_model.model import MesaModel
lazy from ...models.messages.base import MessageModel
lazy from ..runs.starts import Start

__all__ = [
    "has_coalition_theory",
    "has_deals",
    "has_mesa_model",
    "has_mining_theory",
    "has_opinions",
    "has_protocol_theory",
    "has_robustness_theory",
    "has_schedule",
    "has_simulation",
    "has_spectrum",
    "has_tables",
]


def has_schedule(model: object) -> TypeGuard[MessageModel]:
    """Return whether a model can follow a recorded schedule of messages."""
    return hasattr(model, "schedule")


def has_simulation(model: object) -> TypeGuard[MessageModel]:
    """Return whether a model has a simulation of messages."""
    return hasattr(model, "simulation")


def has_mesa_model(model: object) -> TypeGuard[MesaModel]:
    """Return whether a model runs a plain Mesa model."""
    return hasattr(model, "mesa_model")


def has_tables(model: object) -> TypeGuard[Negotiation]:
    """Return whether a model has tables at which its parties negotiate."""
    return hasattr(model, "tables")


def has_deals(model: AgreementModel) -> TypeGuard[DealingModel]:
    """Return whether the parties of a model make deals."""
    return Feature.DEALS in features(model)


def has_spectrum(model: AgreementModel | Start) -> TypeGuard[Averaging]:
    """Return whether a model declares that the spectral theory of averaging applies to it."""
    return Theory.SPECTRUM in model.theory


def has_protocol_theory(model: AgreementModel) -> TypeGuard[MessageModel]:
    """Return whether a model declares that the theory of message protocols applies to it."""
    return Theory.PROTOCOLS in model.theory


def has_coalition_theory(model: AgreementModel) -> TypeGuard[Legislature]:
    """Return whether a model declares that the theory of legislative bargaining applies to it."""
    return Theory.COALITIONS in model.theory


def has_robustness_theory(model: AgreementModel) -> TypeGuard[Averaging]:
    """Return whether a model declares that the theory of robust networks applies to it."""
    return Theory.ROBUSTNESS in model.theory


def has_mining_theory(model: AgreementModel) -> TypeGuard[Chain]:
    """Return whether a model declares that the theory of proof of work applies to it."""
    return Theory.MINING in model.theory


def has_opinions(model: AgreementModel) -> TypeGuard[Averaging | Vectors]:
    """Return whether the parties of a model hold opinions, which can be numbers or vectors."""
    return hasattr(model, "opinions")
