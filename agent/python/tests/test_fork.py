"""A forked child shares its parent's sockets, but must use none of them."""

import os
import queue
import subprocess
import sys

from conftest import Swarm
from murmur import Call, Client
from support import TIMEOUT, eventually, stopping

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

KILLED = """
import os, sys, threading, murmur

name, m = sys.argv[1], murmur.Client(timeout=60)
with m.calls.serve(name)(lambda _: ""), m.application() as app:
    app.register(name, 80)
    threading.Thread(target=lambda: m.calls.call(name + "-out", wait=True, timeout=3600)).start()
    input()
    if os.fork() == 0:
        sys.stdin.read()
    os._exit(0)
"""


def test_a_worker_an_application_and_a_call_end_with_their_process_while_its_child_lives(
    client: Client, name: str
) -> None:
    calls = queue.Queue[Call]()

    @client.calls.serve(name + "-out")
    def worker(call: Call) -> str:
        calls.put(call)
        return str(call.wait_cancelled(2 * TIMEOUT))

    command, environment = [sys.executable, "-c", KILLED, name], os.environ | {"MURMUR_API": client.api}
    with worker, stopping(subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, bufsize=0)) as parent:
        call = calls.get(timeout=TIMEOUT)
        eventually(lambda: len(client.services.nearest(name).instances) == 2)
        assert parent.stdin and parent.stdin.write(b"fork\n")
        assert call.wait_cancelled(TIMEOUT)
        eventually(lambda: not client.services.nearest(name).instances)


def test_a_forked_child_gets_its_own_responses_and_leaves_the_lock_to_its_parent(swarm: Swarm, name: str) -> None:
    environment = os.environ | {"MURMUR_API": swarm.apis[0]}
    subprocess.run([sys.executable, "-c", PROGRAM, name], env=environment, check=True, timeout=3 * TIMEOUT)
