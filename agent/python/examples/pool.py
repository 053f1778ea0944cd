"""Three model workers in sandboxes answer 30 prompts, although one is killed.

python pool.py           # with a stand-in for the model
python pool.py --model   # with the model of model.py; needs `pip install torch transformers`
"""

import contextlib
import logging
import sys
import time

import model
import murmur
from local import first_line, invite, sandbox, server

PROMPTS = [f"Translate to German: I have {n} books." for n in range(30)]


def stand_in(call: murmur.Call) -> str:
    time.sleep(0.2)
    return call.text.upper()


def work() -> None:
    logging.disable(logging.WARNING)  # the killed worker would report the loss of its tunnel
    print("joined", flush=True)
    if "--model" in sys.argv:
        model.work()
    else:
        murmur.Client().calls.serve("flan")(stand_in).run()


def main() -> None:
    with server() as api, murmur.Client(api) as client, contextlib.ExitStack() as processes:
        invite(api, "--team", "models", "--serve", "flan")
        sandboxes = [processes.enter_context(sandbox(__file__, "--work", *sys.argv[1:])) for _ in range(3)]
        for each in sandboxes:
            first_line(each)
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
