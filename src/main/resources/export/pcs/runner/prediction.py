"""Asks crm_simulate what Pacemaker would do with the new configuration."""
import copy
import re
import subprocess
import sys
import xml.etree.ElementTree as ET

import attributes
import cib
import removal
import runtime
from masking import printable
from objects import read_objects
from stages import Stages

LATER = "  later"
ANYWAY = "  also without this plan"


def avoid_resting_nodes(root):
    """The scheduler reads the standby of a remote or guest node only once it is connected, and then plans again."""
    constraints, ids = cib.child(root.find("configuration"), "constraints"), cib.ids_in(root)
    for node in root.findall("configuration/nodes/node[@type='remote']"):
        plain_sets = [values for values in node.findall("instance_attributes") if cib.is_plain(values)]
        values = [pair.get("value", "") for each in plain_sets for pair in each.findall("nvpair[@name='standby']")]
        ban = {"id": "standby-of-" + node.get("id"), "rsc-pattern": ".*", "node": node.get("uname")}
        if values and values[0].lower() in runtime.TRUE and ban["id"] not in ids:
            ET.SubElement(constraints, "rsc_location", ban, score="-INFINITY")


def refuse_blocked(actions):
    blocked = ["  > " + line for line in actions if "(blocked)" in line]
    if blocked:
        sys.exit("\n".join(["Pacemaker could not finish this change, because these actions are blocked:", *blocked]))


