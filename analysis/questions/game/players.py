"""Players: run a model in which each party plays a given strategy.

Each replicate has its own random numbers, and seats the players of a role on its nodes in a random order. The payoffs
are therefore those of a party that knows its role, but not its node or its private values.
"""

from collections.abc import Collection, Iterable, Sequence
from functools import cached_property
from typing import Any, NamedTuple
from zlib import crc32

import numpy as np
import pandas as pd

from ....agents.conducts.honest import Honest
from ....agents.conducts.named import Named
from ....core.errors import InputError, UnknownNameError
from ....core.text_form import text_to_value
from ....experiments.result import Result
from ....models.deals.base import DealingModel
from ....models.scenario import Scenario
from ....models.seeds import Seed, derive_seeds
from ...subjects.games import Floats
from ...subjects.incentives import ORDER_OF_MOVES, accounts
from ..stages import Stage, Stages
from .menus import HONEST, Choice, Menu

__all__ = ["PARTY", "Players", "Seating"]

PARTY = "party"
"""The role of parties that have no other one."""
_INCORRUPTIBLE = "incorruptible "  # begins the role of the parties that cannot lie
Seating = tuple[Choice, ...]
"""The strategy of the player in each seat."""


class _Seat(NamedTuple):
    """A player's node in one replicate. `role` is a key of the menu, and can differ from the role in the model."""

    role: str
    node: int
    label: str
    role_in_model: str


