"""Finds the remote and guest nodes that a change removes. Pacemaker would keep showing them as offline."""
import cib
import joining
from masking import printable


def retired_nodes(old, new):
    members = {node.get("uname") for node in new.findall("nodes/node") if node.get("type") != "remote"}
    remaining = members | set(joining.nodes_in(new))
    return [name for name in joining.nodes_in(old) if name not in remaining]


def passes_on_daemon(name, old_nodes, new_nodes):
    """Whether a new connection, of another name or kind, uses the daemon of a node."""
    old = old_nodes[name]
    added = [node for key, node in new_nodes.items() if key not in old_nodes or old_nodes[key].kind != node.kind]
    return any(node.resource == old.resource or node.address == old.address for node in added)


def replaced_guests(old, new):
    """Returns the VM of each guest node whose daemon passes to another connection while the VM keeps running.

    The daemon accepts one connection. If the new one starts first, Pacemaker fences the old guest node.
    """
    old_nodes, new_nodes, ids = joining.nodes_in(old), joining.nodes_in(new), cib.ids_in(new)
    return {
        name: node.resource
        for name, node in old_nodes.items()
        if node.kind == "guest" and node.resource in ids and passes_on_daemon(name, old_nodes, new_nodes)
    }


def show_unused_daemons(old_file, new_file):
    old, new = cib.read_configuration(old_file), cib.read_configuration(new_file)
    old_nodes, new_nodes = joining.nodes_in(old), joining.nodes_in(new)
    for name in retired_nodes(old, new):
        if not passes_on_daemon(name, old_nodes, new_nodes):
            print(
                f"{printable(name)} is removed. Unless its machine is still a node, "
                "stop and disable pacemaker_remote there, and delete /etc/pacemaker/authkey."
            )


def show_retired(old_file, new_file):
    for name in retired_nodes(cib.read_configuration(old_file), cib.read_configuration(new_file)):
        print(name)


def remove_entries(new, old):
    retired = retired_nodes(old, new)
    for entry in new.findall("nodes/node[@type='remote']"):
        if entry.get("uname") in retired:
            new.find("nodes").remove(entry)
