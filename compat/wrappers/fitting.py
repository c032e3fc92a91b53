"""Released functions and methods of fits."""

import numpy as np
from numpy.typing import NDArray

from ...analysis.questions.fitting.fit_answer import Fit
from ...analysis.questions.fitting.likelihood import Prediction
from ...analysis.statistics.cells import format_plain_table

_FREEDOM = 10


def summary(found: Fit) -> str:
    """Return the tables, the answer and the warnings as plain text, also those of a more probable rival."""
    best = (found, *found.rivals)[int(found.settings["probability"].argmax())]
    answers = ["\nwarning  ".join([fit.answer, *fit.warnings]) for fit in dict.fromkeys([found, best])]
    return "\n\n".join(
        [*(format_plain_table(table) for table in (found.settings, found.table) if len(table)), *answers]
    )


def draws(self: Prediction, rng: np.random.Generator) -> NDArray[np.float64]:
    """Return random means from a multivariate t distribution, with one row for each place."""
    normal = np.linalg.cholesky(self.covariance) @ rng.standard_normal((*self.mean.shape, 1))
    widths = np.sqrt(_FREEDOM / rng.chisquare(_FREEDOM, (len(self.mean), 1)))
    return self.mean + normal[..., 0] * widths
