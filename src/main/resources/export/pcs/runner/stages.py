"""Divides a change so that no rule reads a node attribute while that attribute is missing.

held    precedes the removal of a writer. Its readers use copies of the present values.
early   is the new configuration without the readers that must wait for their writers. The readers of a writer that
        restarts use copies of the present values.
The new configuration comes last, and removes the copies.
"""
import collections
import copy
import re
import xml.etree.ElementTree as ET

import attributes
import cib
from objects import one_line

RESOURCES = ("primitive", "group", "clone", "master", "bundle")


def groups_in(configuration):
    """Returns the parent and the members of each group of possible readers, by their tag and their resources."""
    groups = collections.OrderedDict()
    constraints = configuration.find("constraints")
    for element in configuration.findall("constraints/*"):
        if element.tag in ("rsc_location", "rsc_colocation"):
            subjects = [element.get("rsc")] + [member.get("id") for member in element.iter("resource_ref")]
            key = element.tag, frozenset(filter(None, subjects))
            groups.setdefault(key, (constraints, []))[1].append(element)
    for owner in configuration.findall("resources//*"):
        for element in owner if owner.tag in RESOURCES else []:
            if element.tag in cib.SETS:
                groups.setdefault((element.tag, frozenset([owner.get("id")])), (owner, []))[1].append(element)
    return groups


def hold(configuration, names, values):
    """Makes the readers of some attributes read copies of their values, and adds the copies to the nodes."""
    for element, key in attributes.references_in(configuration):
        if element.get(key) in names:
            element.set(key, cib.HELD_PREFIX + element.get(key))
    cib.remove_held_values(configuration)
    held = sorted(name for name in attributes.read_by(configuration) if name.startswith(cib.HELD_PREFIX))
    entries = {node.get("uname"): node for node in configuration.findall("nodes/node")}
    for node, present in sorted(values.items(), key=str):
        copies = {name: present.get(name, present.get(name[len(cib.HELD_PREFIX) :])) for name in held}
        copies = {name: value for name, value in copies.items() if value is not None}
        if not copies:
            continue
        if node not in entries:
            entries[node] = ET.SubElement(configuration.find("nodes"), "node", id=node, uname=node, type="remote")
        stem = "node-" + entries[node].get("id")
        pairs = ET.SubElement(entries[node], "instance_attributes", id=stem + cib.HELD_SUFFIX)
        for name, value in sorted(copies.items()):
            pair_id = "%s-%s%s" % (stem, re.sub(r"[^A-Za-z0-9_.-]", "_", name), cib.HELD_SUFFIX)
            ET.SubElement(pairs, "nvpair", id=pair_id, name=name, value=value)


def shared_in(configuration):
    return {each.get("id"): each for each in configuration.iter() if each.tag in ("rule", "nvpair", *cib.SETS)}


def resolve_references(configuration, shared):
    """Replaces each reference whose target has been left out with that target."""
    ids = cib.ids_in(configuration)
    for parent in list(configuration.iter()):
        for index, element in enumerate(parent):
            if element.get("id-ref") and element.get("id-ref") in shared.keys() - ids:
                parent[index] = copy.deepcopy(shared[element.get("id-ref")])
                ids |= cib.ids_in(parent[index])


