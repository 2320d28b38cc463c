"""Reads the cluster status from the XML of crm_mon."""
import os
import xml.etree.ElementTree as ET

import cib

OUTAGES = {"resource": "resource %s is not running", "node": "node %s is not online", "votes": "%s has no quorum"}


def active_resources(state_file, only_unmanaged=False):
    """Returns the ids of the active resources, and of the groups, clones and bundles that contain them."""
    return {
        element.get("id", "").split(":")[0]
        for element in ET.parse(state_file).findall("resources//*")
        for resource in element.iter("resource")
        if resource.get("active") == "true" and not (only_unmanaged and resource.get("managed") == "true")
    }


def require_inactive(state_file, names, only_unmanaged=False):
    """Fails with the names of those resources that are active."""
    return " ".join(sorted(active_resources(state_file, only_unmanaged) & set(names.split()))) or None


def outages(state_file):
    """Returns {(kind, name) of what is down: whether that is intended}."""
    state = ET.parse(state_file)
    resources = state.findall("resources//resource")
    running = {resource.get("id") for resource in resources if resource.get("role") != "Stopped"}
    disabled = {
        resource.get("id")
        for resource in resources
        if resource.get("target_role") == "Stopped" or resource.get("managed") != "true"
    }
    stopped = {resource.get("id") for resource in resources} - running
    found = {("resource", name): name in disabled for name in stopped}
    for node in state.findall("nodes/node"):
        is_clean = node.get("unclean") != "true"
        if node.get("online") == "true" and is_clean:
            continue
        if node.get("type") == "member":
            is_intended = node.get("expected_up") == "false"
        else:
            is_intended = node.get("id_as_resource", node.get("name")) in disabled
        found["node", node.get("name")] = is_intended and is_clean
    if state.find("summary/current_dc[@with_quorum='false']") is not None:
        found["votes", "the cluster"] = False
    return found


def show_stopped(state_file):
    for (kind, name), is_intended in sorted(outages(state_file).items()):
        if kind == "node":
            print(f"  = {OUTAGES[kind] % name}, and is left unchanged")
        elif not is_intended:
            print(f"  ! {OUTAGES[kind] % name} now")


def new_events(state_file, earlier_file, tag, *keys):
    """Returns the given attributes of the events that only the later status has."""
    if not os.path.exists(earlier_file):
        return set()
    later, earlier = [
        {tuple(map(event.get, keys)) for event in ET.parse(file).iter(tag)} for file in (state_file, earlier_file)
    ]
    return later - earlier


def describe_outage(outage, is_intended, earlier_outages):
    kind, name = outage
    text = OUTAGES[kind] % name
    if is_intended:
        reason = "was stopped on purpose" if kind == "node" else "is disabled or not managed"
        return f"  = {text}: it {reason}"
    return f"  = {text}, as before" if outage in earlier_outages else "  ! " + text


def fencing_lines(state_file, earlier_file, failures):
    """Pacemaker fences a guest node by restarting its VM, and keeps no fencing history of that."""
    events = new_events(state_file, earlier_file, "fence_event", "target", "action", "status", "completed")
    lines = {"  ! node %s was fenced during this run (%s, %s)" % event[:3] for event in events}
    failed = {failure[0].rsplit("_", 2)[0] for failure in failures}
    for node in ET.parse(state_file).findall("nodes/node[@id_as_resource]"):
        if node.get("name") in failed:
            lines.add(
                f"  ! node {node.get('name')} was fenced during this run (restart of {node.get('id_as_resource')})"
            )
    return lines


def require_running(state_file, earlier_file):
    """Fails if something is down or was fenced. What was down before the run may stay down, unless it has failed.

    A change script prints the same report, and fails only if a node was fenced.
    """
    state = ET.parse(state_file)
    earlier = set(outages(earlier_file)) if os.path.exists(earlier_file) else set()
    for failure in state.iter("failure"):
        earlier.discard(("resource", failure.get("op_key", "").rsplit("_", 2)[0]))
    lines = {describe_outage(outage, is_intended, earlier) for outage, is_intended in outages(state_file).items()}
    for resource in state.findall("resources//resource[@failed='true']"):
        lines.add(f"  ! resource {resource.get('id')} has failed")
    # A failure from which Pacemaker has recovered is shown, and does not fail the run.
    failures = new_events(state_file, earlier_file, "failure", "op_key", "node", "exitstatus", "last-rc-change")
    fenced = fencing_lines(state_file, earlier_file, failures)
    lines |= fenced
    report = sorted(lines | {"  ! %s failed on %s during this run: %s" % event[:3] for event in failures})
    if not any(line.startswith("  !") for line in lines):
        print(*report, "Everything else runs." if lines else "Everything runs.", sep="\n")
        return None
    text = "\n".join(report + ["'crm_mon -1rf' shows failures, and 'crm_simulate -Ls' where resources may run."])
    if fenced or not cib.IS_CHANGE:
        return text
    print(text)
    return None
