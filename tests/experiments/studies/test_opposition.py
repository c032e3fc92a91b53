"""The study of opposition: random offers lose possible gains, and concession tactics lose fewer."""


def test_its_small_size_shows_the_lost_gains(small) -> None:
    result = small("opposition")
    runs = result.runs
    assert set(runs["status"]) == {"ok"}
    assert (abs(runs["opposition"] - runs["domain.opposition"]) <= 1e-3).all()
    lost = 1 - runs.groupby(["tactic", "domain.opposition"])["efficiency"].mean()
    assert lost["random", 0.05] > 0.1
    for tactic in ("micro", "time-dependent(beta=0.3)"):
        assert lost[tactic, 0.05] < lost["random", 0.05]
