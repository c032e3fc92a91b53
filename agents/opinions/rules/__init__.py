"""Opinion rules: how an honest party computes its next opinion from its own opinion and those of its neighbours.

Each file has one rule. A rule does not know which parties are traitors. Some rules have a parameter for the number of
traitors, which `Rule.facing` can set. A user's rule is called for one party at a time. The built-in rules set
`takes_arrays`, and are pure functions of arrays.

By default, all parties update at the same time, and each hears all its neighbours. With the attribute `contact`, a
party hears random neighbours instead, or random pairs meet one after another. A built-in rule never draws random
numbers itself. If a rule needs them, or other data of the parties, it can name them as further arguments:

============  ============================================================================================
`first`       The parties' initial opinions
`previous`    The parties' opinions one step earlier; in the first step, their initial opinions
`luck`        Uniform random numbers in [0, 1), one for each updated opinion. They come from the run's seed
`node`        The parties' node ids, for parameters that differ between parties
============  ============================================================================================

Opinions are numbers. Categories are numbers that the rule only copies or compares, such as 0, 1, 2. In the model
`Vectors`, opinions are vectors. The attribute `coordinates` says whether a rule treats each coordinate separately.
"""

from ....core.catalogue import Catalogue
from ._base import Contact, Coordinates, Rule, keeps_call_of, meetings_per_step, speaking_traitors, within

__all__ = [
    "Contact",
    "Coordinates",
    "Rule",
    "keeps_call_of",
    "meetings_per_step",
    "rules",
    "speaking_traitors",
    "within",
]


rules: Catalogue[type[Rule]] = Catalogue(__name__, "rule")
