"""Prints a watch with large values as JSON Lines, for `campaign_durability`. Usage: watch_log.py PREFIX"""

import hashlib
import json
import sys

import murmur


def say(*fields: str | None) -> None:
    print(json.dumps(fields), flush=True)


def say_put(entry: murmur.Entry) -> None:
    say("put", entry.key, entry.version, None if entry.content is None else hashlib.sha256(entry.content).hexdigest())


def main() -> None:
    with murmur.Client() as client, client.entries.watch(sys.argv[1], large=True) as watch:
        for change in watch:
            if isinstance(change, murmur.Snapshot):
                say("snapshot")
                for entry in change.items:
                    say_put(entry)
            elif isinstance(change, murmur.Put):
                say_put(change.item)
            else:
                say("delete", change.key)


if __name__ == "__main__":
    try:
        main()
    except murmur.MurmurError as error:
        say("error", str(error))
