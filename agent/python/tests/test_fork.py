"""A forked child shares its parent's sockets, but must use none of them."""

import os
import subprocess
import sys

from conftest import Swarm
from support import TIMEOUT

PROGRAM = """
import os, sys, murmur

name = sys.argv[1]
with murmur.Client(timeout=60) as client:
    for i in range(4):
        client.entries.put(f"{name}/{i}", str(i))
    with client.lock(name, ttl=60) as lock, client.locks.watch(name) as watch:
        for i in range(4):
            if os.fork() == 0:
                assert lock.lost
                assert all(client.entries.get(f"{name}/{i}").text == str(i) for _ in range(50))
                try:
                    watch.next(1)
                except RuntimeError:
                    sys.exit(0)  # leaves all three blocks
                sys.exit("the child read its parent's watch")
        assert [os.wait()[1] for _ in range(4)] == [0] * 4
        assert [holder.token for holder in client.locks.get(name).holders] == [lock.token]
"""


def test_a_forked_child_gets_its_own_responses_and_leaves_the_lock_to_its_parent(swarm: Swarm, name: str) -> None:
    environment = os.environ | {"MURMUR_API": swarm.apis[0]}
    subprocess.run([sys.executable, "-c", PROGRAM, name], env=environment, check=True, timeout=3 * TIMEOUT)
