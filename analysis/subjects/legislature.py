"""Legislatures: the shares and the power of their members, for measures and figures."""

import numpy as np
from pandas import DataFrame

from ..runs.frames import select_last_steps
from ..statistics.endings import is_cut
from ..theory.voting_power import banzhaf, shapley_shubik

__all__ = ["INDICES", "final_shares"]

INDICES = ("expected_share", "vote_share", "shapley_shubik", "banzhaf")


def final_shares(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Return a row for each member of each run, with the run's columns, the member's final share and the `INDICES`.

    The share is 0 if no proposal passed, and missing if the run was cut. Failed runs have no rows, nor have runs of
    versions that recorded no weights.
    """
    last = select_last_steps(parties)
    own = last[["run", "party", "label", "weight", "share", "expected_share"]].dropna()
    rows = runs[runs["needed"].notna()].merge(own, on="run").sort_values(["run", "party"], ignore_index=True)
    weights, needed = rows["weight"].to_numpy(dtype=int), rows["needed"].to_numpy(dtype=int)
    power, known = np.empty((len(rows), 3)), {}
    for places in rows.groupby("run").indices.values():
        game = tuple(weights[places].tolist()), int(needed[places[0]])
        if game not in known:
            vote_shares = np.divide(game[0], sum(game[0]))
            known[game] = np.column_stack((vote_shares, shapley_shubik(*game), banzhaf(*game)))
        power[places] = known[game]
    return rows.assign(
        share=rows["share"].where(rows["ended"] == "agreed", 0.0).mask(is_cut(rows)),
        vote_share=power[:, 0],
        shapley_shubik=power[:, 1],
        banzhaf=power[:, 2],
    )