def transition(root, *options):
    """Returns the lines of the transition summary."""
    root = copy.deepcopy(root)
    avoid_resting_nodes(root)
    # With the secure digests, crm_simulate would miss a change of a user or a password.
    for element in root.findall("status//*"):
        element.attrib.pop("op-secure-digest", None)
        element[:] = [child for child in element if child.get("name") != "#digests-secure"]
    command = ["crm_simulate", "-R", "--xml-pipe", *options]
    result = subprocess.run(command, input=ET.tostring(root), stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    summary = result.stdout.decode("utf-8", "replace").partition("Transition Summary:")[2].partition("\n\n")[0]
    actions = re.findall(r"(?m)^ +\* (.*?)(?: *due to node availability)?$", summary)
    if result.returncode:
        refuse_blocked(actions)
        sys.exit(result.stderr.decode("utf-8", "replace")[-400:] + "crm_simulate cannot predict Pacemaker's actions.")
    return actions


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


def nodes_out_of_service(root):
    return offline_nodes(root) | switched_nodes(root)


def return_cases(absent_nodes):
    """None, one or all of the absent nodes may return."""
    cases = [set()]
    if len(absent_nodes) > 1:
        cases += [{name} for name in sorted(absent_nodes)]
    if absent_nodes:
        cases.append(absent_nodes)
    return cases


def later_actions(old_file, new_file, immediate, absent_nodes):
    """Returns the actions that the change causes only when maintenance ends or absent nodes return."""
    later = {}
    for returning in return_cases(absent_nodes):
        expected = immediate + transition_after_maintenance(old_file, returning)
        known = {action_key(line) for line in expected if not (returning and "(blocked)" in line)}
        for line in transition_after_maintenance(new_file, returning):
            if action_key(line) not in known:
                later[action_key(line)] = line + LATER
    return list(later.values())


class Forecast:
    """Simulates the pushes of a change, each with the status that the previous one leaves."""

    def __init__(self, stages, old_file, new_file, scratch_file):
        self.stages, self.scratch_file = stages, scratch_file
        self.status = stages.old_root.find("status")
        # last_actions follow once the writers have changed their attributes.
        self.actions, self.last_actions, self.nodes, self.doubt = [], [], {}, ""
        self.result = stages.new_root
        removed = removal.removed_resources(old_file, new_file)
        if removed:
            ET.ElementTree(stages.old_root if stages.held is None else stages.held).write(scratch_file)
            removal.write_with_removed_disabled(scratch_file, new_file, scratch_file)
            self.push(ET.parse(scratch_file).getroot())
            stops = [line for line in self.actions if line.startswith("Stop")]
            refuse_blocked([line for line in stops if line.split()[1].split(":")[0] in removed])
        if stages.awaited or stages.fading() & stages.read:
            self.push(stages.new_root if stages.early is None else stages.early)
            self.follow_attributes()
        else:
            if self.status is not stages.old_root.find("status"):
                self.result = self.with_status(stages.new_root)
            self.actions += transition(self.with_status(stages.new_root))

    def with_status(self, root):
        result = copy.deepcopy(root)
        cib.child(result, "status")[:] = [] if self.status is None else copy.deepcopy(self.status)
        return result

    def push(self, root):
        self.actions += transition(self.with_status(root), "--simulate", "--save-output", self.scratch_file)
        self.status = ET.parse(self.scratch_file).find("status")

    def follow_attributes(self):
        self.nodes = attributes.nodes_by_resource(self.scratch_file)
        for writer in self.stages.awaited:
            if not self.nodes[writer.resource]:
                self.doubt = f"{writer.resource} would not start, so the script would stop before the last stage"
            elif writer.value is None and not self.doubt:
                self.doubt = f"{writer.attribute} is not known yet: the script stops if the last stage would interrupt"
        if self.doubt:
            self.result = self.with_status(self.stages.early)
            return
        self.stages.assume_written(self.status, self.nodes)
        self.result = self.with_status(self.stages.new_root)
        self.last_actions = [line for line in transition(self.result) if "(blocked)" not in line]


def show_actions(lines, pending):
    for line in lines:
        if line.split() not in pending:
            print("  > " + line)
        elif "(blocked)" not in line:
            print("  > " + line + ANYWAY)


def show_effects(old_file, new_file, scratch_file):
    stages = Stages(old_file, new_file)
    forecast = Forecast(stages, old_file, new_file, scratch_file)
    pending = [line.split() for line in transition(ET.parse(old_file).getroot())]
    absent_nodes = nodes_out_of_service(stages.new_root)
    immediate = forecast.actions + forecast.last_actions
    if forecast.result is not stages.new_root:
        ET.ElementTree(forecast.result).write(scratch_file)
        new_file = scratch_file
    later = later_actions(old_file, new_file, immediate, absent_nodes)
    if stages.fading() and (stages.held is not None or stages.early is not None):
        print(f"    first: rules keep the present values of {printable(', '.join(sorted(stages.fading())))}")
    show_actions(forecast.actions, pending)
    if stages.awaited:
        print(printable("    then: the script waits until %s, and applies %s" % stages.describe_wait()))
    if forecast.doubt:
        print("  ! " + printable(forecast.doubt))
    show_actions(forecast.last_actions + later, pending)
    if later:
        nodes = "nodes are back in service (%s), or " % ", ".join(sorted(absent_nodes)) if absent_nodes else ""
        print(f"    later: when {nodes}maintenance has ended and everything is managed")


def planned_actions(effects_file):
    with open(effects_file, encoding="utf-8") as file:
        return re.findall(r"(?m)^  > (.*)", file.read())


def show_announcements(effects_file):
    """Prints the nodes that the plan fences, and the resources whose last action in it is a stop."""
    last_verbs = {}
    for line in planned_actions(effects_file):
        words = line.split()
        if words[0] == "Fence":
            print("fence", words[2])
        elif not line.endswith(LATER):
            last_verbs[words[1].split(":")[0]] = words[0]
    for name, verb in last_verbs.items():
        if verb == "Stop":
            print("stop", name)


def show_postponed(present_file, effects_file):
    """Prints the actions that the plan has postponed, and that Pacemaker has not taken since."""
    postponed = {action_key(line) for line in planned_actions(effects_file) if line.endswith(LATER)}
    if not postponed:
        return
    for returning in return_cases(nodes_out_of_service(ET.parse(present_file).getroot())):
        for line in transition_after_maintenance(present_file, returning):
            if action_key(line) in postponed:
                postponed.remove(action_key(line))
                print("  = postponed until maintenance ends or nodes return:", *line.split())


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
