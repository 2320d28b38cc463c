"""Finds the remote nodes that Pacemaker assumes fenced by their watchdog, whether or not sbd runs there."""
import collections
import re
import subprocess

import cib
import joining
import sbd

FALSE = ("false", "no", "n", "off", "0")

# is_fallback: the node has a fence device and no levels, so its watchdog counts only if that device is unavailable.
Reliance = collections.namedtuple("Reliance", "name address is_enabled wait is_fallback")


def device_targets(configuration):
    """Returns the lower-case targets of each enabled fence device. An empty set means any node."""
    disabled, devices = set(), {}
    for resource in configuration.findall("resources//*[meta_attributes]"):
        if not joining.is_enabled(joining.values_of([resource], "meta_attributes")):
            disabled |= cib.ids_in(resource)
    for primitive, layers in joining.primitives(configuration):
        if layers[0].get("class") == "stonith" and primitive.get("id") not in disabled:
            values = joining.values_of(layers, "instance_attributes")
            listed = re.findall(r"[^\s,;]+", values.get("pcmk_host_list", ""))
            mapped = re.findall(r"([^\s;:=]+)[:=][^\s;]*", values.get("pcmk_host_map", ""))
            devices[primitive.get("id")] = {name.lower() for name in listed + mapped}
    return devices


def posix_matches(pattern, names):
    found = subprocess.run(["grep", "-E", "--", pattern], input="\n".join(names).encode(), stdout=subprocess.PIPE)
    return found.stdout.decode().splitlines()


def indirect_targets(configuration, level, names):
    if level.get("target-pattern"):
        return posix_matches(level.get("target-pattern"), names)
    attribute = (level.get("target-attribute"), level.get("target-value"))
    nodes = configuration.findall("nodes/node")
    return [
        node.get("uname") for node in nodes if attribute in joining.values_of([node], "instance_attributes").items()
    ]


def level_devices(configuration, names):
    """Returns the devices in the levels of each node. Levels for a name replace those for a pattern or attribute."""
    named, indirect = collections.defaultdict(set), collections.defaultdict(set)
    for level in configuration.iter("fencing-level"):
        devices = level.get("devices").split(",")
        if level.get("target"):
            named[level.get("target").lower()].update(devices)
        else:
            for name in indirect_targets(configuration, level, names):
                indirect[name].update(devices)
    return {name: named[name.lower()] or indirect[name] for name in names}


def read(file):
    configuration = cib.read_configuration(file)
    wait, switches = sbd.fencing_wait(configuration), sbd.properties(
        configuration, ("stonith-enabled", "fencing-enabled")
    )
    if not wait or switches and all(value.lower() in FALSE for value in switches):
        return
    nodes = {name: node for name, node in joining.read_nodes(file).items() if node.kind == "remote"}
    devices, levels = device_targets(configuration), level_devices(configuration, nodes)
    watched = devices.pop(sbd.DEVICE_ID, None)
    for name, node in nodes.items():
        if watched and name.lower() not in watched or levels[name] and sbd.DEVICE_ID not in levels[name]:
            continue
        has_device = any(not targets or name.lower() in targets for targets in devices.values())
        yield Reliance(name, node.address, node.is_enabled, wait, has_device and not levels[name])


def is_new(old, new):
    if old is None or old.address != new.address or new.wait < old.wait:
        return True
    return new.is_enabled and not old.is_enabled or old.is_fallback and not new.is_fallback


def show_new(old_file, new_file):
    """Prints the nodes on whose watchdog a change newly relies. A node that an interrupted run left empty is new."""
    ban = cib.read_configuration(old_file).findall(f"constraints/*[@id='{cib.JOINING_CONSTRAINT}']/rule/expression")
    unfinished = {expression.get("value") for expression in ban}
    old = {node.name: node for node in read(old_file) if node.name not in unfinished}
    for node in read(new_file):
        if is_new(old.get(node.name), node):
            print(node.name)
