"""Writes the stages of a change, and waits for node attributes before the last one."""
import json
import os
import re
import subprocess
import time
import xml.etree.ElementTree as ET

import attributes
import prediction
from stages import Stages

HELD, EARLY, EXPECTED, PRESENT = "stage-held.xml", "stage-early.xml", "stage-expected.json", "stage-present.xml"
INTERRUPTION = re.compile(r"(Stop|Restart|Move|Migrate|Demote|Recover) +([^ :]+)")


def interruptions(actions, root):
    """Fence devices work wherever they run."""
    devices = {each.get("id") for each in root.iter("primitive") if each.get("class") == "stonith"}
    matches = filter(None, map(INTERRUPTION.match, actions))
    return {" ".join(found.groups()) for found in matches if found.group(2) not in devices}


def remove_files():
    for file in filter(os.path.exists, (HELD, EARLY, EXPECTED, PRESENT)):
        os.remove(file)


def write_stages(old_file, new_file, status_file=None):
    """Writes a file for each stage that the change needs."""
    remove_files()
    stages = Stages(old_file, new_file, status_file)
    for root, file in ((stages.held, HELD), (stages.early, EARLY)):
        if root is not None:
            ET.ElementTree(root).write(file)
    if stages.early is None:
        return
    forecast = prediction.Forecast(stages, old_file, new_file, PRESENT)
    awaited = [
        (each.resource, each.attribute, 0 if each.is_service else max(1, len(forecast.nodes[each.resource])))
        for each in stages.awaited
    ]
    planned = sorted(interruptions(forecast.last_actions, stages.new_root))
    with open(EXPECTED, "w") as file:
        json.dump({"awaited": awaited, "planned": planned, "words": stages.describe_wait()}, file)


def latest_values(attribute):
    """Returns the values that the attribute manager has. With dampening, the CIB gets them later."""
    command = ["attrd_updater", "--query", "--all", "--name=" + attribute]
    output = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL).stdout.decode(
        "utf-8", "replace"
    )
    return dict(re.findall(r'host="([^"]*)" value="(.*)"', output))


def obstacles(awaited):
    """awaited has the least number of nodes for each writer. A service needs its attribute on only one of them."""
    with open(PRESENT, "wb") as file:
        subprocess.check_call(["cibadmin", "--query"], stdout=file)
    values, running = attributes.values_by_node(ET.parse(PRESENT).getroot()), attributes.nodes_by_resource(PRESENT)
    for resource, attribute, least in awaited:
        nodes, latest = running[resource], latest_values(attribute)
        present = {node: values[node].get(attribute) for node in nodes}
        lacking = sorted(node for node, value in present.items() if not value or latest.get(node, value) != value)
        if not nodes:
            yield f"{resource} is not running, so {attribute} is not set"
        elif lacking and (least or len(lacking) == len(nodes)):
            yield f"{resource} has not set {attribute} on {', '.join(lacking)}"
        elif len(nodes) < least:
            yield f"{resource} runs and sets {attribute} on only {len(nodes)} of {least} nodes"


def require_attributes(new_file):
    """Fails unless the attributes appear, and the last stage then interrupts no more than the plan has shown."""
    with open(EXPECTED) as file:
        expected = json.load(file)
    waits, readers = expected["words"]
    seconds = int(os.environ.get("ATTRIBUTE_TIMEOUT") or os.environ.get("SETTLE_TIMEOUT") or 120)
    deadline = time.monotonic() + seconds
    print(f"Waiting up to {seconds} s until {waits}.", flush=True)
    while True:
        found = list(obstacles(expected["awaited"]))
        if not found:
            break
        if time.monotonic() >= deadline:
            return f"Not applied: {readers}. After {seconds} s, {'; '.join(found)}. 'crm_mon -1rfA' shows why."
        time.sleep(1)
    present, last = ET.parse(PRESENT).getroot(), ET.parse(new_file).getroot()
    last.find("status")[:] = present.find("status")
    known = interruptions(prediction.transition(present), last).union(expected["planned"])
    unplanned = sorted(interruptions(prediction.transition(last), last) - known)
    if unplanned:
        return (
            f"Not applied: {readers}. With the actual attribute values, Pacemaker would also do this: "
            f"{', '.join(unplanned)}. 'crm_mon -1A' shows the values."
        )
    return None
