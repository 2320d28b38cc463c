"""Stops resources before they are removed.

Pacemaker stops a resource that is no longer configured in any order and with the default timeout, and fences the
node if that stop fails.
"""
import xml.etree.ElementTree as ET

import cib
import joining
import retirement


def removed_services(old, new):
    services = [primitive for primitive in old.iter("primitive") if primitive.get("class") != "stonith"]
    return {resource.get("id") for resource in services + list(old.iter("bundle"))} - cib.ids_in(new)


def released_guests(old, new):
    """Returns the running VM of each guest node that is disconnected before the push.

    If anything stops then, removed guest nodes go with it. Otherwise services could move there, and move again.
    """
    released = retirement.replaced_guests(old, new)
    if released or removed_services(old, new):
        nodes, ids = joining.nodes_in(old), cib.ids_in(new)
        for name in retirement.retired_nodes(old, new):
            if nodes[name].kind == "guest" and nodes[name].resource in ids:
                released[name] = nodes[name].resource
    return released


def removed_resources(old_file, new_file):
    """Includes the connections of guest nodes that close before the push."""
    old, new = cib.read_configuration(old_file), cib.read_configuration(new_file)
    return sorted(removed_services(old, new).union(released_guests(old, new)))


def show_removed(old_file, new_file):
    print(*removed_resources(old_file, new_file))


def write_with_removed_disabled(old_file, new_file, result_file):
    """Writes the present configuration with the removed resources disabled."""
    tree, removed = ET.parse(old_file), removed_resources(old_file, new_file)
    vms = released_guests(tree.find("configuration"), cib.read_configuration(new_file)).values()
    for resource in tree.findall("configuration/resources//*"):
        if resource.get("id") in removed:
            disable(resource)
        if resource.get("id") in vms:
            joining.make_ordinary(resource)
    tree.write(result_file)


def disable(resource):
    set_id = resource.get("id") + "-removal"
    # An interrupted run may have left this set, and pcs may have written to it since.
    meta = resource.find(f"*[@id='{set_id}']")
    if meta is None:
        meta = ET.Element("meta_attributes", id=set_id, score="INFINITY")
        resource.insert(0, meta)
    meta[:] = [pair for pair in meta if pair.get("name") != "target-role"]
    ET.SubElement(meta, "nvpair", id=resource.get("id") + cib.REMOVAL_SUFFIX, name="target-role", value="Stopped")
