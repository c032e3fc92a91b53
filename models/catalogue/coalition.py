"""Coalition: countries join or leave a treaty on pollution, until no country wants to change its choice.

Abatement of pollution is a public good: it helps all countries, but only the country that abates pays for it. Members
of the treaty abate as much as is best for all members together. Other countries abate only as much as is best for
themselves. In each step, one country that would earn more by joining or leaving does so. It expects that the members
adapt their abatement, and that no other country joins or leaves. The run ends when the treaty is stable: no member
wants to leave (internal stability), and no other country wants to join (external stability).

**Emergence.** The size of the treaty and the total abatement result from the choices of single countries.
**Objectives.** Each country maximises its benefit from the total abatement minus the cost of its own abatement.
**Sensing.** Each country knows the members, and the benefits and costs of all countries.
**Stochasticity.** The next country is drawn at random from those that want to join or leave.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from typing import Annotated, Any, ClassVar, Literal, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import BeforeValidator, Field, field_serializer, field_validator, model_validator

from ...agents.negotiator import Negotiator
from ...core.by_party import PerParty, numbers_in, serialised
from ...core.cautions import Caution
from ...core.columns import Column
from ...core.errors import InputError
from ...core.row_labels import USE_DICT, get_row_labels
from ...core.text_form import text_to_value
from ..agreement import AgreementModel
from ..declarations import Assumptions, Feature
from ..networks.built import build
from ..networks.everybody import Everybody
from ..networks.network import Network
from ..parties.joining import Join
from ..parties.row_order import is_reordering
from ..parties.scenario import PartyScenario
from ..parties.tables import Parties, declare_parties_field
from ..records import rows_to_step_columns
from ..seeds import Purpose
from ..treaties.abatement import Abatement, Indifferent
from ..treaties.membership import PROPERTIES, judge
from ..verdict import Judgement, Property

__all__ = ["Coalition"]

_DEFAULT_COUNTRIES = 10
_MAX_COUNTRIES = 500
_MIN_NUMBER, _MAX_NUMBER = 1e-30, 1e30  # the limits of each benefit and cost


def _read_numbers(value: Any) -> Any:
    """Return one number or several as a tuple."""
    value = text_to_value(value) if isinstance(value, str) else value
    return (value,) if np.ndim(value) == 0 else tuple(value)


_Number = Annotated[float, Field(ge=_MIN_NUMBER, le=_MAX_NUMBER)]
Numbers = Annotated[tuple[_Number, ...], BeforeValidator(_read_numbers)]


class CoalitionScenario(PartyScenario):
    """Parameters of `Coalition`."""

    countries: int | None = Field(
        None,
        ge=2,
        le=_MAX_COUNTRIES,
        description="number of countries; none: the length of `benefits` or `costs`, or else 10",
    )
    benefits: Numbers = Field(
        (1.0,),
        description="benefit b of a country from each unit that any country abates: one positive number for all "
        "countries, or a list with one for each",
    )
    costs: Numbers = Field(
        (1.0,),
        description="factor c in a country's cost c q^2 / 2 of abating q units: one positive number for all countries, "
        "or a list with one for each",
    )
    indifferent: Indifferent = Field(
        "stay",
        description="choice of a country that earns exactly the same inside and outside the treaty: it stays or joins "
        "(stay), or it leaves or stays outside (leave)",
    )
    minimum: int = Field(
        2,
        ge=2,
        description="number of members with which the treaty is in force; with fewer members, each country acts alone",
    )
    start: Literal["all", "nobody"] = Field("all", description="members of the treaty at the start")
    parties: Parties = declare_parties_field()

    # These parameters have a number for each country. They are tuples in the order of the countries, or `PerParty`
    # objects if the user gave the numbers by name or as a column of the table `parties`.
    per_party: ClassVar[tuple[str, ...]] = ("benefits", "costs")

    _advice_on_ids: ClassVar[Mapping[str, str]] = {"benefits": USE_DICT, "costs": USE_DICT}

    @field_validator("benefits", "costs", mode="wrap")
    @classmethod
    def _read_numbers_by_name(cls, value: Any, handler: Any) -> Any:
        """Accept numbers by the names of countries, or from a column of the table `parties`.

        Pydantic's `handler` validates all other values as `Numbers`.
        """
        # the texts have the forms "attribute(name=gdp)" and "{France: 2, Italy: 1}"
        is_by_name = isinstance(value, PerParty | Mapping) or str(value).startswith(("attribute(", "{"))
        return numbers_in(value) if is_by_name else handler(value)

    @field_serializer("benefits", "costs", mode="wrap")
    def _serialise_numbers(self, value: Any, handler: Any) -> Any:
        return serialised(value, handler)

    # The next four methods override those of `PartyScenario`, which expects a parameter `network`.

    def _derive_default_network(self) -> None:
        """Return None, because the countries have no network."""

    def _joined(self) -> Join:
        """Return the table `parties`, joined to a complete network with one node for each of its countries."""
        assert self.parties is not None
        n = build(self.parties, np.random.default_rng(0)).n  # the number of countries in the table
        return self._join(Everybody(n, "the countries"))

    def _get_party_network(self) -> Network:
        return super()._get_party_network() if self.parties is None else self._joined().network

    def _lists(self) -> Iterator[tuple[str, Sequence[Any]]]:
        """Yield the parameters that list a number for each country by its position, if there is a table."""
        if self.parties is None:
            return
        for name in self.per_party:
            numbers = getattr(self, name)
            if isinstance(numbers, tuple) and len(numbers) > 1:
                yield name, numbers

    def cautions(self) -> list[str]:
        """Also warn if there is no table, and two Series list the same countries in different orders."""
        sentences = super().cautions()
        indexes = [row_labels.labels for row_labels in get_row_labels(self).values()]
        if self.parties is None and len(indexes) == 2 and is_reordering(*indexes):
            sentences.append(
                Caution.decisive(
                    "costs",
                    "benefits and costs are paired by position, but their indexes have different orders",
                    fix="use costs.loc[benefits.index]",
                    plain="benefits and costs are paired by position, although the data list the countries in "
                    "different orders",
                )
            )
        return sentences

    @cached_property
    def names(self) -> Sequence[str] | None:
        """The names of the countries; None without a table."""
        return None if self.parties is None else self._get_party_network().labels

    @property
    def numbers(self) -> list[tuple[float, ...]]:
        """The benefits and the costs."""
        settings: tuple[Any, ...] = self.benefits, self.costs
        # each tuple has one number for all countries, or one for each
        return [setting.by_node if isinstance(setting, PerParty) else setting for setting in settings]

    @model_validator(mode="after")
    def _fits(self) -> Self:
        """Check that all parameters describe the same countries, and that their numbers are within the limits."""
        n = self.size
        if n > _MAX_COUNTRIES:
            raise InputError(f"benefits and costs describe {n} countries", f"use at most {_MAX_COUNTRIES}")
        if self.names is not None and n != len(self.names):
            raise InputError(
                f"countries={n}, but the table has {len(self.names)} countries", "omit countries"
            )
        for name, numbers in zip(self.per_party, self.numbers, strict=True):
            # Pydantic has not checked the limits of the numbers that were given by name.
            if self.names is not None and not _MIN_NUMBER <= min(numbers) <= max(numbers) <= _MAX_NUMBER:
                named_numbers = zip(self.names, numbers, strict=True)
                country = next(
                    label for label, number in named_numbers if not _MIN_NUMBER <= number <= _MAX_NUMBER
                )
                raise InputError(f"{name} of {country} must be from 1e-30 to 1e30", "use a positive number")
            if len(numbers) not in (1, n):
                raise InputError(
                    f"{name} has {len(numbers)} numbers, but there are {n} countries",
                    "give one number for all countries, or one for each",
                )
        if self.minimum > n:
            raise InputError(
                f"minimum={self.minimum}, but there are only {n} countries",
                f"use 2 to {n}",
                setting="minimum",
            )
        return self

    @property
    def size(self) -> int:
        """The number of countries."""
        listed = max(map(len, self.numbers)) if self.names is None else len(self.names)
        if self.countries is not None:
            return self.countries
        # one number for all countries does not count them
        return listed if listed > 1 else _DEFAULT_COUNTRIES

    def game(self) -> Abatement:
        """Return the game that the countries play."""
        # a single number is repeated for all countries
        benefits, costs = (numbers * (self.size // len(numbers)) for numbers in self.numbers)
        return Abatement(benefits, costs, self.minimum, self.indifferent)


class Coalition(AgreementModel[CoalitionScenario]):
    """A self-enforcing treaty with open membership, with constant marginal benefits and quadratic costs.

    Attributes
    ----------
    game : Abatement
        The payoffs of all countries for any members.
    memberships : list of frozenset of int
        The members at the start and after every step.
    movers : list of int
        The countries that now want to join or leave.

    References
    ----------
    .. [1] S. Barrett, "Self-enforcing international environmental agreements", Oxford Economic Papers 46 (1994)
           878-894, doi:10.1093/oep/46.Supplement_1.878.
    .. [2] C. Carraro, C. Marchiori, S. Oreffice, "Endogenous minimum participation in international environmental
           treaties", Environmental and Resource Economics (2009), doi:10.1007/s10640-009-9264-x.

    Examples
    --------
    >>> [len(Coalition(indifferent=choice, rng=1).run().members) for choice in ("stay", "leave")]
    [3, 2]
    """

    Scenario = CoalitionScenario
    party_nouns = ("country", "countries")
    headlines = ("members", "gap_closed")
    reported_assumptions = Assumptions(
        choices=("start", "indifferent"), default_sources={"countries": ("size",)}
    )
    has: ClassVar[Collection[str]] = (Feature.OPINIONS,)
    quantity = ("members of the treaty", "1")
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        "countries": Column.of_parties("number of countries"),
        "members": Column.of_parties("number of members of the treaty"),
        "member_nodes": Column("string", "1", "numbers of the members; empty without members"),
        "abatement": Column("float64", "units", "total abatement of all countries"),
        "abatement_alone": Column("float64", "units", "total abatement without cooperation"),
        "abatement_full": Column("float64", "units", "total abatement if all countries are members"),
        "welfare": Column.of_value("sum of all payoffs"),
        "welfare_alone": Column.of_value("sum of all payoffs without cooperation"),
        "welfare_full": Column.of_value("sum of all payoffs if all countries are members"),
        "gap_closed": Column.of_number(
            "gain of welfare from the treaty, as a share of the gain from full cooperation"
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column("float64", "parties", "number of countries that want to join or leave"),
        "members": outcomes["members"],
        "abatement": outcomes["abatement"],
        "welfare": outcomes["welfare"],
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column.of_integer("number of the country"),
        "label": Column.of_text("name of the country"),
        "member": Column.of_flag("whether the country is a member of the treaty", is_outcome=True),
        "benefit": Column("float64", "value/unit", "benefit b of the country from each unit of abatement"),
        "cost": Column("float64", "value/unit^2", "factor c in the country's cost of abatement"),
        "abatement": Column("float64", "units", "abatement of the country"),
        "payoff": Column.of_value(
            "benefit from the total abatement minus the cost of the party's own abatement"
        ),
        "payoff_alone": Column.of_value("payoff without cooperation"),
        "payoff_full": Column.of_value("payoff if all countries are members"),
        "incentive": Column.of_value(
            "payoff as a member minus the payoff outside, if the other countries keep their choice"
        ),
    }

    def setup(self) -> None:
        """Build the game, and choose the first members."""
        scenario = self.scenario
        self.game = scenario.game()
        self._mover_rng = self.seed.stream(Purpose.SCHEDULE)
        self.memberships: list[frozenset[int]] = []
        self._movers_by_membership: dict[frozenset[int], list[int]] = {}  # for each set of members so far
        first_members = range(self.game.n) if scenario.start == "all" else ()
        self._record_members(frozenset(first_members))

    def _record_members(self, members: frozenset[int]) -> None:
        """Record the members, and find the countries that want to join or leave."""
        self.memberships.append(members)
        if members not in self._movers_by_membership:
            self._movers_by_membership[members] = self.game.movers(members)
        self.movers = self._movers_by_membership[members]

    def advance(self) -> None:
        """Let one country join or leave. If the first treaty is already stable, nothing changes."""
        members = self.members
        if self.movers:
            mover = self.movers[self._mover_rng.integers(len(self.movers))]
            members = members ^ {mover}  # a member leaves, and any other country joins
        self._record_members(members)
        self.running = bool(self.movers)

    @property
    def members(self) -> frozenset[int]:
        """The present members of the treaty."""
        return self.memberships[-1]

    @property
    def opinions(self) -> NDArray[np.float64]:
        """1 for each member and 0 for each other country, (n,)."""
        return np.array([country in self.members for country in range(self.game.n)], dtype=np.float64)

    @property
    def has_names(self) -> bool:
        """Whether the countries have names, which come from the table `parties`."""
        return self.scenario.names is not None

    def label(self, node: int) -> str:
        """Return a country's name."""
        names = self.scenario.names
        return str(names[node] if self.has_names and names is not None else node)

    def holding(self, node: int) -> str:
        """Return whether a country is a member, as a short text."""
        return "member" if node in self.members else "outside"

    def parties(self) -> None:
        """Create a `Negotiator` for each country."""
        for node in range(self.game.n):
            Negotiator(self, node)

    def judge(self) -> list[Judgement]:
        has_anyone_moved = len(self._movers_by_membership) > 1
        return judge(self.game, self.members, self.movers, self.clock, moved=has_anyone_moved)

    def _list_compared_memberships(self) -> dict[str, Collection[int]]:
        """Return the members now, without cooperation and with full cooperation, by the suffix of their columns."""
        return {"": self.members, "_alone": (), "_full": range(self.game.n)}

    def outcome(self) -> dict[str, Any]:
        compared = self._list_compared_memberships()
        welfare = {suffix: sum(self.game.payoffs(members)) for suffix, members in compared.items()}
        abatement = {suffix: sum(self.game.abatements(members)) for suffix, members in compared.items()}
        # the empty suffix stands for the present members
        gain = welfare[""] - welfare["_alone"]
        full_gain = welfare["_full"] - welfare["_alone"]
        return {
            "countries": self.game.n,
            "members": len(self.members),
            "member_nodes": self.format_party_names(sorted(self.members)),
            **{f"abatement{suffix}": float(total) for suffix, total in abatement.items()},
            **{f"welfare{suffix}": float(total) for suffix, total in welfare.items()},
            "gap_closed": float(gain / full_gain),
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return the number of countries that want to move, and the members, abatement and welfare in each step."""
        rows = []
        for members in self.memberships:
            abatement = float(sum(self.game.abatements(members)))
            welfare = float(sum(self.game.payoffs(members)))
            rows.append((len(self._movers_by_membership[members]), len(members), abatement, welfare))
        return rows_to_step_columns(rows, Coalition.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return each country's choice and payoff now, and its payoffs without and with full cooperation."""
        game = self.game
        compared = self._list_compared_memberships()
        # the game computes with fractions, which become floats below
        exact_columns: dict[str, list[Fraction]] = {
            "benefit": game.benefits,
            "cost": game.costs,
            "abatement": game.abatements(self.members),
            **{f"payoff{suffix}": game.payoffs(members) for suffix, members in compared.items()},
            "incentive": game.incentives(self.members),
        }
        return {
            **self.build_identity_columns(game.n),
            "member": self.opinions == 1,
            **{name: np.array(values, dtype=np.float64) for name, values in exact_columns.items()},
        }
