"""A shared network is the one that the run would draw."""

from accord.models import Averaging
from accord.models.opinions.setup import draw_initial_settings
from accord.models.opinions.shared_networks import generate_settings_for_batch
from accord.models.seeds import Seed


def test_the_batches_of_a_replicate_share_its_weights() -> None:
    seeds = [Seed(1, 0), Seed(1, 1), Seed(2, 0)]
    matrices = {}
    for weights, traitors in [("metropolis", 0), ("uniform", 0), ("metropolis", 2)]:
        scenario = Averaging.Scenario(network="barabasi-albert(n=9, m=2)", weights=weights, traitors=traitors)
        for seed, (shared,) in zip(seeds, generate_settings_for_batch(scenario, seeds), strict=True):
            (plain,) = draw_initial_settings(scenario, seed)
            assert (shared.network, shared.traitors.tolist()) == (plain.network, plain.traitors.tolist())
            assert shared.matrix.toarray().tolist() == plain.matrix.toarray().tolist()
            assert shared.matrix is matrices.setdefault((weights, seed), shared.matrix)
            assert shared.matrix is not plain.matrix
