"""Three model workers in sandboxes answer 30 prompts, although one is killed.

python pool.py           # with a stand-in for the model
python pool.py --model   # with the model of model.py; needs `pip install torch transformers`
"""

import contextlib
import logging
import os
import socket
import subprocess
import sys
import tempfile
import time

import model
import murmur
from local import first_line, running

PROMPTS = [f"Translate to German: I have {n} books." for n in range(30)]


def stand_in(call: murmur.Call) -> str:
    time.sleep(0.2)
    return call.text.upper()


def work() -> None:
    logging.disable(logging.WARNING)  # the killed worker would report the loss of its agent
    if "--model" in sys.argv:
        model.work()
    else:
        murmur.Client().calls.serve("flan")(stand_in).run()


def free_address() -> str:
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


def main() -> None:
    os.environ["MURMUR_LOG_LEVEL"] = "error"
    with tempfile.TemporaryDirectory() as home, contextlib.ExitStack() as processes:
        init = ["murmur", "init", "--dir", home, "--bind", free_address(), "--api", "127.0.0.1:0"]
        subprocess.run([*init, "--no-start"], check=True, capture_output=True)
        first_line(processes.enter_context(running("murmur", "agent", "--config", f"{home}/murmur.yaml")))
        api = f"unix:{home}/data/api.sock"
        client = processes.enter_context(murmur.Client(api))
        client.wait_ready()
        invite = subprocess.run(["murmur", "invite", "--ephemeral", "--api", api], check=True, capture_output=True)
        os.environ["MURMUR_JOIN_TOKEN"] = invite.stdout.split()[-1].decode()

        # This is all that a sandbox runs. It needs the token, and writes no files.
        join = ["murmur", "join", "--bind", "127.0.0.1:0", "--", sys.executable, __file__, "--work", *sys.argv[1:]]
        sandboxes = [processes.enter_context(running(*join)) for _ in range(3)]
        while len(client.services.instances("flan").all()) < 3:
            if any(sandbox.poll() is not None for sandbox in sandboxes):
                sys.exit("a sandbox did not start")
            time.sleep(0.1)
        print("3 sandboxes have joined")

        answers = []
        for response in client.calls.map("flan", PROMPTS, idempotent=True, timeout=600):
            answers.append(response.text)
            if len(answers) == 10:
                sandboxes[0].kill()  # its open call goes to another worker
                print("killed one after 10 answers")
        print(f"{len(answers)} of {len(PROMPTS)} prompts answered; the last: {answers[-1]}")


if __name__ == "__main__":
    if "--work" not in sys.argv:
        main()
    else:
        work()
