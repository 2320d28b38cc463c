"""Follows remote nodes, guest nodes and resources to their new names and addresses."""
import copy
import re

import cib
import joining
from masking import printable


def told(kind):
    """Returns the new names that Quorate has written into a change script, by the old ones."""
    words = cib.read_words("renamed")
    pairs = [(old, new) for each, old, new in zip(words[::3], words[1::3], words[2::3]) if each == kind]
    return {new: old for old, new in pairs} if cib.IS_ROLLBACK else dict(pairs)


def taken_over(old_nodes, new_nodes):
    """A guarded script knows no earlier design. It sees only that a new node uses the VM or socket of another."""
    added = [(name, node) for name, node in new_nodes.items() if name not in old_nodes]
    return {
        old_name: name
        for old_name, old in old_nodes.items()
        for name, node in reversed(added)
        if node.resource == old.resource or joining.socket_of(node) == joining.socket_of(old)
    }


def successors(old, new):
    """Returns the later name of each node whose daemon passes to a connection of another name or kind."""
    old_nodes, new_nodes = joining.nodes_in(old), joining.nodes_in(new)
    names = told("node") if cib.IS_CHANGE else taken_over(old_nodes, new_nodes)
    found = {}
    for name, node in old_nodes.items():
        if name not in new_nodes and names.get(name) in new_nodes:
            found[name] = names[name]
        elif name in new_nodes and new_nodes[name].kind != node.kind:
            found[name] = name
    return found


def resources(new):
    """Returns the new name of each resource that this configuration has renamed."""
    ids = {each.get("id") for each in new.findall("resources//*")}
    return {old: name for old, name in told("resource").items() if old not in ids and name in ids}


def with_new_ids(element, old_name, name):
    """Returns a copy whose inner ids contain the new name, as if pcs had created them for it."""
    result = copy.deepcopy(element)
    pattern = re.compile(r"(?<![^-])" + re.escape(old_name) + r"(?![^-])")
    for part in result.findall(".//*[@id]"):
        part.set("id", pattern.sub(lambda _: name, part.get("id"), count=1))
    return result


def readdressed_nodes(old_file, new_file, state_file):
    """Yields each connected node that gets another socket: its name, its old description, and the resource whose
    restart moves the connection. That is None if the push replaces the connection.

    Pacemaker only reloads the connection of a guest node for a new address, and a reload does not connect again.
    """
    old, new = cib.read_configuration(old_file), cib.read_configuration(new_file)
    new_nodes, names = joining.nodes_in(new), successors(old, new)
    running = joining.running_resources(state_file)
    for name, node in joining.nodes_in(old).items():
        later = new_nodes.get(names.get(name, name))
        if node.resource in running and later and joining.socket_of(node) != joining.socket_of(later):
            yield name, node, None if name in names else node.resource


def show_old_connections(old_file, new_file, state_file):
    for name, node, _ in readdressed_nodes(old_file, new_file, state_file):
        print(name, node.address, node.port, sep="\n")


def show_address_advice(old_file, new_file, state_file):
    for name, node, resource in readdressed_nodes(old_file, new_file, state_file):
        end = f"the resource {resource} has restarted" if resource else "the push has finished"
        print(printable(f"  ! {name} must answer at {node.address}, port {node.port}, until {end}, or it is fenced"))