class Stages:
    """held and early are CIBs, or None if the change does not need that stage."""

    def __init__(self, old_file, new_file, status_file=None):
        self.old_root, self.new_root = ET.parse(old_file).getroot(), ET.parse(new_file).getroot()
        self.old, self.new = self.old_root.find("configuration"), self.new_root.find("configuration")
        self.status_file, self.nodes = status_file or old_file, None
        self.values = attributes.values_by_node(ET.parse(self.status_file).getroot())
        self.read = attributes.read_by(self.new)
        wanted = self.read | attributes.read_by(self.old)
        old_writers, new_writers = [attributes.writers_in(each, wanted) for each in (self.old, self.new)]
        self.writers = sorted((each for each in new_writers if each.is_enabled), key=lambda each: each[:2])
        self.starting = new_writers - old_writers
        self.stopping = {each for each in old_writers - new_writers if each.is_enabled and not each.is_service}
        self.deferred, self.awaited = [], []
        self.held, self.early = self.held_stage(), self.early_stage()

    def fading(self):
        return {writer.attribute for writer in self.stopping}

    def held_stage(self):
        ids = cib.ids_in(self.new)
        names = {each.attribute for each in self.stopping if each.resource not in ids} & attributes.read_by(self.old)
        if not names:
            return None
        root = copy.deepcopy(self.old_root)
        hold(root.find("configuration"), names, self.values)
        return root

    def early_stage(self):
        if not self.writers:
            return None
        root = copy.deepcopy(self.new_root)
        cib.child(root, "status")[:] = self.old_root.findall("status/*")
        early = root.find("configuration")
        names = self.defer_readers(early) | (self.fading() & self.read)
        self.awaited = [writer for writer in self.writers if writer.attribute in names]
        if not self.awaited:
            return None
        resolve_references(early, {**shared_in(self.new), **shared_in(self.old)})
        hold(early, self.fading(), self.values)
        return root

    def defer_readers(self, early):
        """Removes the new readers that must wait, and returns the attributes that they wait for."""
        old_groups, shared, names = groups_in(self.old), shared_in(self.new), set()
        for key, (parent, members) in groups_in(early).items():
            former = old_groups.get(key, (None, []))[1]
            known = set(map(one_line, former))
            waiting = []
            for element in [each for each in members if one_line(each) not in known]:
                lacking = self.not_ready(attributes.read_by(element, shared), key[1])
                if lacking and self.exists(key[1]):
                    waiting.append(element)
                    names |= lacking
            if not waiting:
                continue
            self.deferred += [each.get("id") or each.get("id-ref") for each in waiting]
            # What a reader replaces stays until the reader comes.
            is_replacement = not known <= set(map(one_line, members))
            parent[:] = [each for each in parent if each not in (members if is_replacement else waiting)]
            if is_replacement:
                self.restore(early, parent, former)
        return names

    def restore(self, early, parent, elements):
        for element in map(copy.deepcopy, elements):
            ids = cib.ids_in(early)
            if element.get("with-rsc") and element.get("with-rsc") not in ids:
                continue
            for each in element.iter():
                if each.tag != "resource_ref" and each.get("id") and each.get("id") in ids:
                    each.set("id", each.get("id") + cib.HELD_SUFFIX)
            parent.append(element)

    def exists(self, subjects):
        """Whether a reader can affect a resource that the cluster already has. A pattern has no subjects."""
        present = {primitive.get("id") for primitive in self.old.iter("primitive")}
        elements = [each for each in self.new.findall("resources//*") if each.get("id") in subjects]
        if not subjects or len(elements) < len(subjects) or any(each.tag == "template" for each in elements):
            return bool(present)
        return any(present & cib.ids_in(each) for each in elements)

    def not_ready(self, names, subjects):
        """Returns the attributes whose writers have yet to start or to write. A resource cannot wait for itself."""
        writers = [each for each in self.writers if each.attribute in names and not each.family & subjects]
        return {each.attribute for each in writers if each in self.starting or self.has_not_written(each)}

    def has_not_written(self, writer):
        if writer.is_service or self.old_root.find("status/node_state") is None:
            return False
        if self.nodes is None:
            self.nodes = attributes.nodes_by_resource(self.status_file)
        nodes = self.nodes[writer.resource]
        return not nodes or any(writer.attribute not in self.values[node] for node in nodes)

    def assume_written(self, status, nodes):
        """Changes a status as the writers will, given the nodes of each resource."""
        for name in sorted(self.fading() | {writer.attribute for writer in self.awaited}):
            for state in status.findall("node_state"):
                node = state.get("uname")
                running = [each for each in self.writers if each.attribute == name and node in nodes[each.resource]]
                if running and name in self.values[node] and self.starting.isdisjoint(running):
                    continue
                for pairs in state.findall("transient_attributes/instance_attributes"):
                    pairs[:] = [pair for pair in pairs if pair.get("name") != name]
                if running and running[0].value is not None:
                    transient = cib.child(state, "transient_attributes")
                    transient.attrib.setdefault("id", state.get("id"))
                    pairs = cib.child(transient, "instance_attributes")
                    pairs.attrib.setdefault("id", "status-" + state.get("id"))
                    ET.SubElement(pairs, "nvpair", id=f"{pairs.get('id')}-{name}", name=name, value=running[0].value)

    def describe_wait(self):
        waits = ", ".join(f"{writer.resource} has set {writer.attribute}" for writer in self.awaited)
        return waits, ", ".join(self.deferred) or "the rules with the new values"
