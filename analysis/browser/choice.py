"""Menus and boxes: the browser's own ones, because they work with screen readers, keyboards and phones."""

from collections.abc import Callable, Mapping, Sequence

import solara

__all__ = ["Boxes", "Choice"]


@solara.component_vue("choice.vue")
def _Menu(
    label: str,
    value: str,
    choices: list[str],
    texts: list[str],
    hint: str,
    control: str | None,
    event_chosen: Callable[[str], None],
) -> None: ...


@solara.component_vue("boxes.vue")
def _Boxes(
    label: str,
    value: list[str],
    choices: list[str],
    texts: list[str],
    event_chosen: Callable[[list[str]], None],
) -> None: ...


@solara.component
def Choice(
    label: str,
    value: str,
    choices: Sequence[str],
    on_value: Callable[[str], None],
    hint: str = "",
    control: str | None = None,
    names: Mapping[str, str] | None = None,
) -> None:
    """Show a menu, and call `on_value` with the choice that the user selects. `control` is the name of a setting.

    The menu shows the `names` of the choices that have one.
    """
    texts = [(names or {}).get(choice, choice) for choice in choices]
    _Menu(
        label=label,
        value=value,
        choices=[*choices],
        texts=texts,
        hint=hint,
        control=control,
        event_chosen=on_value,
    )


@solara.component
def Boxes(
    label: str,
    value: Sequence[str],
    choices: Sequence[str],
    on_value: Callable[[list[str]], None],
    names: Mapping[str, str] | None = None,
) -> None:
    """Show a box for each choice, and call `on_value` with all ticked choices after a click.

    At least one box is always ticked: a click on the last one ticks all the others.
    """
    texts = [(names or {}).get(choice, choice) for choice in choices]
    _Boxes(label=label, value=[*value], choices=[*choices], texts=texts, event_chosen=on_value)
