"""The released functions for shared seeds take the seed of each run."""

import numpy as np
import pytest
from accord.core.errors import SettingWarning


def test_only_the_replicates_of_one_setting_share_a_seed(old):
    module = old("experiments.designs.run_warnings")
    seeds = dict(enumerate(np.array([1, 2, 7, 7, 5, 7])))

    assert module.describe_shared_seeds(seeds, 1) == ""
    with (
        pytest.warns(SettingWarning, match="2 of 3 replicates of a setting share the seed 7"),
        pytest.deprecated_call(),
    ):
        module.warn_of_shared_seeds(seeds, 3)
