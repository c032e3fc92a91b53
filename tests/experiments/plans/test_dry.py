"""The dry run of a sweep."""

import pytest
from accord.__main__ import main


def test_a_dry_run_needs_no_server_and_writes_nothing(tmp_path, capsys):
    factors = [
        "trader=language-model(model=m, omit=response_format)",
        "institution=call-auction",
        "periods=2",
    ]
    with pytest.raises(SystemExit) as end:
        main(["sweep", "market", *factors, "--dry-run", "--out", str(tmp_path / "a")])
    shown = capsys.readouterr().out
    assert "[system]" in shown
    assert "about 44 requests" in shown  # 22 traders, 2 periods
    assert (end.value.code, (tmp_path / "a").exists()) == (0, False)
