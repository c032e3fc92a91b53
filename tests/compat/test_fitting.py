import numpy as np
import pytest
from accord.analysis.questions.fitting.likelihood import Prediction


def test_draws_are_those_of_commit_714d4108() -> None:
    prediction = Prediction(np.array([[1.0, 5.0]]), np.array([[[2.0, 0.5], [0.5, 1.0]]]))
    with pytest.deprecated_call():
        np.testing.assert_allclose(prediction.draws(np.random.default_rng(3)), [[3.72016536, 3.42703471]])
