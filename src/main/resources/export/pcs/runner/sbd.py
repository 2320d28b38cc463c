"""Reads the settings of SBD: from its file, from the command that enables it, and from the CIB."""
import os
import re

import cib

FILES = ("/etc/sysconfig/sbd", "/etc/default/sbd")
DEFAULTS = {"SBD_WATCHDOG_DEV": "/dev/watchdog", "SBD_WATCHDOG_TIMEOUT": "5", "SBD_PACEMAKER": "yes"}
WAIT_PROPERTIES = ("fencing-watchdog-timeout", "stonith-watchdog-timeout")
# The only id that Pacemaker accepts for a watchdog device
DEVICE_ID = "watchdog"
# Exists if this run creates a cluster with SBD. It has an argument of "pcs stonith sbd enable" on each line.
ENABLE_ARGUMENTS = "sbd-arguments"


def assignments(text):
    return [(name, value.strip().strip("\"'")) for name, value in re.findall(r"(?m)^[ \t]*(\w+)[ \t]*=(.*)$", text)]


def read_assignments(*paths):
    """Reads the first file that exists."""
    for path in filter(os.path.exists, paths):
        with open(path, encoding="utf-8", errors="replace") as file:
            return assignments(file.read())
    return []


def with_defaults(pairs):
    return {**DEFAULTS, **{name: value for name, value in dict(pairs).items() if value}}


def seconds(duration):
    """Returns None if the text is not a duration."""
    found = re.fullmatch(r"([\d.]+)s", cib.in_seconds(duration.strip().lower().lstrip("+")))
    return float(found.group(1)) if found else None


def cluster_timeout():
    """Returns the SBD_WATCHDOG_TIMEOUT of the cluster nodes."""
    settings = with_defaults(read_assignments(ENABLE_ARGUMENTS, *FILES))
    return seconds(settings["SBD_WATCHDOG_TIMEOUT"]) or seconds(DEFAULTS["SBD_WATCHDOG_TIMEOUT"])


def properties(configuration, names):
    pairs = configuration.findall("crm_config/*/nvpair[@value]")
    return [pair.get("value") for pair in pairs if pair.get("name") in names]


def fencing_wait(configuration):
    """Returns the seconds after which Pacemaker assumes that a watchdog has fenced its node, or 0 for never."""
    waits = [seconds(value) for value in properties(configuration, WAIT_PROPERTIES) if value]
    # Pacemaker replaces a negative value with twice the timeout of sbd.
    return min((wait or 2 * cluster_timeout() for wait in waits if wait != 0), default=0)
