"""Finds the values that resource agents write into the configuration. runtime-values.txt lists them."""
import os
import re

TRUE = {"true", "on", "yes", "y", "1"}
# The place of a value, by the tags of its owner and its set
PLACES = {
    ("primitive", "utilization"): "resource-utilization",
    ("node", "utilization"): "node-utilization",
    ("node", "instance_attributes"): "node-attribute",
    ("crm_config", "cluster_property_set"): "property",
}


def read_table():
    with open(os.path.join(os.path.dirname(os.path.abspath(__file__)), "runtime-values.txt")) as table:
        return [line.split() for line in table if not line.startswith("#")]


def written_by(primitive, template, table):
    """Yields the place and name of each value that a resource writes. A resource can be its own template."""
    agent = template.get("type")
    pairs = template.findall("instance_attributes/nvpair") + primitive.findall("instance_attributes/nvpair")
    parameters = {pair.get("name"): pair.get("value", "") for pair in pairs}
    variables = dict({name: value.lower() for name, value in parameters.items()}, id=primitive.get("id"))
    for listed_agent, place, name, switch in table:
        parameter, _, default = switch.partition("=")
        if listed_agent == agent and (not default or parameters.get(parameter, default).lower() in TRUE):
            yield place, re.sub(r"\{(\w+)\}", lambda found: variables.get(found.group(1), ""), name)


def pairs_in(configuration):
    """Returns the set of name-value pairs that agents have written."""
    table, names = read_table(), {}
    templates = {template.get("id"): template for template in configuration.iter("template")}
    for primitive in configuration.iter("primitive"):
        for place, name in written_by(primitive, templates.get(primitive.get("template"), primitive), table):
            names.setdefault((place, primitive if place == "resource-utilization" else None), set()).add(name)
    return {
        pair
        for owner in configuration.iter()
        for values in owner
        for name in names.get((PLACES.get((owner.tag, values.tag)), owner if owner.tag == "primitive" else None), ())
        for pair in values.findall("nvpair")
        if pair.get("name") == name or name.endswith("*") and pair.get("name", "").startswith(name[:-1])
    }


def remove_from(configuration):
    written = pairs_in(configuration)
    for values in list(configuration.iter()):
        for pair in written.intersection(values):
            values.remove(pair)
    return configuration
