"""ValuationScenario: which nodes buy and which sell, in the models with a valuation."""

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Annotated, Any, Final

from pydantic import BeforeValidator, Field

from ...core.errors import InputError, quote_value, shorten_text
from ..networks.attributes import entries_of, name_in
from ..parties.fitted import FittedScenario
from ..parties.ids_from_zero import name_nodes_by_id
from ..parties.keys import best_column
from ..parties.role_column import RoleColumn, RoleScenario, build_users_network, find_column, normalise_role
from .valuations import Valuation
from .valuations.smith import Smith

__all__ = ["SideAttribute", "ValuationScenario", "declare_roles_field"]

_SIDES: Final = ("buyer", "seller")

SideAttribute = Annotated[str | None, BeforeValidator(name_in)]
"""The type of the field `roles`."""


def declare_roles_field() -> Any:
    """Return the field `roles`."""
    return Field(
        None,
        title="Assigned roles",
        description="node attribute with the values buyer and seller, such as attribute(name=side); by default, a "
        "column or attribute `role` that has only these values; none: the buyers and the sellers are placed at random",
    )


class ValuationScenario(RoleScenario, FittedScenario):
    """Parameters of a model with the fields `valuation`, `roles` and `node_ids`."""

    if TYPE_CHECKING:
        valuation: Valuation = Smith()
        node_ids: bool | None = None

    def _list_role_names(self) -> Sequence[str]:
        return _SIDES

    def _derive_default_roles(self, column: RoleColumn) -> str | None:
        """Return the column, unless the traders get the nodes with their names."""
        return None if self._are_seated_by_name(self._fit_valuation(column)) else column.name

    def _set_default_roles(self) -> None:
        """Also give the default valuation as many buyers and sellers as the roles mark."""
        super()._set_default_roles()
        if self.roles is not None:
            column = find_column(self.roles, self.table, self.network)
        else:
            column = self._find_usable_column() if self._has_no_roles_by_default else None
        if column is not None and (valuation := self._fit_valuation(column)) != self.valuation:
            self._set_default("valuation", valuation)
            self._check_size_limits()

    def _fit_valuation(self, column: RoleColumn) -> Valuation:
        """Return the valuation. If it is the default, it gets the buyers and the sellers of a column."""
        buyers, sellers = _count_sides(column.entries)
        can_fit = self._can_fit_default and buyers > 0 and sellers > 0
        return Smith(buyers=buyers, sellers=sellers) if can_fit else self.valuation

    def _fit_default(self, nodes: int) -> Valuation:
        """Return the default valuation for a number of nodes. Without roles, half of the traders are sellers."""
        entries = () if self.roles is None else entries_of(self._get_party_network(), self.roles)
        _, marked = _count_sides(entries)
        sellers = marked if 0 < marked < nodes else nodes // 2
        return Smith(buyers=nodes - sellers, sellers=sellers)

    def _are_seated_by_name(self, valuation: Valuation) -> bool:
        schedules = valuation.build_example()
        if self.table is not None:
            roster = self.table.roster
            _, matches = best_column(roster, roster.columns, schedules.labels)  # such as "buyer 1"
            return bool(schedules.names) or matches == schedules.n

        network = build_users_network(self.network)
        if network is None or not schedules.names:
            return False
        return name_nodes_by_id(network, self.network, schedules.names, self.node_ids).labels is not None

    def _assign_party_values(self) -> None:
        super()._assign_party_values()
        if self.roles is not None and self.topology is None:
            raise InputError(
                f"roles={shorten_text(self.roles)} is an attribute of the network's nodes", "give a network"
            )
        if self._has_no_roles_by_default and (column := self._find_usable_column()) is not None:
            self._check_sides_of_named_traders(column.name)

    def _check_sides_of_named_traders(self, column: str) -> None:
        """Raise InputError if a column gives a trader another side than the valuation does."""
        network, sides = self._cast()
        for name, entry, side in zip(network.node_labels, entries_of(network, column), sides, strict=True):
            if normalise_role(entry) != side:
                raise InputError(
                    f"the column {quote_value(column)} makes {name} a {normalise_role(entry)}, but valuation="
                    f"{self.valuation} makes this trader a {side}",
                    "correct one of them, or ignore the column with roles=None",
                )

    def _read_attributes(self) -> Iterator[tuple[str, str]]:
        yield from super()._read_attributes()
        if self.roles is not None:
            yield "roles", self.roles


def _count_sides(entries: Sequence[object]) -> tuple[int, int]:
    """Return the numbers of buyers and of sellers."""
    roles = [normalise_role(entry) for entry in entries]
    return roles.count("buyer"), roles.count("seller")
