"""Finds the remote and guest nodes that join, and prepares the configuration for them."""
import collections
import itertools
import os
import socket
import xml.etree.ElementTree as ET

import cib
import history
import pcsd
import sbd
import status

DEFAULT_PORT = "3121"
PROBE_TIMEOUT = 3
PCSD_TIMEOUT = 120

# resource is the connection of a remote node, or the VM of a guest node. command holds the arguments of pcs.
Node = collections.namedtuple("Node", "kind resource address port is_enabled command")


def assignments(values, names):
    return [f"{name}={value}" for name, value in values.items() if name in names]


def values_of(layers, set_tag):
    pairs = [pair for layer in layers for pair in layer.findall(set_tag + "/nvpair[@value]")]
    return {pair.get("name"): pair.get("value") for pair in pairs}


def is_enabled(meta):
    return meta.get("target-role", "").lower() != "stopped"


def remote_node(primitive, parameters, meta):
    name = primitive.get("id")
    address = parameters.get("server", name)
    command = ["cluster", "node", "add-remote", "--no-default-ops", "--", name, address]
    command += assignments(parameters, ("port", "reconnect_interval"))
    for operation in primitive.findall("operations/op"):
        command += ["op", operation.get("name")] + assignments(operation.attrib, ("interval", "timeout", "on-fail"))
    # Pacemaker would fence a node that joins disabled, so switches follow with the last push.
    options = assignments(meta, set(meta) - cib.SWITCHES)
    if options:
        command += ["meta"] + options
    return Node("remote", name, address, parameters.get("port", DEFAULT_PORT), is_enabled(meta), command)


def guest_node(primitive, meta):
    address = meta.setdefault("remote-addr", meta["remote-node"])
    command = ["cluster", "node", "add-guest", "--", meta["remote-node"], primitive.get("id")]
    command += assignments(meta, ("remote-addr", "remote-port", "remote-connect-timeout"))
    port = meta.get("remote-port", DEFAULT_PORT)
    return Node("guest", primitive.get("id"), address, port, is_enabled(meta), command)


def primitives(configuration):
    """Yields each primitive with the layers of its settings: its template, if any, and itself."""
    templates = {template.get("id"): template for template in configuration.iter("template")}
    for primitive in configuration.iter("primitive"):
        template = templates.get(primitive.get("template"))
        yield primitive, [primitive] if template is None else [template, primitive]


def read_nodes(file):
    return nodes_in(cib.read_configuration(file))


def nodes_in(configuration):
    """Returns the remote and guest nodes by name."""
    nodes = collections.OrderedDict()
    for primitive, layers in primitives(configuration):
        meta = values_of(layers, "meta_attributes")
        if (layers[0].get("provider"), layers[0].get("type")) == ("pacemaker", "remote"):
            nodes[primitive.get("id")] = remote_node(primitive, values_of(layers, "instance_attributes"), meta)
        elif "remote-node" in meta:
            nodes[meta["remote-node"]] = guest_node(primitive, meta)
    return nodes


def show_new_nodes(old_file, new_file):
    present = read_nodes(old_file)
    for name in read_nodes(new_file):
        if name not in present:
            print(name)


def running_resources(state_file):
    return status.active_resources(state_file) if os.path.exists(state_file) else set()


def accepts_connections(node):
    try:
        socket.create_connection((node.address, node.port), PROBE_TIMEOUT).close()
        return True
    except (OSError, ValueError):
        return False


def show_booted_nodes(file, state_file, *names):
    """Prints the remote nodes, and the guest nodes whose VM runs, even outside the cluster."""
    nodes, running = read_nodes(file), running_resources(state_file)

    def is_booted(name):
        return nodes[name].kind == "remote" or nodes[name].resource in running or accepts_connections(nodes[name])

    for name in itertools.compress(names, pcsd.in_parallel(is_booted, names)):
        print(name)


def socket_of(node):
    return node and (node.address, node.port)


def show_new_connections(old_file, new_file, state_file, *ignored_nodes):
    """Prints name, address, port and the depth of the check for each node that is added, readdressed or enabled.

    A guest node whose VM does not run yet cannot answer, and is left out, as is a new node that is disabled.
    The depth is "key" unless the cluster may be connected to the same daemon under another name or address: a
    second TLS client would end that connection.
    """
    old, new = read_nodes(old_file), read_nodes(new_file)
    running = running_resources(state_file)
    connected = {name: socket_of(node) for name, node in old.items() if node.resource in running}
    all_remain = all(endpoint == socket_of(new.get(name)) for name, endpoint in connected.items())
    for name, node in new.items():
        is_new = socket_of(node) != socket_of(old.get(name)) or node.is_enabled and not old[name].is_enabled
        if name not in old and not node.is_enabled:
            continue
        if is_new and name not in ignored_nodes and (node.kind == "remote" or node.resource in running):
            is_unconnected = all_remain and socket_of(node) not in connected.values()
            print(name, node.address, node.port, "key" if is_unconnected else "port", sep="\n")


def describe_node(file, name):
    node = read_nodes(file)[name]
    print(node.address, node.port, *node.command, sep="\n")


def show_pcsd_timeout(file, name):
    """Prints the seconds to wait for a node's pcsd. A guest node also gets its remote-connect-timeout to boot."""
    boot = 0
    for _, layers in primitives(cib.read_configuration(file)):
        meta = values_of(layers, "meta_attributes")
        if meta.get("remote-node") == name:
            boot = sbd.seconds(meta.get("remote-connect-timeout", "")) or 0
    print(PCSD_TIMEOUT + int(boot))


