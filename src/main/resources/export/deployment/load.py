#!/usr/bin/env python3
"""Runs 'crm configure load update' on a private, temporary copy of a file, with the secrets in place.

usage: load.py FILE NAME=VARIABLE...
Each secret is read from its environment variable, or asked for.
"""

import getpass
import os
import re
import subprocess
import sys
import tempfile
from xml.sax.saxutils import escape

PLACEHOLDER = re.compile(r"QUORATE-SECRET\(([A-Za-z0-9][A-Za-z0-9._-]*)\)")


def read_secret(variable):
    value = os.environ.get(variable, "")
    if not value and sys.stdin.isatty():
        value = getpass.getpass(variable + ": ")
    if not value:
        sys.exit(f"Nothing was loaded: {variable} has no value. Set it and try again.")
    if not re.fullmatch("[ -~]+", value) or "\\" in value:
        sys.exit(f"Nothing was loaded: crmsh would change {variable}. Use only printable ASCII, without backslashes.")
    return value


def with_secrets(line, secrets):
    def replacement(match):
        if match[1] not in secrets:
            sys.exit(f"Nothing was loaded: the secret {match[1]} has no variable. Add {match[1]}=VARIABLE.")
        if line.startswith("xml "):
            return escape(secrets[match[1]], {'"': "&quot;", " ": "&#32;"})
        return secrets[match[1]].replace('"', '\\"')

    return PLACEHOLDER.sub(replacement, line)


def main(arguments):
    pairs = [argument.split("=") for argument in arguments[1:]]
    if not arguments or not os.path.isfile(arguments[0]) or any(len(pair) != 2 for pair in pairs):
        sys.exit(__doc__)
    secrets = {name: read_secret(variable) for name, variable in pairs}
    with open(arguments[0], encoding="utf-8") as source, tempfile.NamedTemporaryFile("w", encoding="utf-8") as copy:
        copy.writelines(with_secrets(line, secrets) for line in source)
        copy.flush()
        return subprocess.call(["crm", "configure", "load", "update", copy.name])


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
