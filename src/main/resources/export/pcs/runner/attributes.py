"""Finds the resources that write node attributes, and the rules that read them.

attribute-writers.txt has the statements of Quorate's agent catalogue, as AGENT KIND NAME VALUE CONDITION...
"""
import collections
import fnmatch
import os
import re
import subprocess
import xml.etree.ElementTree as ET

from objects import one_line
from runtime import TRUE

# The XML attributes that name a node attribute, by element
READING = {"expression": "attribute", "rule": "score-attribute", "rsc_colocation": "node-attribute"}
PLACEHOLDER = re.compile(r"\{([\w-]+)(?:=([^|{}]*))?(?:\|(\w+))?}")
FILTERS = {
    None: str,
    "count": lambda value: str(len(value.split())),
    "last": lambda value: "".join(value.split()[-1:]),
    "lower": str.lower,
    "stem": lambda value: value.partition("_")[0],
}

# value: the usual one, or None if it cannot be known
# is_service: the attribute shows the state of a service, so rules are meant to follow its restart
# family: the ids of its outermost parent and of everything in that
# setup: the settings whose change can start, stop or restart the resource
Writer = collections.namedtuple("Writer", "resource attribute value is_service is_enabled family setup")


def read_table():
    """Returns the statements by agent. Those of the user's own agents come from the script."""
    with open(os.path.join(os.path.dirname(os.path.abspath(__file__)), "attribute-writers.txt")) as file:
        lines = file.read().splitlines() + os.environ.get("OWN_WRITERS", "").splitlines()
    table = collections.defaultdict(list)
    for words in filter(None, map(str.split, lines)):
        table[words[0]].append(words[1:])
    return table


def fill(text, parameters):
    """Fills in the placeholders. Returns None if one has no value."""
    for found in list(PLACEHOLDER.finditer(text)):
        name, default, filter_name = found.groups()
        value = FILTERS[filter_name](parameters[name]) if parameters.get(name) and filter_name in FILTERS else default
        if value is None:
            return None
        text = text.replace(found.group(), value)
    return text


def usual_value(words, parameters):
    value = fill(" ".join(words), parameters) or None
    formula = re.fullmatch(r"(-?\d+) ([+*]) (-?\d+)", value or "")
    if not formula:
        return value
    left, right = int(formula.group(1)), int(formula.group(3))
    return str(left + right if formula.group(2) == "+" else left * right)


def holds(conjunction, condition, parameters):
    name, _, pattern = condition.partition("=")
    value = parameters.get(name, "")
    matches = bool(value and re.fullmatch(pattern, value)) if pattern else value.lower() in TRUE
    return matches == (conjunction == "if")


def written(statements, parameters, wanted):
    """Returns the usual value of each wanted attribute that the statements set."""
    values = {}
    for _, name, *words in statements:
        end = next((index for index, word in enumerate(words) if word in ("if", "unless")), len(words))
        conditions = zip(words[end::2], words[end + 1 :: 2])
        if all(holds(conjunction, condition, parameters) for conjunction, condition in conditions):
            filled = fill(name, parameters)
            for attribute in fnmatch.filter(wanted, name) if "*" in name else wanted & {filled}:
                values.setdefault(attribute, usual_value(words[:end], parameters))
    return values


def pairs_of(elements, tag):
    """Returns the values in the sets of some elements. The first element takes precedence."""
    pairs = [pair for element in elements for pair in element.findall(tag + "/nvpair[@name]")]
    return {pair.get("name"): pair.get("value", "") for pair in reversed(pairs)}


def writers_in(configuration, wanted):
    """Returns a Writer for each resource and each wanted attribute that it writes."""
    table, writers = read_table(), set()
    templates = {template.get("id"): template for template in configuration.iter("template")}
    for outermost in configuration.findall("resources/*"):
        for primitive in outermost.iter("primitive"):
            template = templates.get(primitive.get("template"), primitive)
            agent = ":".join(filter(None, map(template.get, ("class", "provider", "type"))))
            statements = table.get(agent) or agent.startswith("ocf:") and table.get(template.get("type"))
            if statements:
                parents = [each for each in outermost.iter() if primitive in each.findall(".//primitive")]
                owners = [primitive, template] + parents[::-1]
                writers.update(describe(configuration, owners, agent, statements, wanted))
    return writers


def describe(configuration, owners, agent, statements, wanted):
    """owners: the resource, its template, and its parents from the inside out"""
    resource, ids = owners[0].get("id"), tuple(owner.get("id") for owner in owners)
    parameters = dict(pairs_of(owners, "instance_attributes"), id=resource)
    meta = pairs_of(owners + configuration.findall("rsc_defaults"), "meta_attributes")
    locations = [one_line(each) for each in configuration.iter("rsc_location") if each.get("rsc") in ids]
    own_meta = pairs_of(owners, "meta_attributes")
    setup = agent, ids, frozenset(parameters.items()), frozenset(own_meta.items()), frozenset(locations)
    family = frozenset(ids).union(each.get("id") for each in owners[-1].iter())
    is_enabled = meta.get("target-role", "").lower() != "stopped"
    for attribute, value in written(statements, parameters, wanted).items():
        yield Writer(resource, attribute, value, statements[0][0] == "service", is_enabled, family, setup)


def references_in(element):
    """Yields each element that names a node attribute, and the key under which it does."""
    for each in element.iter():
        if each.get(READING.get(each.tag, "")):
            yield each, READING[each.tag]


def read_by(element, shared=None):
    """Returns the attributes that an element reads. shared has the rules and sets that it can refer to, by id."""
    names = {each.get(key) for each, key in references_in(element)}
    for reference in element.iter():
        if shared and reference.get("id-ref") in shared:
            names |= read_by(shared[reference.get("id-ref")])
    return names


def values_by_node(root):
    """Returns the attributes of each node. Transient ones take precedence."""
    values = collections.defaultdict(dict)
    for node in root.findall("configuration/nodes/node") + root.findall("status/node_state"):
        owners = [node] + node.findall("transient_attributes")
        values[node.get("uname")].update(pairs_of(owners, "instance_attributes"))
    return values


def nodes_by_resource(file):
    """Returns the nodes on which each resource runs, according to the status in a CIB file."""
    state = subprocess.check_output(["crm_mon", "-1r", "--output-as=xml"], env=dict(os.environ, CIB_file=file))
    nodes = collections.defaultdict(set)
    for resource in ET.fromstring(state).findall("resources//resource[@active='true'][@failed='false']"):
        nodes[resource.get("id").split(":")[0]].update(node.get("name") for node in resource.findall("node"))
    return nodes
