"""Finds the nodes that an interrupted removal has left in the CIB."""
import os
import re
import xml.etree.ElementTree as ET

import cib
import corosync
import joining

# The corosync.conf of a running cluster
CONF_FILE = "present.conf"


def entries(configuration):
    return {node.get("uname"): node for node in configuration.findall("nodes/node")}


def is_unwanted(name, new):
    """A change script keeps what neither of its versions describes."""
    if cib.IS_CHANGE and not cib.IS_ROLLBACK:
        return name in cib.read_words("removed-nodes")
    return name not in entries(new)


def cluster_nodes(old, new):
    """Returns the unwanted cluster nodes that corosync.conf lacks. Pacemaker knows a node by its id or its name."""
    listed = corosync.read_nodes(CONF_FILE) if os.path.exists(CONF_FILE) else []
    if not listed or not all("name" in node or "nodeid" in node for node in listed):
        return []
    names = {node.get("name") for node in listed}
    ids = {node.get("nodeid") for node in listed}
    return [
        name
        for name, entry in entries(old).items()
        if entry.get("type") != "remote" and name not in names and entry.get("id") not in ids and is_unwanted(name, new)
    ]


def is_bundle_node(name, configuration):
    bundle = re.sub(r"-\d+$", "", name)
    return name.startswith("pcmk-internal-") or any(each.get("id") == bundle for each in configuration.iter("bundle"))


def remote_nodes(root, new):
    """Returns the remote and guest nodes that have no connection, but an unwanted entry, a state or a history."""
    if not (cib.IS_CHANGE or os.path.exists(CONF_FILE)):
        return []
    old = root.find("configuration")
    recorded = {state.get("uname") for state in root.findall("status/node_state[@remote_node='true'][@uname]")}
    recorded |= {each.get("id") for each in root.findall("status//lrm_resource[@provider='pacemaker'][@type='remote']")}
    names = recorded - set(entries(old)) - set(entries(new))
    names |= {name for name, entry in entries(old).items() if entry.get("type") == "remote" and is_unwanted(name, new)}
    names -= {*joining.nodes_in(old), *joining.nodes_in(new)} | {each.get("id") for each in new.findall("resources//*")}
    return sorted(name for name in names if not is_bundle_node(name, new))


def remove_entries(root, new):
    """Also removes them from the present configuration, so that none of their values is kept."""
    old = root.find("configuration")
    names = cluster_nodes(old, new) + remote_nodes(root, new)
    for nodes in old.findall("nodes") + new.findall("nodes"):
        nodes[:] = [node for node in nodes if node.get("uname") not in names]


def read_remote_nodes(old_file, new_file):
    return remote_nodes(ET.parse(old_file).getroot(), cib.read_configuration(new_file))


def show_cluster_nodes(old_file, new_file):
    for name in cluster_nodes(cib.read_configuration(old_file), cib.read_configuration(new_file)):
        print(name)
