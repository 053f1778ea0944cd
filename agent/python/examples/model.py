"""Two workers with a small language model answer 100 prompts and stream one more, although one is killed."""

import multiprocessing
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import murmur


def work(name: str = "google/flan-t5-small") -> None:
    import torch
    from transformers import AutoModelForSeq2SeqLM, AutoTokenizer, TextIteratorStreamer

    torch.set_num_threads(1)  # the workers share this machine
    tokenizer, model = AutoTokenizer.from_pretrained(name), AutoModelForSeq2SeqLM.from_pretrained(name)

    def answer(call: murmur.Call) -> Iterator[str]:
        words = TextIteratorStreamer(tokenizer, skip_special_tokens=True, timeout=60)
        with ThreadPoolExecutor() as pool:  # keeps the call's place until the model has stopped
            pool.submit(model.generate, **tokenizer(call.text, return_tensors="pt"), streamer=words, max_new_tokens=30)
            yield from filter(None, words)

    murmur.Client().calls.serve("flan")(answer).run()


if __name__ == "__main__":
    workers = [multiprocessing.Process(target=work, daemon=True) for _ in range(2)]
    for worker in workers:
        worker.start()
    with murmur.Client() as m:
        prompts = (f"Translate to German: I have {n} books." for n in range(100))
        for n, response in enumerate(m.calls.map("flan", prompts, idempotent=True, timeout=600)):
            print(n, response.text)
            if n == 30:
                workers[0].kill()  # its call goes to the other worker
        for part in m.calls.stream("flan", "Translate to German: The birds fly over the city.", wait=True):
            print(part.text, end="|", flush=True)
