"""Messages: the event queue, the network's faults, and tools to judge, replay and shrink runs."""

from ...core.lazy import attach
lazy from ..catalogue.generals import Generals as Generals
lazy from ..catalogue.two_generals import TwoGenerals as TwoGenerals

__getattr__, __dir__ = attach(__name__)
