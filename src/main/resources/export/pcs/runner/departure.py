"""Checks that nothing keeps running on a cluster node that leaves. Pacemaker would start it a second time."""
import shlex
import xml.etree.ElementTree as ET

import cib
import corosync
import hosts
from runtime import TRUE

TITLE = "Resources could keep running on a removed node, and then run twice:"


def nodes_named(state, names):
    return [node for node in state.findall("nodes/node") if node.get("name") in names]


def resources_on(element, names):
    """Returns the resources in a part of the status that are active on one of the nodes."""
    return [
        resource
        for resource in element.iter("resource")
        if any(node.get("name") in names for node in resource.findall("node"))
    ]


def with_guests(state, names):
    """Adds the guest nodes, also those of bundles, that run on the nodes."""
    hosted = {resource.get("id") for resource in resources_on(state.getroot(), names)}
    guests = [node for node in state.findall("nodes/node") if node.get("id_as_resource") in hosted]
    return set(names) | {node.get("name") for node in guests}


def node_problems(node):
    name = node.get("name")
    if "true" in (node.get("unclean"), node.get("pending")):
        yield f"It is unknown what runs on {name}. Wait until it has joined, or run: pcs stonith fence {name}"
    if node.get("maintenance") == "true":
        first = "" if node.get("online") == "true" else "Start the cluster there, or power it off. "
        yield f"{name} is in maintenance. {first}To end that, run: pcs node unmaintenance {shlex.quote(name)}"


def unmanaging_settings(owner):
    for pair in owner.findall("meta_attributes/nvpair"):
        is_true = pair.get("value", "").lower() in TRUE
        if (pair.get("name"), is_true) in (("is-managed", False), ("maintenance", True)):
            yield pair.get("name")


def setting_problems(configuration, unmanaged):
    """unmanaged has the ids of the resources, and of the groups, clones and bundles that contain them."""
    for owner in configuration.findall("resources//*[@id]"):
        for setting in unmanaging_settings(owner) if owner.get("id") in unmanaged else []:
            command = f"crm_resource --resource {owner.get('id')} --meta --delete-parameter {setting}"
            yield f"{owner.get('id')} is unmanaged. To end that, run: {command}"
    for defaults in configuration.findall("rsc_defaults") if unmanaged else []:
        for setting in unmanaging_settings(defaults):
            yield f"Resources are unmanaged by default. To end that, run: pcs resource defaults update {setting}="


def vacating_problems(configuration, state, names):
    names = with_guests(state, names)
    problems = [problem for node in nodes_named(state, names) for problem in node_problems(node)]
    if state.find("summary/cluster_options[@maintenance-mode='true']") is not None:
        problems.append("The cluster is in maintenance mode. To end that, run: pcs property set maintenance-mode=")
    unmanaged = {
        element.get("id", "").split(":")[0]
        for element in state.findall("resources//*")
        if any(resource.get("managed") != "true" for resource in resources_on(element, names))
    }
    problems += setting_problems(configuration, unmanaged)
    # Without a setting, the cause is usually a failed stop.
    return problems or [
        f"{name} is unmanaged or blocked. Correct what 'crm_mon -1rf' shows, and run: pcs resource cleanup {name}"
        for name in sorted(unmanaged & cib.ids_in(configuration) or unmanaged)
    ]


def require_vacatable(cib_file, state_file, *names):
    """Prints the nodes that Pacemaker knows. The others have never run anything."""
    state = ET.parse(state_file)
    problems = vacating_problems(cib.read_configuration(cib_file), state, names)
    if not problems:
        for node in nodes_named(state, names):
            print(node.get("name"))
    return hosts.verdict(problems, TITLE)


def require_spare_vote(state_file):
    """A new node counts for quorum before it has started."""
    members = ET.parse(state_file).findall("nodes/node[@type='member']")
    offline = [node.get("name") for node in members if node.get("online") != "true"]
    if not offline or 2 * (len(members) - len(offline)) > len(members) + 1:
        return None
    return (
        f"Quorum could be lost while a node joins, because these nodes are offline: {' '.join(offline)}. "
        "Start them, or first remove them in a change of its own."
    )


def require_empty(state_file, *names):
    state = ET.parse(state_file).getroot()
    active = {
        f"{resource.get('id')} is still active on {name}. Move or stop it."
        for name in names
        for resource in resources_on(state, [name])
    }
    return hosts.verdict(sorted(active), TITLE)


def require_gone(state_file, *names):
    """For nodes that corosync.conf no longer lists."""
    problems = []
    for node in nodes_named(ET.parse(state_file), names):
        name = node.get("name")
        if node.get("online") == "true":
            problems.append(f"{name} is not in corosync.conf, but is online. On {name}, run: pcs cluster destroy")
        elif node.get("resources_running") != "0":
            problems.append(f"{name} was lost with its resources. Power it off, and run: pcs stonith confirm {name}")
    return hosts.verdict(problems, TITLE)


def require_unlisted(conf_file, *names):
    listed = sorted(set(names) & set(corosync.take_addresses(corosync.read_conf(conf_file))))
    if not listed:
        return None
    return (
        f"Still in corosync.conf: {' '.join(listed)}. To keep a node that 'pcs status' shows in standby, "
        "run 'pcs node unstandby NODE'. If the node is offline, pcs may have destroyed its cluster configuration."
    )
