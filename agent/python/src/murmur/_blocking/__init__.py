"""The blocking client. Only `runtime` is written here: tools/generate.py derives the rest from `_async`."""
