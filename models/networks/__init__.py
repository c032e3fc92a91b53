"""Build networks from topologies, real data or files, and compute their matrices, spectra and optimal weights.

>>> from accord.models.networks import network, spectrum, weights
>>> network("ring(n=10)")
<Network ring(n=10): 10 nodes, 10 edges>
"""

from .built import build
from .choice import network
from .network import Network
from .spectrum import spectrum
from .topologies import topologies
from .weights import weights

# Most of these objects have the same name as their module. When Python first loads a module, it assigns the module to
# this name in the package. A later first load would therefore replace the object. To prevent this, all modules are
# loaded here, before the objects get their names.
__all__ = ["Network", "build", "network", "spectrum", "topologies", "weights"]
