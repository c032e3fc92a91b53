"""Controllers: how parties average their opinions although a bias disturbs some of them. Each file defines one.

The *internal model principle* says which controller removes a bias: it must contain a model of the bias. A constant
bias needs one integrator, which adds up the disagreement. A bias that grows by the same amount in each step needs two.
"""

from ....core.catalogue import Catalogue
from ._base import Controller, State

__all__ = ["Controller", "State", "controllers"]


controllers: Catalogue[type[Controller]] = Catalogue(__name__, "controller")
