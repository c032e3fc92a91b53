"""Bargaining: outcomes, utility functions, tactics, acceptance conditions and solutions."""

from ...core.lazy import attach
lazy from . import solutions as solutions
lazy from .preferences.additive import Additive as Additive
lazy from .preferences.quasi_linear import QuasiLinear as QuasiLinear
lazy from .view import Act as Act
lazy from .view import Answer as Answer
lazy from .view import SessionResult as SessionResult
lazy from .view import View as View

__getattr__, __dir__ = attach(__name__)
