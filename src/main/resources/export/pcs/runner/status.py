"""Reads the cluster status from the XML of crm_mon."""
import os
import xml.etree.ElementTree as ET

import cib

OUTAGES = {"resource": "resource %s is not running", "node": "node %s is not online", "votes": "%s has no quorum"}
AS_PLANNED = ", as the plan announced"


def active_resources(state_file, only_unmanaged=False):
    """Returns the ids of the active resources, and of the groups, clones and bundles that contain them."""
    return {
        element.get("id", "").split(":")[0]
        for element in ET.parse(state_file).findall("resources//*")
        for resource in element.iter("resource")
        if resource.get("active") == "true" and not (only_unmanaged and resource.get("managed") == "true")
    }


def require_inactive(state_file, names):
    """Fails with the names of those resources that are active."""
    return " ".join(sorted(active_resources(state_file) & set(names.split()))) or None


def require_managed(state_file, names):
    """Fails with the unmanaged resources that run: those among the names, and those on a node that they provide."""
    state, leaving = ET.parse(state_file), set(names.split())
    nodes = {
        node.get("name")
        for node in state.findall("nodes/node[@type='remote']")
        if leaving & {node.get("name"), node.get("id_as_resource")}
    }
    on_these_nodes = {
        resource.get("id").split(":")[0]
        for resource in state.findall("resources//resource[@active='true'][@managed='false']")
        if any(node.get("name") in nodes for node in resource.findall("node"))
    }
    return " ".join(sorted(active_resources(state_file, True) & leaving | on_these_nodes)) or None


def show_unmanaged(state_file):
    """Names what other actions may wait for."""
    if os.path.exists(state_file):
        resources = ET.parse(state_file).findall("resources//resource[@active='true'][@managed='false']")
        names = sorted({resource.get("id").split(":")[0] for resource in resources})
        if names:
            print(f"Pacemaker cannot stop these, because they are unmanaged: {' '.join(names)}.")
            print("Manage them again, or end their maintenance.")


def announced(action):
    """Returns the resources that the plan of a change script stops, or the nodes that it fences."""
    if not os.path.exists("announced"):
        return set()
    with open("announced", encoding="utf-8") as file:
        return {name for verb, name in map(str.split, file) if verb == action}


def stop_reason(resource, planned):
    if resource.get("id").split(":")[0] in planned:
        return AS_PLANNED
    if resource.get("target_role") == "Stopped" or resource.get("managed") != "true":
        return ": it is disabled or not managed"
    return None


def offline_reason(node, disabled, planned):
    """Pacemaker also expects a fenced node to be down. A change script compares with the earlier status instead."""
    provider = node.get("id_as_resource", node.get("name"))
    if node.get("unclean") == "true":
        return None
    if planned & {node.get("name"), provider}:
        return AS_PLANNED
    if node.get("type") != "member":
        return f": {provider} is disabled" if provider in disabled else None
    return ": it was shut down or fenced" if node.get("expected_up") == "false" and not cib.IS_CHANGE else None


def outages(state_file):
    """Returns {(kind, name) of what is down: why that is intended, or None}."""
    state = ET.parse(state_file)
    resources, planned = state.findall("resources//resource"), announced("stop") | announced("fence")
    running = {resource.get("id") for resource in resources if resource.get("role") != "Stopped"}
    disabled = {resource.get("id") for resource in resources if resource.get("target_role") == "Stopped"}
    found = {}
    for resource in resources:
        outage = ("resource", resource.get("id"))
        if resource.get("id") not in running:
            found[outage] = found.get(outage) or stop_reason(resource, planned)
    for node in state.findall("nodes/node"):
        if node.get("online") != "true" or node.get("unclean") == "true":
            found["node", node.get("name")] = offline_reason(node, disabled, planned)
    if state.find("summary/current_dc[@with_quorum='false']") is not None:
        found["votes", "the cluster"] = None
    return found


def show_stopped(state_file, *removed_nodes):
    unclean = {node.get("name") for node in ET.parse(state_file).findall("nodes/node[@unclean='true']")}
    for (kind, name), reason in sorted(outages(state_file).items()):
        if kind == "node" and name in removed_nodes:
            continue
        if kind == "node" and name in unclean:
            print(f"  ! node {name} is unclean now")
        elif kind == "node":
            print(f"  = {OUTAGES[kind] % name}, and is left unchanged")
        elif not reason:
            print(f"  ! {OUTAGES[kind] % name} now")


def new_events(state_file, earlier_file, tag, *keys):
    """Returns the given attributes of the events that only the later status has."""
    if not os.path.exists(earlier_file):
        return set()
    later, earlier = [
        {tuple(map(event.get, keys)) for event in ET.parse(file).iter(tag)} for file in (state_file, earlier_file)
    ]
    return later - earlier


