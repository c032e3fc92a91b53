"""Locks: the shared memory of threads, with a cost model of its caches, and their turns in the critical section."""

from ...core.lazy import attach
lazy from ..catalogue.locks import Locks as Locks

__getattr__, __dir__ = attach(__name__)
