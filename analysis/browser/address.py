"""Addresses: texts in the address bar. Each of them opens a run at one of its steps."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from urllib.parse import parse_qsl, quote

from ...core.errors import InputError, quote_value
from ...core.misspelt_keys import reject_misspelt_keys_of_run
from ...core.parameters import Parameters, has_own_code
from ...core.text_form import text_to_value
from ...core.typed_text import format_as_typed, format_parameter
from ...models.agreement import AgreementModel
from ...models.mesa_model import add_open_parameters
from ...models.parties.fitted import FittedScenario
from ...models.scenario import Scenario

__all__ = ["Address"]

_MAX_LENGTH = 8_000  # characters; all common browsers and servers accept this length
_RESERVED_LENGTH = 200  # characters that stay free for the last moves and the step


@dataclass(frozen=True)
class Address:
    """A run of a model, and the step that the page shows.

    Parameters
    ----------
    model
        The name of the model on the site.
    settings
        The fields of the scenario that differ from their defaults, as text.
    seed, replicate
        Together with the scenario, they determine the run: ``Model(scenario, rng=seed, replicate=replicate)``.
    step
        The step that the page shows. None if the address names no step.
    moves
        The moves of a person who is a party, each in its short form. They determine the run, too.

    Examples
    --------
    >>> address = Address("averaging", {"network": "ring(n=12)"}, seed=3, step=7)
    >>> str(address)
    '/?model=averaging&network=ring(n=12)&seed=3&step=7'
    >>> Address.read(str(address)) == address
    True
    """

    model: str
    settings: Mapping[str, str] = field(default_factory=dict)
    seed: int = 0
    replicate: int = 0
    step: int | None = None
    moves: tuple[str, ...] = ()

    @classmethod
    def of(
        cls, name: str, scenario: Scenario, seed: int = 0, replicate: int = 0, step: int | None = None
    ) -> Address:
        """Return the address of a run."""
        settings = {
            key: _format_setting(scenario, key)
            for key in type(scenario).model_fields
            if str(getattr(scenario, key)) != str(scenario.default_of(key))
        }
        if isinstance(scenario, FittedScenario) and scenario.has_fitted_default:
            # A parameter of this scenario follows the size of the network. If the address left out the default
            # network, the model would choose the size of the network instead.
            settings["network"] = format_as_typed(scenario.network)
        return cls(name, settings, seed, replicate, step)

    @classmethod
    def read(cls, text: str) -> Address:
        """Return the address that a text such as "/?model=averaging" describes. If it names no model, `model` is empty.

        Raises
        ------
        InputError
            If the text is not a valid address, for example because it was cut off or changed by hand.
        """
        if len(text) > _MAX_LENGTH:
            raise InputError(
                f"the address is longer than {_MAX_LENGTH} characters",
                "open the model and change its settings there",
            )

        settings: dict[str, str] = {}
        _, _, query = text.partition("?")
        pairs = parse_qsl(query, keep_blank_values=True)
        moves = tuple(value for key, value in pairs if key == "move")
        for key, value in pairs:
            if key == "move":
                continue
            if key in settings:
                raise InputError(f"the address sets {key} twice", "remove one of the two")
            settings[key] = value

        seed, replicate = (_parse_whole_number(key, settings.pop(key, "0")) for key in ("seed", "replicate"))
        step = _parse_whole_number("step", settings.pop("step")) if "step" in settings else None
        return cls(settings.pop("model", ""), settings, seed, replicate, step, moves)

    def scenario(self, model: type[AgreementModel]) -> Scenario:
        """Return the scenario with these settings.

        Raises
        ------
        InputError
            If a setting is invalid.
        """
        # A Mesa model whose constructor accepts any parameter gets a field for each of these settings.
        scenario_class = add_open_parameters(model, self.settings).Scenario
        settings = {key: text_to_value(text) for key, text in self.settings.items()}
        reject_misspelt_keys_of_run(scenario_class, settings)
        scenario = scenario_class(**settings)
        scenario.log_notes()
        return scenario

    def at(self, step: int | None) -> Address:
        """Return the address of another step of the same run."""
        return replace(self, step=step)

    @property
    def link(self) -> str:
        """The text that opens this very run. The name of a model alone would open its first scene."""
        names_only_model = self == Address(self.model)
        return str(self.at(0) if names_only_model else self)

    def after(self, move: str) -> Address:
        """Return the address of the run with one more move.

        Raises
        ------
        InputError
            If the address would be too long. There is always room to accept or to leave.
        """
        longer = replace(self, moves=(*self.moves, move), step=None)
        if move not in ("accept", "leave") and len(str(longer)) > _MAX_LENGTH - _RESERVED_LENGTH:
            raise InputError(
                "the address of this game has no room for this move", "write a shorter text, accept or leave"
            )
        return longer

    def __str__(self) -> str:
        query = {"model": self.model, **self.settings}
        if self.seed:
            query["seed"] = str(self.seed)
        if self.replicate:
            query["replicate"] = str(self.replicate)
        if self.step is not None:
            query["step"] = str(self.step)
        pairs = [*query.items(), *(("move", move) for move in self.moves)]
        return "/?" + "&".join(f"{quote(key)}={quote(text, safe='(),=[]:/')}" for key, text in pairs)


def _format_setting(scenario: Scenario, key: str) -> str:
    """Return the text of a setting.

    An object with parameters from accord's own classes has its usual text form, such as "ring(n=12)". Other values need
    `format_parameter`, which writes tuples as tuples if the user's code could tell them from lists.
    """
    value = getattr(scenario, key)
    is_built_in_object = not has_own_code(value) and isinstance(value, Parameters)
    return str(value) if is_built_in_object else format_parameter(scenario, key)


def _parse_whole_number(key: str, text: str) -> int:
    if not text.isascii() or not text.isdigit() or len(text) > 19:
        raise InputError(
            f"{key}={quote_value(text)} must be a whole number, 0 or greater, with at most 19 digits",
            "correct it in the address or remove it",
        )
    return int(text)
