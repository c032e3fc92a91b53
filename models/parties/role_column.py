"""RoleScenario: a column `role` assigns the roles by default, if it holds only the roles of the model."""

from abc import abstractmethod
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any, Final, NamedTuple

import numpy as np

from ...core.cautions import Caution
from ...core.errors import quote_value
from ..networks.built import build
from ..networks.network import Network
from ..networks.topologies import Topology, find_innermost_topology
from ..networks.topologies._function import FromFunction
from .gaps import listed
from .ids_from_zero import is_users_network
from .keys import name_columns
from .scenario import PartyScenario
from .tables import Table

__all__ = ["RoleColumn", "RoleScenario", "build_users_network", "find_column", "normalise_role"]

_ROLE: Final = "role"


class RoleColumn(NamedTuple):
    """A column of the table of parties, or an attribute of the nodes. An empty entry is None."""

    name: str
    entries: Sequence[object]

    def list_other_entries(self, roles: Iterable[str]) -> list[object]:
        """Return the entries that are none of these roles.

        >>> RoleColumn("role", ["Buyer", "broker", None]).list_other_entries(["buyer", "seller"])
        ['broker', None]
        """
        known = set(map(normalise_role, roles))

        def is_role(entry: object) -> bool:
            return isinstance(entry, str) and normalise_role(entry) in known

        return [entry for entry in self.entries if not is_role(entry)]


class RoleScenario(PartyScenario):
    """Parameters of a model with the parameter `roles`. Unlike in other parameters, a given None is not the default."""

    if TYPE_CHECKING:
        roles: Any = None

    @abstractmethod
    def _list_role_names(self) -> Sequence[str]:
        """Return the roles that the parameter `roles` can assign."""

    @abstractmethod
    def _derive_default_roles(self, column: RoleColumn) -> Any:
        """Return the default of `roles`, given a column that holds only the roles of the model."""

    def _assign_party_values(self) -> None:
        self._set_default_roles()
        super()._assign_party_values()

    def _set_default_roles(self) -> None:
        column = self._find_usable_column() if self.roles is None else None
        if column is not None:
            self._set_default("roles", self._derive_default_roles(column), keeps_none=True)

    def _find_usable_column(self) -> RoleColumn | None:
        """Return the column `role` if it holds only the roles of the model."""
        column = find_column(_ROLE, self.table, self.network)
        if column is None or column.list_other_entries(self._list_role_names()):
            return None
        return column

    @property
    def _has_no_roles_by_default(self) -> bool:
        return self.roles is None and "roles" not in self.model_fields_set

    def idle_settings(self) -> list[str]:
        """Also warn of a column `role` that has no effect because only some of its entries are roles."""
        return [*super().idle_settings(), *self._describe_mixed_roles()]

    def _describe_mixed_roles(self) -> list[Caution]:
        column = find_column(_ROLE, self.table, self.network) if self._has_no_roles_by_default else None
        if column is None:
            return []
        roles = self._list_role_names()
        others = column.list_other_entries(roles)
        if len(others) in (0, len(column.entries)):
            return []

        shown = dict.fromkeys("an empty entry" if entry is None else quote_value(entry) for entry in others)
        caution = Caution.idle(
            "roles",
            f"the column {quote_value(column.name)} does not assign the roles",
            reason=f"it has {listed(shown, 5)}",
            fix=f"give each party one of the roles {listed(roles)}, or ignore the column with roles=None",
            plain="the parties do not play the roles that the data give them",
        )
        return [caution]


def normalise_role(entry: object) -> str:
    """Return a role in lower case, without surrounding spaces."""
    return str(entry).strip().casefold()


def find_column(name: str, table: Table | None, topology: Topology | None) -> RoleColumn | None:
    """Return a column of the table, or else an attribute of the user's nodes. Capitals do not matter."""
    column = None if table is None else table.roster.column(name)
    if table is not None and column is not None:
        if _is_key(column, table, topology):
            return None
        return RoleColumn(column, table.roster.values(column))

    source = None if topology is None else find_innermost_topology(topology)
    if isinstance(source, FromFunction) and not _match_name(name, source.attribute_names):
        return None  # the function then need not be called again
    network = build_users_network(topology)
    attributes = {} if network is None else network.attributes or {}
    attribute = _match_name(name, attributes)
    return None if attribute is None else RoleColumn(attribute, attributes[attribute])


def build_users_network(topology: Topology | None) -> Network | None:
    """Return the user's network without the table, or an example from a function; None for any other network."""
    if topology is None or not is_users_network(topology):
        return None
    source = find_innermost_topology(topology)
    if source.is_random and not isinstance(source, FromFunction):  # only the runs draw a class of the user
        return None
    network: Network = build(source, np.random.default_rng(0), changing=True)
    return network


def _match_name(name: str, names: Iterable[str]) -> str | None:
    """Return the name itself if it is among the names, or else the first that differs from it only in capitals."""
    alike = [other for other in names if str(other).lower() == name.lower()]
    return name if name in alike else next(iter(alike), None)


def _is_key(column: str, table: Table, topology: Topology | None) -> bool:
    """Return whether a column has the names of the parties. It then gives no attribute to the nodes."""
    if name_columns(table.roster, table)[:1] == [column]:
        return True
    network = build_users_network(topology)
    return network is not None and set(network.node_labels) <= set(table.roster.columns[column])
