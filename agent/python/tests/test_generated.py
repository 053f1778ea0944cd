from generate import PACKAGE, WRITTEN_FOR_EACH, blocking_sources


def test_the_blocking_client_is_current() -> None:
    files = [path for path in (PACKAGE / "_blocking").glob("*.py") if path.name not in WRITTEN_FOR_EACH]
    assert {path: path.read_text() for path in files} == blocking_sources(), "run tools/generate.py"
