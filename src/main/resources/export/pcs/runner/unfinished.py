"""Finds what a change has left unfinished, although every service may run."""
import json
import os
import xml.etree.ElementTree as ET

import joining
import renames
import status
from masking import printable


def arrivals(state_file, resource):
    return [list(each) for each in status.starts(state_file, resource, ("start", "migrate_from"))]


def show_awaited_restarts(old_file, new_file, state_file):
    """Prints a line for each connection that stays at its old address until a resource restarts or migrates."""
    for name, node, resource in renames.readdressed_nodes(old_file, new_file, state_file):
        if resource:
            print(json.dumps([name, node.address, node.port, resource, arrivals(state_file, resource)]))


def missing_restarts(state_file, restarts_file):
    if not os.path.exists(restarts_file):
        return
    with open(restarts_file, encoding="utf-8") as file:
        awaited = [json.loads(line) for line in file]
    active = status.active_resources(state_file)
    for name, address, port, resource, earlier in awaited:
        if resource in active and all(each in earlier for each in arrivals(state_file, resource)):
            yield (
                f"{name} must still answer at {address}, port {port}: the status shows no restart of the resource "
                f"{resource} since the push. End any maintenance of {resource} and of the node where it runs, and "
                f"manage it. Unless Pacemaker then restarts it, run: pcs resource restart {resource}"
            )


def leftover_entries(present_file, state_file, removed_nodes):
    """A remote or guest node that a rollback has restored is no leftover."""
    listed = {node.get("name") for node in ET.parse(state_file).findall("nodes/node")}
    for name in listed.intersection(removed_nodes).difference(joining.read_nodes(present_file)):
        yield f"the cluster still lists the removed node {name}. Create the script again from the cluster's files."


def require_finished(present_file, state_file, restarts_file, *removed_nodes):
    problems = set(leftover_entries(present_file, state_file, removed_nodes))
    problems.update(missing_restarts(state_file, restarts_file))
    return "\n".join("  ! " + printable(problem) for problem in sorted(problems)) or None
