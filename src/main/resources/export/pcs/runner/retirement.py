"""Finds the remote and guest nodes that a change removes. Pacemaker would keep showing them as offline."""
import xml.etree.ElementTree as ET

import cib
import joining
from masking import printable


def retired_nodes(old, new):
    members = {node.get("uname") for node in new.findall("nodes/node") if node.get("type") != "remote"}
    remaining = members | set(joining.nodes_in(new))
    return [name for name in joining.nodes_in(old) if name not in remaining]


def successor(name, old_nodes, new_nodes):
    """Returns the name of the new connection, of another name or kind, that uses the daemon of a node; or None."""
    old = old_nodes[name]
    for key, node in new_nodes.items():
        is_added = key not in old_nodes or old_nodes[key].kind != node.kind
        if is_added and (node.resource == old.resource or node.address == old.address):
            return key
    return None


def replaced_guests(old, new):
    """Returns the VM of each guest node whose daemon passes to another connection while the VM keeps running.

    The daemon accepts one connection. If the new one starts first, Pacemaker fences the old guest node.
    """
    old_nodes, new_nodes, ids = joining.nodes_in(old), joining.nodes_in(new), cib.ids_in(new)
    return {
        name: node.resource
        for name, node in old_nodes.items()
        if node.kind == "guest" and node.resource in ids and successor(name, old_nodes, new_nodes)
    }


def show_unused_daemons(old_file, new_file):
    old, new = cib.read_configuration(old_file), cib.read_configuration(new_file)
    old_nodes, new_nodes = joining.nodes_in(old), joining.nodes_in(new)
    for name in retired_nodes(old, new):
        if not successor(name, old_nodes, new_nodes):
            print(
                f"{printable(name)} is removed. Unless its machine is still a node, "
                "stop and disable pacemaker_remote there, and delete /etc/pacemaker/authkey."
            )


def show_retired(old_file, new_file):
    for name in retired_nodes(cib.read_configuration(old_file), cib.read_configuration(new_file)):
        print(name)


def pass_on_settings(new, old):
    """Gives a renamed node the entry, moves and bans that the new configuration has for its old name.

    Those of a removed node are deleted.
    """
    old_nodes, new_nodes = joining.nodes_in(old), joining.nodes_in(new)
    for name in retired_nodes(old, new):
        new_name = successor(name, old_nodes, new_nodes)
        for entry in new.findall("nodes/node[@type='remote']"):
            if entry.get("uname") == name:
                new.find("nodes").remove(entry)
                if new_name:
                    merge_entry(new, entry, new_name)
        for constraint in new.findall("constraints/rsc_location"):
            if constraint.get("id").startswith("cli-") and constraint.get("node") == name:
                new.find("constraints").remove(constraint)
                if new_name:
                    add_for_node(new, constraint, new_name)


def merge_entry(configuration, entry, name):
    """Values that the node already has under its new name stay."""
    target = next((node for node in configuration.findall("nodes/node") if node.get("uname") == name), None)
    for values in entry:
        for pair in values.findall("nvpair"):
            if target is None:
                target = ET.SubElement(configuration.find("nodes"), "node", id=name, uname=name, type="remote")
            if all(each.get("name") != pair.get("name") for each in target.findall(values.tag + "/nvpair")):
                cib.set_like(values, target).append(pair)
                print(printable(f"  = {name}: {pair.get('name')} is taken over from {entry.get('uname')}"))


def add_for_node(configuration, constraint, name):
    """'pcs resource clear' finds a ban by its id, which ends with the name of the node."""
    suffix = "-on-" + constraint.get("node")
    if constraint.get("id").endswith(suffix):
        constraint.set("id", constraint.get("id")[: -len(suffix)] + "-on-" + name)
    if constraint.get("id") not in cib.ids_in(configuration):
        print(printable(f"  = constraint {constraint.get('id')} is taken over from {constraint.get('node')}"))
        constraint.set("node", name)
        configuration.find("constraints").append(constraint)