class Players:
    """The parties of a model, ordered by role.

    Parameters
    ----------
    stages
        Runs the sweeps, with the model and its settings.
    menu
        The strategies by role or by the name of a party. The key "*" stands for each other role.
    progress
        Whether to show progress bars.

    Attributes
    ----------
    roles : list of str
        The role of each seat.
    menu : dict
        The strategies of each of these roles.
    sweeps : dict
        All sweeps so far, by name.

    Raises
    ------
    InputError
        If the menu names an unknown role.
    """

    def __init__(self, stages: Stages, menu: Menu, progress: bool | None) -> None:
        self.stages = stages
        self.progress = progress
        self._menu_keys = {*menu}
        self.sweeps: dict[str, Result] = {}
        self._seats_by_seed: dict[int, list[_Seat]] = {}
        self._first_seats = self._seated(Stage.TABLE, 0)
        self.roles = [seat.role for seat in self._first_seats]
        unknown_roles = self._menu_keys - {role.removeprefix(_INCORRUPTIBLE) for role in self.roles} - {"*"}
        if unknown_roles:
            raise UnknownNameError("role", min(unknown_roles), {*self.roles})
        self.menu = {role: _list_choices(menu, role) for role in self.roles}

    @cached_property
    def scenarios(self) -> list[Scenario]:
        """The scenario of each role and strategy. Raises InputError if the model refuses a strategy."""
        return [self.scenario(role, choice) for role in self.menu for choice in self.menu[role]]

    def scenario(self, role: str, choice: Choice) -> Scenario:
        """Return the scenario in which a whole role plays a strategy. Raise InputError if the model refuses it."""
        seating = [choice if seat_role == role else HONEST for seat_role in self.roles]
        space = self.stages.space
        point = self._build_point(seating, self._first_seats, choice.parts)
        return space.model.Scenario(**{**space.settings, **point})

    def gains(self, seatings: Sequence[Sequence[Seating]], stage: Stage) -> Floats:
        """Run the seatings of each replicate. Return the gain in each seat, which is NaN if the run failed.

        The result has the shape (replicates, seatings, seats).
        """
        # `seatings` has a row for each replicate, and a column for each case to compare. Equal columns run only once.
        cases = list(zip(*seatings, strict=True))
        distinct_cases = list(dict.fromkeys(cases))
        choices = [choice for case in distinct_cases for seating in case for choice in seating]
        # A choice sets parameters of the model, such as "conduct" or "tactics". Its `parts` has their values by name.
        parameters = {name for choice in set(choices) for name in choice.parts}
        seats_by_replicate = [self._seated(stage, replicate) for replicate in range(len(seatings))]
        points = [
            self._build_point(case[replicate], seats, parameters)
            for replicate, seats in enumerate(seats_by_replicate)
            for case in distinct_cases
        ]

        # the name depends on the runs, so that one folder can serve several menus and sizes
        description = [len(seatings), *self.roles, *(choice.text for choice in choices)]
        checksum = crc32(str(description).encode())
        name = f"{stage.name.lower()}/{checksum:08x}"
        progress = self.progress if stage is Stage.TABLE else False
        # The points of one replicate form a block, which shares its random numbers.
        self.sweeps[name] = self.stages.sweep(
            points, name, replicates=1, stage=stage, block=len(distinct_cases), progress=progress
        )

        gains, _, _ = accounts(self.sweeps[name].parties)  # a row for each run, and a column for each node
        gains = gains.reindex(columns=range(len(self.roles)), fill_value=0)
        gains = gains.reindex(index=range(len(points)))  # a failed run gets a row of NaN
        by_node = gains.to_numpy().reshape(len(seatings), len(distinct_cases), -1)
        # The node of each seat, (replicates, seats), is the same in all cases of a replicate.
        nodes = np.array([[seat.node for seat in seats] for seats in seats_by_replicate])
        by_seat = np.take_along_axis(by_node, nodes[:, None, :], axis=2)
        case_numbers = {case: number for number, case in enumerate(distinct_cases)}
        return by_seat[:, [case_numbers[case] for case in cases]]

    @property
    def errors(self) -> list[str]:
        """The error of each run that has failed so far."""
        return [error for result in self.sweeps.values() for error in result.failed["error"]]

    def _build_point(
        self, seating: Iterable[Choice], seats: list[_Seat], parameters: Collection[str]
    ) -> dict[str, Any]:
        """Return the values of the parameters that give single parties their conducts, tactics and traders."""
        # A player is a pair of a party's label and its strategy. Each parameter gets a dict of values by label.
        labels = [seat.label for seat in seats]
        players = sorted(zip(labels, seating, strict=True), key=lambda pair: pair[0])
        point = {}
        for name in sorted({"conduct", *parameters}):
            # Start from the values that the settings give to single parties, and add those of the players' strategies.
            setting = self.stages.space.settings.get(name, {})
            if isinstance(setting, str):
                values_by_label = text_to_value(setting)
            else:  # a dict, or an object that has one in `by_name`
                values_by_label = getattr(setting, "by_name", setting)
            point[name] = {str(label): value for label, value in values_by_label.items()}
            point[name] |= {label: choice.parts[name] for label, choice in players if name in choice.parts}

        labels_with_tactics = {label for label, choice in players if "tactics" in choice.parts}
        for seat in seats:
            if seat.role_in_model in labels_with_tactics and seat.label not in point["tactics"]:
                raise InputError(
                    f"{seat.role_in_model} is the name of a party and of a role, so its tactic would also apply to "
                    f"{seat.label}",
                    "rename the party",
                )

        # The conduct of a party that is named like a role would also apply to the other parties of this role. They are
        # therefore made honest explicitly, unless they have their own conduct.
        honest = {seat.label: Honest() for seat in seats if seat.role_in_model in point["conduct"]}
        conduct_by_label = dict(sorted((honest | point["conduct"]).items()))
        if not conduct_by_label:  # all parties are honest, which is stated for one of them
            first_label, _ = players[0]
            conduct_by_label = {first_label: Honest()}
        return point | {"conduct": Named.given(conduct_by_label)}

    def _seated(self, stage: Stage, replicate: int) -> list[_Seat]:
        """Return the seats in one replicate of a stage. Names and roles can depend on the random numbers."""
        seed = int(derive_seeds(self.stages.seed_of(stage), np.array([replicate]))[0])
        if seed not in self._seats_by_seed:
            seats = self._draw_seats(seed)
            is_first_draw = not self._seats_by_seed  # this draw defines `self.roles`
            if not is_first_draw and self.roles != [seat.role for seat in seats]:
                raise InputError(
                    "the number of parties in a role differs between runs",
                    f"fix the network and the roles, or pool all parties with menu={{'{PARTY}': [...]}}",
                )
            self._seats_by_seed[seed] = seats
        return self._seats_by_seed[seed]

    def _draw_seats(self, seed: int) -> list[_Seat]:
        """Return a seat for each node of the run with this seed, sorted by role, and at random within each role."""
        model_class = self.stages.space.model
        scenario = model_class.Scenario(**self.stages.space.settings)
        model = model_class(scenario, rng=Seed(seed, 0), record=("parties",))
        assert isinstance(model, DealingModel)
        labels = model._get_initial_network().node_labels
        model_roles = _list_model_roles(model)

        # A party that the menu names has a role of its own. A key that names a role and a party means the role.
        named_parties = self._menu_keys - {*model_roles, PARTY, "*"}
        game_roles = [
            label if label in named_parties else self._choose_game_role(role)
            for label, role in zip(labels, model_roles, strict=True)
        ]
        game_roles = self._separate_incorruptible(game_roles, model)
        order = np.random.default_rng(seed).permutation(len(labels)).tolist()
        seats = [_Seat(game_roles[node], node, labels[node], model_roles[node]) for node in order]
        return sorted(seats, key=lambda seat: (seat.role.startswith(_INCORRUPTIBLE), seat.role))

    def _separate_incorruptible(self, roles: list[str], model: DealingModel[Any]) -> list[str]:
        """Give the parties that cannot lie roles of their own, unless the menu names exactly them."""
        if model.scenario.corruptible_group is None:
            return roles
        corruptible = {*model.find_corruptible_nodes().tolist()}
        named = self._menu_keys - {roles[node] for node in corruptible}
        return [
            role if node in corruptible or role in named else _INCORRUPTIBLE + role
            for node, role in enumerate(roles)
        ]

    def _choose_game_role(self, role: str) -> str:
        """Return the role in the game for a party's role in the model."""
        # `ORDER_OF_MOVES` has "first" and "second", which say who opens. They count only if the menu names one of them.
        if role in ORDER_OF_MOVES and self._menu_keys.isdisjoint(ORDER_OF_MOVES):
            role = ""
        if role in self._menu_keys:
            return role
        if PARTY in self._menu_keys:
            return PARTY
        return role or PARTY


def _list_choices(menu: Menu, role: str) -> list[Choice]:
    """Return the strategies of a role. Parties that cannot lie keep those that need no conduct."""
    choices = list(menu.get(role.removeprefix(_INCORRUPTIBLE), menu.get("*", [HONEST])))
    if not role.startswith(_INCORRUPTIBLE):
        return choices
    return [choice for choice in choices if "conduct" not in choice.parts] or [HONEST]


def _list_model_roles(model: DealingModel[Any]) -> list[str]:
    """Return the role of each node before a run; empty texts if parties have none, or change sides."""
    if len(model.node_roles):
        return [str(role or "") for role in model.node_roles]

    # Without declared roles, the role of a party is its side, such as "buyer".
    no_roles = [""] * model._get_initial_network().n
    rows = pd.DataFrame(model.party_columns())
    if "side" not in rows:
        return no_roles
    sides_by_party: Any = rows.groupby("party")["side"].unique()
    has_all_parties = len(sides_by_party) == len(no_roles)
    if has_all_parties and all(len(sides) == 1 for sides in sides_by_party):
        return [str(sides[0]) for sides in sides_by_party]
    return no_roles
