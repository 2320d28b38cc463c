"""Asks crm_simulate what Pacemaker would do with the new configuration."""
import re
import subprocess
import sys
import xml.etree.ElementTree as ET

import cib
import removal
from objects import read_objects

LATER = "  later"
ANYWAY = "  also without this plan"


def transition(root, *options):
    """Returns the lines of the transition summary."""
    # With the secure digests, crm_simulate would miss a change of a user or a password.
    for element in root.findall("status//*"):
        element.attrib.pop("op-secure-digest", None)
        element[:] = [child for child in element if child.get("name") != "#digests-secure"]
    command = ["crm_simulate", "-R", "--xml-pipe", *options]
    result = subprocess.run(command, input=ET.tostring(root), stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    if result.returncode:
        sys.exit(result.stderr.decode("utf-8", "replace")[-400:] + "crm_simulate cannot predict Pacemaker's actions.")
    summary = result.stdout.decode("utf-8", "replace").partition("Transition Summary:")[2].partition("\n\n")[0]
    return re.findall(r"(?m)^ +\* (.*?)(?: *due to node availability)?$", summary)


def offline_nodes(root):
    online = {node.get("uname") for node in root.findall("status/node_state[@join='member']")}
    nodes = root.findall("configuration/nodes/node")
    return {node.get("uname") for node in nodes if node.get("type") != "remote"} - online


def switched_nodes(root):
    """Returns the nodes that have a standby or maintenance attribute."""
    return {
        node.get("uname")
        for node in root.findall(".//*[@uname]")
        if any(pair.get("name") in cib.SWITCHES for pair in node.iter("nvpair"))
    }


def transition_after_maintenance(file, returning_nodes):
    """Predicts the actions once the given nodes are back in service and every resource is managed."""
    root = ET.parse(file).getroot()
    other_nodes = [node for node in root.findall(".//*[@uname]") if node.get("uname") not in returning_nodes]
    untouched = {element for node in other_nodes for element in node.iter()}
    for values in [element for element in root.iter() if element.tag in cib.SETS and element not in untouched]:
        values[:] = [pair for pair in values if pair.get("name") not in cib.SWITCHES - {"target-role"}]
    options = ["--node-up=" + name for name in sorted(offline_nodes(root) & returning_nodes)]
    if options:
        options.append("--quorum=1")
    return re.findall(r"(?m)^\w+ +\S+ +\(.*?\)", "\n".join(transition(root, *options)))


def action_key(line):
    """Identifies an action by its verb and resource, and a move also by its nodes."""
    return tuple(line.partition(")")[0].split() if line.startswith(("Move", "Migrate")) else line.split()[:2])


def later_actions(old_file, new_file, immediate, absent_nodes):
    """Returns the actions that the change causes only when none, one or all of the absent nodes return."""
    cases = [set()]
    if len(absent_nodes) > 1:
        cases += [{name} for name in sorted(absent_nodes)]
    if absent_nodes:
        cases.append(absent_nodes)
    later = {}
    for returning in cases:
        expected = immediate + transition_after_maintenance(old_file, returning)
        known = {action_key(line) for line in expected if not (returning and "(blocked)" in line)}
        for line in transition_after_maintenance(new_file, returning):
            if action_key(line) not in known:
                later[action_key(line)] = line + LATER
    return list(later.values())


def actions_of_two_pushes(old_file, new_file, leaving_file):
    """The first push stops the removed resources, and the second push applies the rest."""
    removal.write_with_removed_disabled(old_file, new_file, leaving_file)
    first = transition(ET.parse(leaving_file).getroot(), "--simulate", "--save-output", leaving_file)
    new = ET.parse(new_file).getroot()
    new.find("status")[:] = ET.parse(leaving_file).find("status")
    return first + transition(new)


def show_effects(old_file, new_file, leaving_file):
    new = ET.parse(new_file).getroot()
    pending = [line.split() for line in transition(ET.parse(old_file).getroot())]
    immediate = transition(new)
    absent_nodes = offline_nodes(new) | switched_nodes(new)
    later = later_actions(old_file, new_file, immediate, absent_nodes)
    if removal.removed_resources(old_file, new_file):
        immediate = actions_of_two_pushes(old_file, new_file, leaving_file)
    for line in immediate + later:
        if line.split() not in pending:
            print("  > " + line)
        elif "(blocked)" not in line:
            print("  > " + line + ANYWAY)
    if later:
        nodes = "nodes are back in service (%s), or " % ", ".join(sorted(absent_nodes)) if absent_nodes else ""
        print(f"    later: when {nodes}maintenance has ended and everything is managed")


def show_interruptions(old_file, effects_file):
    """Names the resources that the effects interrupt, and fails if there are any."""
    old = read_objects(old_file)
    # Services may move to nodes that an interrupted run has kept empty.
    verbs = "Stop|Restart|Demote" if "constraint " + cib.JOINING_CONSTRAINT in old else "Stop|Restart|Demote|Move"
    interrupted = {"": set(), " later": set()}
    with open(effects_file, encoding="utf-8") as file:
        lines = file.read().splitlines()
    for line in lines:
        found = re.match(rf"  > ({verbs}) +([^ :]+)", line)
        if not found or line.endswith(ANYWAY):
            continue
        verb, name = found.groups()
        # Fence devices and connections work wherever they run.
        agent = old.get("resource " + name, {}).get("agent", "")
        if verb == "Stop" or not agent.startswith(("stonith:", "ocf:pacemaker:remote")):
            interrupted[" later" if line.endswith(LATER) else ""].add(name)
    for when, names in sorted(interrupted.items()):
        if names:
            print(f"  ! This interrupts {', '.join(sorted(names))}{when}.")
    return 1 if any(interrupted.values()) else 0
