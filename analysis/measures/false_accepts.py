"""Probability that a client accepts a false block if hashes are truncated to k bits, compared with theory.

**Measures.** The measure uses runs in which exactly one false block reached a client. The table has one row for each
number of blocks, each number of bits, and each choice of truncated hashes (only the root, or all hashes). It has the
share of runs in which the client accepted the false block, with its interval, and the theoretical probability.
This probability is 2^-k if only the root is truncated. If all hashes are truncated, it is 1 - (1 - 2^-k)^(d + 1) for a
path of d hashes. The table has the mean of this probability over the runs.
**Input columns.** `protocol`, `keys`, `lies`, `accepted_false`, `hashes`.
"""

from pandas import DataFrame

from ...agents.errors import InputError
from ..drawing.labels import plural
from ..runs.quantities import quantities
from ..runs.scenarios import described
from ..statistics.comparisons import significant
from ..statistics.summary import factors, row_name, summarise
from ..subjects import stores
from . import measure

__all__ = ["false_accepts"]


def _answer(table: DataFrame) -> str:
    known = table[table["believed_low"].notna()]
    differ, points = int((~known["within"]).sum()), plural(len(known), "point")
    far = table.iloc[(table["law"] / 2.0 ** -table["bits"]).argmax()]
    text = (
        f"The share differs significantly from theory at {differ} of {points} (5 % level, Holm's correction)."
    )
    if far["law"] > 1.5 * 2.0 ** -far["bits"]:
        text += (
            f" With {row_name(table, far, plural(far['keys'], 'block'), but=('cut', 'keys', 'bits'))} and every hash "
            f"truncated to {far['bits']} bits, the share of "
            f"accepted false blocks was {far['believed']:.3g}. Theory predicts {far['law']:.3g}. If only the root "
            f"were truncated, it would predict {2.0 ** -far['bits']:.3g}."
        )
    return text


@measure(
    features=("store",),
    theory=("hashes",),
    needs=("protocol", "keys", "lies", "accepted_false", "hashes"),
    answer=_answer,
)
def false_accepts(runs: DataFrame) -> DataFrame:
    """Share of runs in which a client accepted a false block with a genuine Merkle path, if hashes are truncated.

    Only runs with exactly one false block count. `cut` shows which hashes are truncated: only the root, or the hashes
    on every level. `keys` is the number of blocks. `believed` is the share of false blocks that the client accepted.
    `law` is the theoretical probability. `within` is false if the share differs significantly from it (5 % level, with
    Holm's correction for the number of rows).

    Returns
    -------
    DataFrame
        The table has one row for each combination of `cut` (root or every-level), `keys` (number of blocks), `bits` and
        the other settings that vary. `runs` is the number of finished runs, and `failed` the number of all others.
        `believed` is a share with its interval. `law` is the theoretical probability. `within` is false if the share
        differs significantly from it, after Holm's correction.
    """
    runs = described(runs)
    cuts = stores.cut.of(runs)
    measured = cuts.notna() & ((runs["lies"] == 1) | runs["lies"].isna())
    if not measured.any():
        raise InputError(
            "measure false-accepts needs runs with one lie and truncated hashes; sweep protocol.bits=4..10"
        )
    runs, cuts = runs[measured], cuts[measured]
    runs = runs.assign(cut=[cut.level for cut in cuts], bits=[cut.bits for cut in cuts])
    runs = runs.assign(law=stores.false_accepts.of(runs).astype(float))
    by = factors(runs, "cut", "keys", "bits", named=["protocol"])

    def summary(confidence: float) -> DataFrame:
        # hashes collide by chance, even if no replicate has a collision
        shares = {"believed": quantities["deceived"].of(runs)}
        return summarise(runs, by, shares=shares, confidence=confidence, chance=True)

    table = summary(0.95).merge(runs.groupby(by, sort=False, dropna=False)["law"].mean().reset_index(), on=by)
    return table.assign(within=~significant(summary, "believed", table["law"], table["law"]))
