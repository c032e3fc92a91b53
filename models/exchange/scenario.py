"""The parameters of an exchange, and the checks that they fit together."""

from collections.abc import Mapping
from typing import Annotated, Any, ClassVar

import numpy as np
from pydantic import Field, NonNegativeFloat, PositiveFloat, model_validator

from ...agents.conducts import Conduct
from ...agents.conducts.crash import Crash
from ...agents.conducts.silent import Silent
from ...agents.exchange.exchanges import ExchangeRule, exchanges
from ...core.cautions import Caution, Hindrance
from ...core.errors import InputError
from ...core.fields import Proportion
from ..deals.base import DealingScenario
from ..networks.built import build_undirected_network
from ..networks.topologies import Topology, topologies
from ..parties.hooks import Calls, conduct_calls
from ..parties.tables import Parties, declare_parties_field
from ..scenario import Grain
from .endowments import Endowment, endowments
from .holdings import counted
from .pairs import Pairs

__all__ = ["ExchangeScenario"]


class ExchangeScenario(DealingScenario):
    """Parameters of `Exchange`."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "complete(n=50)", "network in which only neighbours can meet; directions are ignored"
    )
    exchange: Annotated[ExchangeRule, *exchanges.choice] = exchanges.option(
        "barter", "rule for an exchange between two parties"
    )
    endowment: Annotated[Endowment, *endowments.choice] = endowments.option(
        "uniform", "initial holdings of the parties"
    )
    tolerance: PositiveFloat = Field(
        1e-6,
        description="greatest difference between the logarithms of two parties' marginal rates of substitution that "
        "counts as agreement",
    )
    debt: NonNegativeFloat = Field(0.0, description="greatest debt of a party; only for exchanges of money")
    tax: Proportion = Field(
        0.0,
        description="share of its wealth that each party pays after each step; the revenue is distributed equally; "
        "only for divisible money",
    )
    parties: Parties = declare_parties_field()

    ignores_weights: ClassVar[bool] = True
    keeps_directions: ClassVar[bool] = False
    sometimes_idle: ClassVar[tuple[str, ...]] = ("tolerance",)

    @classmethod
    def sample_steps(cls, point: Mapping[str, Any]) -> dict[str, Grain]:
        """Return the amounts that must be whole coins."""
        rule = exchanges.choose(point.get("exchange", cls.model_fields["exchange"].default))
        return dict.fromkeys(("debt", "endowment.amount"), Grain(1, "whole coins")) if rule.whole else {}

    def _needed_nodes(self) -> int:
        return super()._needed_nodes() or len(getattr(self.endowment, "amounts", ()))

    def list_called_hooks(self) -> Calls:
        """Return the methods of the conduct that the model can call. Parties with money claim nothing."""
        hooks = [hook for hook in self.conduct_hooks if hook != "claim" or self.exchange.priced]
        return conduct_calls(self.conduct, *hooks) if self.traitors else []

    def idle_settings(self) -> list[str]:
        """Return one sentence for each setting that cannot change the runs of this exchange."""
        sentences = super().idle_settings()
        if self.exchange.priced or self.tolerance == self.default_of("tolerance"):
            return sentences
        caution = Caution.idle(
            "tolerance",
            "tolerance has no effect if parties exchange money",
            reason="they have no prices to agree on",
            fix="omit tolerance, or use exchange=barter",
            plain="the tolerance for differences between prices has no effect if parties only exchange money",
        )
        return [*sentences, caution]

    @model_validator(mode="after")
    def _suits_the_rule(self) -> ExchangeScenario:
        """Check that the exchange rule allows the debt and the tax."""
        rule = self.exchange
        for name, value in (("debt", self.debt), ("tax", self.tax)):
            if value and (rule.priced or rule.goods > 1):
                raise InputError(
                    f"{name}={value:g} needs money, but exchange={rule} trades goods",
                    f"use exchange=savings or {name}=0",
                    changes=[("exchange", "savings"), (name, 0)],
                )
        if rule.whole and self.debt % 1:
            raise InputError(f"debt={self.debt}: exchange={rule} moves whole coins", "use a whole number")
        if rule.whole and self.tax:
            raise InputError(
                f"tax={self.tax:g}: exchange={rule} moves whole coins, which cannot be distributed equally",
                "use exchange=savings(propensity=0), which splits divisible money at random",
                changes=[("exchange", "savings(propensity=0)")],
            )
        return self

    @model_validator(mode="after")
    def _fits(self) -> ExchangeScenario:
        """Check everything that can be checked before a run."""
        if not self.network.is_random:
            luck = np.random.default_rng(0)
            network = build_undirected_network(self.topology, luck)
            Pairs(network)
            counted(self.exchange, self.endowment.on(network), network.n, luck, self.debt)
            self.exchange.exponents(network.n, luck)
            self.check_parties_fit_network(network)
        return self

    def hinders(self, conduct: Conduct) -> Hindrance | None:
        """Return why a single conduct cannot act, with a fix; None if it can act."""
        needs_prices = not isinstance(conduct, Silent | Crash) and not conduct.defines("honours")
        if needs_prices and not self.exchange.priced:
            return Hindrance(
                f"parties claim and quote nothing with exchange={self.exchange}",
                "use conduct=breach, or conduct=silent",
            )
        return super().hinders(conduct)

    def largest_ring(self) -> float:
        """Return the number of traitors, because each of them claims one rate."""
        return self.traitors
