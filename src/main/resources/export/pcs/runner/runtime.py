"""Keeps the values and constraints that agents write into the configuration. runtime-values.txt lists them."""
import collections
import copy
import re
import xml.etree.ElementTree as ET

import cib

TRUE = {"true", "on", "yes", "y", "1"}
# The place of a value, by the tags of its owner and its set
PLACES = {
    ("primitive", "utilization"): "resource-utilization",
    ("node", "utilization"): "node-utilization",
    ("node", "instance_attributes"): "node-attribute",
    ("crm_config", "cluster_property_set"): "property",
}

# is_named: the value is an attribute or property that is named after the resource or one of its parameters
Written = collections.namedtuple("Written", "pattern kind resource clone agent is_named")


def read_table():
    return cib.read_table("runtime-values.txt")


def written_by(primitive, template, clone, table):
    """Yields the place and description of each value that a resource writes. A resource can be its own template."""
    pairs = template.findall("instance_attributes/nvpair") + primitive.findall("instance_attributes/nvpair")
    variables = dict({pair.get("name"): pair.get("value", "") for pair in pairs}, id=primitive.get("id"), clone=clone)
    for agent, place, name, kind, switch in table:
        parameter, _, default = switch.partition("=")
        if agent == template.get("type") and (not default or variables.get(parameter, default).lower() in TRUE):
            parts = [re.sub(r"\{(\w+)\}", lambda found: variables.get(found[1], ""), part) for part in name.split("*")]
            pattern = re.compile(".*".join(map(re.escape, parts)), re.IGNORECASE)
            yield place, Written(pattern, kind, primitive.get("id"), clone, agent, place != "location" and "{" in name)


class Writers:
    """Recognises what the agents of one configuration write."""

    def __init__(self, configuration, table):
        self.values = collections.defaultdict(list)
        templates = {template.get("id"): template for template in configuration.iter("template")}
        for outermost in configuration.findall("resources/*"):
            for primitive in outermost.iter("primitive"):
                template = templates.get(primitive.get("template"), primitive)
                for place, value in written_by(primitive, template, outermost.get("id"), table):
                    self.values[place, value.resource if place == "resource-utilization" else None].append(value)

    def state_unknown_to(self, other):
        """Returns the key and description of each named value that no agent of another configuration writes."""
        return [
            (key, value)
            for key, values in self.values.items()
            for value in values
            if value.is_named and value.pattern not in [each.pattern for each in other.values[key]]
        ]

    def pairs_of(self, owner):
        """Yields the set, the pair and the kind of each written value of a node, a resource or the cluster."""
        for values in list(owner):
            key = PLACES.get((owner.tag, values.tag)), owner.get("id") if owner.tag == "primitive" else None
            for pair in values.findall("nvpair"):
                kinds = [each.kind for each in self.values[key] if each.pattern.fullmatch(pair.get("name", ""))]
                if kinds and kinds[0] != "manual":
                    yield values, pair, kinds[0]

    def constraints_in(self, configuration):
        """Returns the resource behind each written constraint."""
        return collections.OrderedDict(
            (constraint, value.resource)
            for constraint in configuration.findall("constraints/rsc_location")
            for value in self.values["location", None]
            if value.clone == constraint.get("rsc")
            if any(value.pattern.fullmatch(each.get("id", "")) for each in [constraint, *constraint])
        )


def owners_in(configuration):
    elements = [each for tag in ("crm_config", "node", "primitive") for each in configuration.iter(tag)]
    return collections.OrderedDict(((each.tag, each.get("uname") or each.get("id")), each) for each in elements)


def remove_from(configuration):
    writers = Writers(configuration, read_table())
    for owner in owners_in(configuration).values():
        for values, pair, _ in writers.pairs_of(owner):
            values.remove(pair)
    remove_constraints(configuration, writers)
    return configuration


def remove_constraints(configuration, writers):
    for constraint in writers.constraints_in(configuration):
        configuration.find("constraints").remove(constraint)


def keep(new, present, table):
    """Gives the new configuration what agents have written in the present one, and initial values.

    The state of a renamed or removed resource stays, so that a rollback finds it.
    """
    writers, present_writers, present_owners = Writers(new, table), Writers(present, table), owners_in(present)
    leaving, coming = present_writers.state_unknown_to(writers), writers.state_unknown_to(present_writers)
    warn_of_lost_state(new, leaving, coming)
    for key, value in leaving:
        writers.values[key].append(value)
    keep_remote_entries(new, present, writers)
    ids = cib.count_ids(new)
    for key, owner in owners_in(new).items():
        present_owner = present_owners.get(key, ET.Element(owner.tag))
        written = list(writers.pairs_of(present_owner))
        present_pairs = {(values.tag, pair.get("name")): pair for values, pair, _ in written}
        remove_copies(owner, key[1], writers, present_pairs, coming)
        for values, pair, _ in written:
            cib.set_like(values, present_owner, owner, ids).insert(list(values).index(pair), copy.deepcopy(pair))
    keep_constraints(new, present, writers, present_writers)


def warn_of_lost_state(new, leaving, coming):
    agents = {value.agent for _, value in leaving}
    clones = {each.get("id") for each in new.findall("resources/*") if each.tag in ("clone", "master", "bundle")}
    for resource in sorted({value.resource for _, value in coming if value.agent in agents and value.clone in clones}):
        print(f"  ! {resource} starts without its current replication state, so a stale replica can be promoted")


def keep_remote_entries(new, present, writers):
    """A remote or guest node can have an entry only because an agent has written to it."""
    names = {primitive.get("id") for primitive in new.iter("primitive")}
    names |= {pair.get("value") for pair in new.findall(".//nvpair[@name='remote-node']")}
    names -= {node.get("uname") for node in new.iter("node")}
    for node in present.findall("nodes/node[@type='remote']"):
        if node.get("uname") in names and any(writers.pairs_of(node)):
            ET.SubElement(new.find("nodes"), "node", node.attrib)


def remove_copies(owner, owner_name, writers, present_pairs, coming):
    for values, pair, kind in writers.pairs_of(owner):
        name, is_initial = pair.get("name"), kind.startswith("initial")
        present = present_pairs.get((values.tag, name))
        # Only a backup has state for a resource that the cluster lacks.
        if present is None and any(value.pattern.fullmatch(name) for _, value in coming):
            continue
        if is_initial and present is None:
            if "=" in kind:
                pair.set("value", kind.partition("=")[2])
            continue
        if is_initial and present.get("value") != pair.get("value"):
            print(f"  = {owner_name}: {name}={present.get('value')} was set by a resource agent and is kept")
        values.remove(pair)


def keep_constraints(new, present, writers, present_writers):
    section = new.find("constraints")
    remove_constraints(new, writers)
    clones = {value.resource: value.clone for value in writers.values["location", None]}
    for constraint, resource in present_writers.constraints_in(present).items():
        clone = clones.get(resource, constraint.get("rsc"))
        if clone in clones.values():
            kept = for_clone(constraint, clone)
            section.insert(list(present.find("constraints")).index(constraint), kept)
            print(f"  = constraint {kept.get('id')}, created at run time for {resource}, is kept")


def for_clone(constraint, clone):
    """The ids follow a renamed clone, because DRBD's handler finds its constraint by the name of the clone."""
    kept = copy.deepcopy(constraint)
    kept.set("rsc", clone)
    for element in [kept] + kept.findall(".//*[@id]"):
        element.set("id", re.sub(re.escape(constraint.get("rsc")) + "$", clone, element.get("id")))
    return kept
