"""The guard stops an operation before it changes anything, and lets harmless ones pass."""

import gc
import logging
import socket
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from threading import Thread

import pytest
from accord import Society, sweep
from accord.core.side_effects import SideEffectError, forbid_side_effects

IMPORTS = """
import multiprocessing, os, shutil, sqlite3, subprocess, sys, threading, io
import numpy as np, pandas as pd, pyarrow as pa, pyarrow.dataset, pyarrow.parquet as pq
from pathlib import Path
from pyarrow.csv import CSVWriter, write_csv
table = pa.table({"price": [3]})
pq.write_table(table, "old")
"""


@pytest.fixture
def names(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    found = {}
    exec(IMPORTS, found)
    return found


def list_files():
    return {path: (path.stat().st_mtime_ns, path.read_bytes()) for path in Path().iterdir()}


@pytest.mark.parametrize(
    "code",
    [
        "open('old', 'a')",
        "open(b'old', 'r+')",
        "Path('new').touch()",
        "Path('old').replace('new')",
        "Path('old').unlink()",
        "os.truncate('old', 0)",
        "os.makedirs('new')",
        "threading.Thread(daemon=True)",
        "writer = threading.Thread(); writer.daemon = True; writer.start()",
        "shutil.copy('old', 'new')",
        "np.ones(2).tofile('old')",
        "sqlite3.connect(Path('new'))",
        "sqlite3.connect('file:new?mode=rwc', uri=True)",
        "pq.write_table(table, 'old')",
        "pq.ParquetWriter(where=Path('old'), schema=table.schema)",
        "pyarrow.dataset.write_dataset(table, 'new', format='csv')",
        "write_csv(table, 'old')",
        "CSVWriter('old', table.schema)",
        "pa.ipc.new_file('old', table.schema)",
        "pa.OSFile('old', 'wb')",
        "pa.output_stream('old')",
        "os.system('echo 1 > old')",
        "subprocess.run([sys.executable, '-c', 'open(\"old\", \"w\")'])",
        "multiprocessing.get_context('spawn').Process(target=os.remove, args=['old']).start()",
        "try: os.remove('old')\nexcept BaseException: pass",
        "try: os.remove('old')\nfinally: os.remove('old')",
        "try: os.remove('old')\nexcept BaseException: raise ValueError",
    ],
)
def test_an_operation_is_stopped_before_it_changes_anything(names, code):
    before = list_files()
    with pytest.raises(SideEffectError), forbid_side_effects():
        exec(code, names)
    assert list_files() == before


@pytest.mark.parametrize(
    "code",
    [
        "Path('old').read_bytes()",
        "import tqdm; tqdm.TMonitor(tqdm.tqdm, 10).exit()",
        "Path(os.devnull).write_text('1')",
        "os.makedirs('.', exist_ok=True)",
        "sqlite3.connect(':memory:').close()",
        "sqlite3.connect('file:new?mode=memory&cache=shared', uri=True).close()",
        "sqlite3.connect('file:old?mode=ro', uri=True).close()",
        "pd.read_parquet('old'), pq.read_table('old'), pq.ParquetFile('old').close()",
        "pq.write_table(table, io.BytesIO()), write_csv(table, io.BytesIO())",
    ],
)
def test_a_harmless_operation_passes(names, code):
    before = list_files()
    with forbid_side_effects():
        exec(code, names)
    assert list_files() == before


def test_a_server_gets_no_connection_and_no_request():
    with socket.create_server(("127.0.0.1", 0)) as server, socket.socket(type=socket.SOCK_DGRAM) as sender:
        address = server.getsockname()
        with closing(HTTPConnection(*address)) as earlier, socket.socket() as later:
            earlier.connect()
            for reach_server in (
                lambda: earlier.request("POST", "/score"),
                lambda: later.connect(address),
                lambda: socket.create_connection(address),
                lambda: sender.sendto(b"1", address),
            ):
                with pytest.raises(SideEffectError, match="connect to a server"), forbid_side_effects():
                    reach_server()
        with server.accept()[0] as connection:
            assert connection.recv(100) == b""
        server.settimeout(0)
        with pytest.raises(BlockingIOError):
            server.accept()


def test_only_threads_that_the_block_starts_are_guarded(tmp_path):
    with ThreadPoolExecutor(1) as earlier:
        earlier.submit(int).result()
        with forbid_side_effects():
            earlier.submit((tmp_path / "allowed").touch).result()
    with pytest.raises(SideEffectError), forbid_side_effects(), ThreadPoolExecutor(1) as pool:
        pool.submit((tmp_path / "stopped").touch)
    assert [path.name for path in tmp_path.iterdir()] == ["allowed"]


def test_the_garbage_collector_may_remove_a_temporary_result():
    result = sweep("averaging", max_steps=1)
    folder = result.folder
    with forbid_side_effects():
        del result
        gc.collect()
    assert not folder.exists()


def test_other_errors_pass_and_the_guard_ends_with_its_block(tmp_path):
    with pytest.raises(KeyError), forbid_side_effects():
        raise KeyError
    assert (tmp_path / "later").write_text("12") == 2


def test_compiled_code_is_cached(tmp_path, monkeypatch):
    (tmp_path / "doubling.py").write_text(
        "import numba\n@numba.njit(cache=True)\ndef double(x): return 2 * x"
    )
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "dont_write_bytecode", False)
    monkeypatch.setenv("NUMBA_CACHE_DIR", str(tmp_path / "compiled"))
    monkeypatch.setattr("numba.core.config.CACHE_DIR", str(tmp_path / "compiled"))
    with forbid_side_effects():
        assert __import__("doubling").double(4) == 8
    del sys.modules["doubling"]
    assert {".pyc", ".nbi"} <= {path.suffix for path in tmp_path.rglob("*")}


def test_only_the_log_records_of_the_guarded_code_are_dropped(caplog):
    log = logging.getLogger("town")
    with ThreadPoolExecutor(1) as earlier:
        earlier.submit(int).result()
        with forbid_side_effects():
            log.warning("repeated")
            earlier.submit(log.warning, "elsewhere").result()
            logging.getLogger("accord.core").warning("advice")
    log.warning("later")
    assert caplog.messages == ["elsewhere", "advice", "later"]


def test_a_daemon_thread_may_use_a_pool():
    results = []

    def compute():
        with forbid_side_effects(), ThreadPoolExecutor(1) as pool:
            results.append(pool.submit(abs, -3).result())

    thread = Thread(target=compute, daemon=True)
    thread.start()
    thread.join()
    assert results == [3]


def test_a_society_without_a_constructor_needs_no_hook(monkeypatch):
    class Town(Society):
        def step(self):
            pass

    calls = []
    monkeypatch.setattr("accord.core.side_effects._install_hooks", lambda: calls.append("hooks"))
    assert sweep(Town, max_steps=1, replicates=4).counts == {"ok": 4}
    assert not calls
