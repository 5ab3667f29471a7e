"""The threads of the server do not each keep the memory of their largest work."""

import subprocess
import sys
from textwrap import dedent

import pytest

# Each thread fills 16 MB with small blocks and frees them, except the last one. That keeps the memory in its arena.
PROGRAM = """
    import re
    import sys
    from concurrent.futures import ThreadPoolExecutor
    from pathlib import Path

    from clustermgr.server.memory_arenas import share_memory_arenas

    def memory():
        return int(re.search(r"VmRSS:\\s+(\\d+)", Path("/proc/self/status").read_text())[1]) // 1024

    def work():
        return [bytes(1000) for _ in range(16_000)][-1]

    if sys.argv[1] == "shared":
        share_memory_arenas()
    before = memory()
    threads = [ThreadPoolExecutor(1) for _ in range(8)]
    kept = [thread.submit(work).result() for thread in threads]
    print(memory() - before)
"""


def kept_mb(arenas):
    """Return how many MB a process keeps after work in eight threads."""
    answer = subprocess.run(
        [sys.executable, "-c", dedent(PROGRAM), arenas], capture_output=True, text=True, check=True, timeout=60
    )
    return int(answer.stdout)


@pytest.mark.skipif(sys.platform != "linux", reason="only glibc has arenas")
def test_threads_share_the_memory_that_they_keep():
    assert kept_mb("shared") < 3 * 16 < kept_mb("separate")


PROGRAM_WITH_GAPS = """
    import re
    from pathlib import Path

    from clustermgr.server.memory_arenas import return_free_memory

    def memory():
        return int(re.search(r"VmRSS:\\s+(\\d+)", Path("/proc/self/status").read_text())[1]) // 1024

    blocks = [bytes(1000) for _ in range(100_000)]
    kept = blocks[::50]
    del blocks
    before = memory()
    return_free_memory()
    print(before - memory())
"""


@pytest.mark.skipif(sys.platform != "linux", reason="only glibc has arenas")
def test_free_memory_between_used_blocks_is_returned():
    program = [sys.executable, "-c", dedent(PROGRAM_WITH_GAPS)]
    answer = subprocess.run(program, capture_output=True, text=True, check=True, timeout=60)
    assert int(answer.stdout) > 50
