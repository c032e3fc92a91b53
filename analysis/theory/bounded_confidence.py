"""Number of clusters that remain if parties only listen to similar opinions.

References
----------
.. [1] J. Lorenz, "Continuous opinion dynamics under bounded confidence: a survey", International Journal of
       Modern Physics C 18 (2007) 1819-1838, doi:10.1142/S0129183107011789.
.. [2] S. Fortunato, "On the consensus threshold for the opinion dynamics of Krause-Hegselmann", International Journal
       of Modern Physics C 16 (2005) 259-270, doi:10.1142/S0129183105007078.
"""

from ...core.errors import InputError

__all__ = ["expected_clusters"]

_AGREEMENT = 0.205  # slightly more than 0.2, because random opinions do not reach the ends of their range


def expected_clusters(epsilon: float, width: float = 1.0) -> float:
    """Return the approximate number of clusters in the Hegselmann-Krause model: width / (2.6 epsilon).

    The opinions of many parties on a complete network are at first uniform in a range of the given width. The formula
    is an empirical fit for epsilon up to a fifth of the width. For greater epsilon, one cluster remains if the number
    of parties is large [2]_. With 1,000 parties, some runs still end with two clusters up to a quarter of the width.

    Examples
    --------
    >>> round(expected_clusters(0.1), 2), expected_clusters(0.5)
    (3.85, 1.0)
    """
    if not epsilon > 0 or not width >= 0:
        raise InputError(f"epsilon={epsilon}, width={width}: use epsilon > 0 and width >= 0")
    return 1.0 if epsilon > _AGREEMENT * width else width / (2.6 * epsilon)
