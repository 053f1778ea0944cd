"""Lists the Java tests that the last build skipped, and fails if one lacked a program that CI installs.

Usage: skips.py [DIRECTORY...]   the directories of the reports; by default those of all modules
"""

import re
import sys
from pathlib import Path
from xml.etree import ElementTree

MISSING_PART = re.compile(r"there is no |on the PATH")
NOT_INSTALLABLE = re.compile(r"weaver|SEMANTIC_CONVENTIONS|\.\./shared", re.IGNORECASE)


def main() -> int:
    ran = missing = 0
    directories = {Path(name) for name in sys.argv[1:]} or set(Path().glob("**/target/*-reports"))
    for report in sorted(report for directory in directories for report in directory.glob("TEST-*.xml")):
        for case in ElementTree.parse(report).iter("testcase"):
            skipped = case.find("skipped")
            if skipped is None:
                ran += 1
                continue
            reason = (skipped.get("message") or skipped.text or "").partition("\n")[0]
            print(f"ci: skipped {case.get('classname')}.{case.get('name')}: {reason}")
            missing += bool(MISSING_PART.search(reason) and not NOT_INSTALLABLE.search(reason))
    print(f"ci: {ran} tests ran, and {missing} were skipped for a part that should have been installed")
    return 1 if missing or not ran else 0


if __name__ == "__main__":
    sys.exit(main())
