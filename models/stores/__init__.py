"""Stores: the common parts of models with replicated ledgers, registers or disks, and the judges of their runs."""

from ...core.lazy import attach
lazy from ..catalogue.disks import Disks as Disks
lazy from ..catalogue.registers import Registers as Registers
lazy from ..catalogue.servers import Servers as Servers

__getattr__, __dir__ = attach(__name__)
