"""Reads the metadata of the agents that are installed on this host."""
import functools
import re
import subprocess
import xml.etree.ElementTree as ET

from cib import in_seconds
from objects import id_of, read_objects


@functools.lru_cache(maxsize=None)
def actions_of(agent):
    """Returns the action elements of an agent, or none if it is not installed."""
    command = ["crm_resource", "--show-metadata", agent]
    metadata = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL).stdout
    try:
        return list(ET.fromstring(metadata.strip()).iter("action"))
    except ET.ParseError:
        return []


def provides_unfencing(fence_agent):
    return any(
        (action.get("name"), action.get("on_target"), action.get("automatic")) == ("on", "1", "1")
        for action in actions_of("stonith:" + fence_agent)
    )


def is_shorter(duration, other):
    numbers = [re.match(r"([\d.]+)s", each) for each in (duration, other)]
    return all(numbers) and float(numbers[0].group(1)) < float(numbers[1].group(1))


def show_short_timeouts(new_file):
    """Prints the operations that have a shorter timeout than their agent advises."""
    objects = read_objects(new_file)
    default = in_seconds(objects.get("operation defaults", {}).get("meta timeout", "20s")) + " by default"
    for name, values in objects.items():
        if not values.get("agent", "").startswith("ocf:"):
            continue
        advice = {action.get("name"): in_seconds(action.get("timeout", "")) for action in actions_of(values["agent"])}
        advice.pop("monitor", None)
        for action, advised in advice.items():
            given = values.get(action + " timeout", "not set" if action in ("start", "stop") else "")
            given = given.replace("not set", default)
            if is_shorter(given, advised):
                print(f"  ! {id_of(name)}: {action} {given}, the installed agent recommends {advised}")
