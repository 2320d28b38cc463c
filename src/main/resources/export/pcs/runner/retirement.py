"""Finds the remote and guest nodes that a change removes. Pacemaker would keep showing them as offline."""
import cib
import joining
import leftovers
import renames
from masking import printable


def retired_nodes(old, new):
    members = {node.get("uname") for node in new.findall("nodes/node") if node.get("type") != "remote"}
    remaining = members | set(joining.nodes_in(new))
    return [name for name in joining.nodes_in(old) if name not in remaining]


def replaced_guests(old, new):
    """Returns the VM of each guest node whose daemon passes to another connection while the VM keeps running.

    The daemon accepts one connection. If the new one starts first, Pacemaker fences the old guest node.
    """
    successors, ids = renames.successors(old, new), cib.ids_in(new)
    return {
        name: node.resource
        for name, node in joining.nodes_in(old).items()
        if node.kind == "guest" and node.resource in ids and name in successors
    }


def show_unused_daemons(old_file, new_file):
    old, new = cib.read_configuration(old_file), cib.read_configuration(new_file)
    successors = renames.successors(old, new)
    for name in retired_nodes(old, new) + leftovers.read_remote_nodes(old_file, new_file):
        if name not in successors and not leftovers.is_bundle_node(name, old):
            print(
                f"{printable(name)} is removed. Unless its machine is still a node, "
                "stop and disable pacemaker_remote there, and delete /etc/pacemaker/authkey."
            )


def show_retired(old_file, new_file):
    old, new = cib.read_configuration(old_file), cib.read_configuration(new_file)
    for name in retired_nodes(old, new) + leftovers.read_remote_nodes(old_file, new_file):
        print(name)


def pass_on_entries(new, old):
    """Gives a renamed node the entry that is left under its old name. That of a removed node is deleted."""
    successors, retired = renames.successors(old, new), retired_nodes(old, new)
    for entry in new.findall("nodes/node[@type='remote']"):
        name = entry.get("uname")
        if name in retired:
            new.find("nodes").remove(entry)
            if name in successors:
                merge_entry(new, renames.with_new_ids(entry, name, successors[name]), successors[name])


def merge_entry(configuration, entry, name):
    """Values that the node already has under its new name stay."""
    ids = cib.count_ids(configuration)
    for values in entry:
        for pair in values.findall("nvpair"):
            target = cib.entry_of(configuration, name)
            if all(each.get("name") != pair.get("name") for each in target.findall(values.tag + "/nvpair")):
                cib.set_like(values, entry, target, ids).append(pair)
                print(printable(f"  = {name}: {pair.get('name')} is taken over from {entry.get('uname')}"))