def describe_outage(outage, reason, earlier_outages):
    kind, name = outage
    text = OUTAGES[kind] % name
    if reason:
        return f"  = {text}{reason}"
    return f"  = {text}, as before" if outage in earlier_outages else "  ! " + text


def new_failures(state_file, earlier_file):
    return new_events(state_file, earlier_file, "failure", "op_key", "node", "exitstatus", "last-rc-change")


def starts(state_file, resource, tasks=("start",)):
    """Returns the successful starts of a resource that the nodes remember."""
    return {
        (node.get("name"), operation.get("call"), operation.get("last-rc-change"))
        for node in ET.parse(state_file).findall("node_history/node")
        for history in node.findall("resource_history")
        for operation in history.findall("operation_history[@rc='0']")
        if history.get("id") == resource and operation.get("task") in tasks
    }


def was_to_restart(guest, vm, earlier_file):
    """Whether this run's plan explains a start of the VM. verify has no plan, and follows manual steps."""
    if not os.path.exists("effects") or vm not in active_resources(earlier_file):
        return True
    with open("effects", encoding="utf-8") as file:
        actions = [line.split() for line in file if line.startswith("  > ") and not line.rstrip().endswith(" later")]
    is_fenced = any(words[1] == "Fence" and guest in words for words in actions)
    return not is_fenced and any(words[2] == vm and words[1] != "Migrate" for words in actions)


def fencing(state_file, earlier_file):
    """Returns the nodes that were fenced as planned, and the lines that report all fencing.

    A plan announces one fencing of a node. A second one has another cause.
    Pacemaker fences a guest node by restarting its VM, and keeps no fencing history of that.
    """
    events = new_events(state_file, earlier_file, "fence_event", "target", "action", "status", "completed")
    attempts = {(name, f"{action}, {result}") for name, action, result, _ in events}
    fenced = [name for name, _, result, _ in events if result == "success"]
    failed = {failure[0].rsplit("_", 2)[0] for failure in new_failures(state_file, earlier_file)}
    for node in ET.parse(state_file).findall("nodes/node[@id_as_resource]"):
        name, vm = node.get("name"), node.get("id_as_resource")
        has_restarted = os.path.exists(earlier_file) and starts(state_file, vm) - starts(earlier_file, vm)
        is_lost = name in failed and vm not in active_resources(state_file)
        if is_lost or has_restarted and (name in failed or not was_to_restart(name, vm, earlier_file)):
            attempts.add((name, f"restart of {vm}"))
            fenced.append(name)
    planned = {name for name in announced("fence") if fenced.count(name) == 1}
    lines = {f"  ! node {name} was fenced during this run ({how})" for name, how in attempts if name not in planned}
    return planned, lines | {f"  = node {name} was fenced{AS_PLANNED}" for name in planned}


def show_fencing(state_file, earlier_file):
    for line in sorted(fencing(state_file, earlier_file)[1]):
        print(line)


def waits_to_reconnect(resource, state):
    """With reconnect_interval, a lost connection stays failed until Pacemaker tries to start it again."""
    is_connection = resource.get("resource_agent", "").endswith(":pacemaker:remote")
    has_tried = any(each.get("op_key") == resource.get("id") + "_start_0" for each in state.iter("failure"))
    return is_connection and resource.get("active") != "true" and not has_tried


def require_running(state_file, earlier_file):
    """Fails if something is down or was fenced. What was down before the run may stay down, unless it has failed."""
    state = ET.parse(state_file)
    earlier = set(outages(earlier_file)) if os.path.exists(earlier_file) else set()
    for failure in state.iter("failure"):
        earlier.discard(("resource", failure.get("op_key", "").rsplit("_", 2)[0]))
    lines = {describe_outage(outage, reason, earlier) for outage, reason in outages(state_file).items()}
    # A failure from which Pacemaker has recovered is shown, and does not fail the run.
    failures = new_failures(state_file, earlier_file)
    fenced_as_planned, fenced = fencing(state_file, earlier_file)
    lines |= fenced
    for resource in state.findall("resources//resource[@failed='true']"):
        name = resource.get("id")
        if name in fenced_as_planned and waits_to_reconnect(resource, state):
            lines.add(f"  = resource {name} waits for its reconnect_interval; check afterwards that the node is online")
        else:
            lines.add(f"  ! resource {name} has failed")
    report = sorted(lines | {"  ! %s failed on %s during this run: %s" % event[:3] for event in failures})
    if not any(line.startswith("  !") for line in lines):
        print(*report, "Everything else runs." if lines else "Everything runs.", sep="\n")
        return None
    return "\n".join(report + ["'crm_mon -1rf' shows failures, and 'crm_simulate -Ls' where resources may run."])