def set_dependencies(sets):
    """Each set depends on the previous one, and so does each member of a sequential set."""
    previous = []
    for each in sets:
        members = [member.get("id") for member in each.iter("resource_ref")]
        yield from itertools.product(members, previous)
        if each.get("sequential") not in ("false", "0"):
            yield from zip(members[1:], members)
        previous = members


def read_dependencies(configuration):
    """Yields pairs of a resource and one that it needs. A group or clone is pushed whole."""
    for order in configuration.iter("rsc_order"):
        yield order.get("then"), order.get("first")
        yield from set_dependencies(order.findall("resource_set"))
    for colocation in configuration.iter("rsc_colocation"):
        if not colocation.get("score", "").startswith("-"):
            yield colocation.get("rsc"), colocation.get("with-rsc")
            yield from set_dependencies(reversed(colocation.findall("resource_set")))
    for resource in configuration.findall("resources/*"):
        for member in resource.findall(".//group") + resource.findall(".//primitive"):
            yield from itertools.permutations((resource.get("id"), member.get("id")))


def needed_resources(new, nodes):
    """Returns the VMs of the given guest nodes, and the resources that these are ordered after or colocated with."""
    needed = {
        primitive.get("id")
        for primitive in new.iter("primitive")
        for pair in primitive.findall("meta_attributes/nvpair[@name='remote-node']")
        if pair.get("value") in nodes
    }
    dependencies = list(read_dependencies(new))
    while True:
        more = {primary for dependent, primary in dependencies if dependent in needed} - needed - {None}
        if not more:
            return needed
        needed |= more


def add_missing_settings(present, new):
    spellings = history.History(history.running_version(present))
    for tag in cib.SETTING_SECTIONS:
        section = cib.child(present, tag)
        known_names = {name for pair in section.iter("nvpair") for name in spellings.names(pair.get("name"))}
        for new_set in new.findall(tag + "/*"):
            missing = [pair for pair in new_set.findall("nvpair") if pair.get("name") not in known_names]
            if not missing:
                continue
            target = section.find(f"*[@id='{new_set.get('id')}']")
            if target is None:
                target = ET.SubElement(section, new_set.tag, new_set.attrib)
            if not len(target):
                target.extend(new_set.findall("rule"))
            target.extend(missing)


def make_ordinary(resource):
    """Removes the options that make a VM a guest node."""
    for meta in resource.iter("meta_attributes"):
        meta[:] = [pair for pair in meta if not pair.get("name", "").startswith("remote-")]


def add_needed_resources(present, new, needed):
    """Adds fence devices, templates, and the VMs as ordinary resources: pcs makes them guest nodes later."""
    ids = cib.ids_in(present)
    for resource in new.findall("resources/*"):
        is_needed = resource.get("class") == "stonith" or resource.tag == "template" or cib.ids_in(resource) & needed
        if is_needed and resource.get("id") not in ids:
            make_ordinary(resource)
            cib.child(present, "resources").append(resource)


def reduce_sets(constraint, needed):
    """Keeps only the needed members. The others follow with the last push."""
    for each in constraint.findall("resource_set"):
        each[:] = [member for member in each if member.get("id") in needed]
        if not len(each):
            constraint.remove(each)


def add_applicable_constraints(present, new, needed):
    ids = cib.ids_in(present)
    for constraint in new.findall("constraints/*"):
        members = {member.get("id") for member in constraint.iter("resource_ref")}
        if members & needed and not members <= ids:
            reduce_sets(constraint, needed)
        named = {element.get(key) for element in constraint.iter() for key in ("rsc", "with-rsc", "first", "then")}
        named |= {member.get("id") for member in constraint.iter("resource_ref")}
        if constraint.get("id") not in ids and named - {None} <= ids:
            cib.child(present, "constraints").append(constraint)


def keep_nodes_empty(present, nodes):
    name, section = cib.JOINING_CONSTRAINT, cib.child(present, "constraints")
    section[:] = [constraint for constraint in section if constraint.get("id") != name]
    ban = ET.SubElement(section, "rsc_location", {"id": name, "rsc-pattern": ".*", "resource-discovery": "never"})
    rule = ET.SubElement(ban, "rule", {"id": name + "-rule", "score": "-INFINITY", "boolean-op": "or"})
    for number, node in enumerate(nodes):
        ET.SubElement(rule, "expression", id=f"{name}-{number}", attribute="#uname", operation="eq", value=node)


def postpone_watchdog_fencing(new):
    """Fencing levels follow with the last push. Until then, Pacemaker would rely on every remote node's watchdog."""
    for properties in new.findall("crm_config/*"):
        properties[:] = [pair for pair in properties if pair.get("name") not in sbd.WAIT_PROPERTIES]
    resources = cib.child(new, "resources")
    resources[:] = [each for each in resources if (each.get("class"), each.get("id")) != ("stonith", sbd.DEVICE_ID)]


def write_for_joining(old_file, new_file, result_file, *nodes):
    """Writes the present configuration with what the new nodes need to join, and a rule that keeps them empty."""
    tree, new = ET.parse(old_file), cib.read_configuration(new_file)
    present = tree.find("configuration")
    if not sbd.fencing_wait(present) and any(node.kind == "remote" for node in read_nodes(old_file).values()):
        postpone_watchdog_fencing(new)
    add_missing_settings(present, new)
    needed = needed_resources(new, nodes)
    add_needed_resources(present, new, needed)
    add_applicable_constraints(present, new, needed)
    keep_nodes_empty(present, nodes)
    tree.write(result_file)
