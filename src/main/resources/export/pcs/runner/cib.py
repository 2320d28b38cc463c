"""The vocabulary of the CIB, and small functions on its XML."""
import collections
import os
import re
import xml.etree.ElementTree as ET

# Whether a change script runs, rather than a guarded script
IS_CHANGE = os.environ.get("BUILD") == "change"
# Whether the run restores a saved configuration
IS_ROLLBACK = bool(os.environ.get("BACK"))


def read_table(name):
    """Returns the words of each line in a data file of the runner."""
    with open(os.path.join(os.path.dirname(os.path.abspath(__file__)), name)) as table:
        return [line.split() for line in table if not line.startswith("#")]


def read_words(name):
    """Returns the array that the script has written into a file; empty if it has none."""
    if not os.path.exists(name):
        return []
    with open(name, encoding="utf-8") as file:
        return [word for word in file.read().split("\0") if word]


# Properties that the cluster writes itself
RUN_TIME_PROPERTIES = {"cluster-infrastructure", "cluster-name", "dc-version", "have-watchdog", "last-lrm-refresh"}
# Options that operators switch in daily work, each with the kind of its owner
OPERATOR_SETTINGS = {tuple(words) for words in read_table("operator-settings.txt")}
SWITCHES = {name for _, name in OPERATOR_SETTINGS}
# Sets of name-value pairs, each with the prefix of its values in the plan
SETS = {
    "instance_attributes": "",
    "cluster_property_set": "",
    "meta_attributes": "meta ",
    "utilization": "utilization ",
}
# Objects that have an id, each with its name in the plan
OBJECT_KINDS = {
    "primitive": "resource",
    "group": "group",
    "clone": "clone",
    "master": "clone",
    "bundle": "bundle",
    "template": "template",
    "tag": "tag",
    "alert": "alert",
    "recipient": "recipient",
    "acl_role": "ACL role",
    "acl_target": "ACL user",
    "acl_group": "ACL group",
    "rsc_location": "constraint",
    "rsc_colocation": "constraint",
    "rsc_order": "constraint",
    "rsc_ticket": "constraint",
}
# Sections that consist of sets, each with its name in the plan
SETTING_SECTIONS = {
    "crm_config": "cluster properties",
    "rsc_defaults": "resource defaults",
    "op_defaults": "operation defaults",
}
# The names of roles before Pacemaker 2.1
LEGACY_ROLES = {"Master": "Promoted", "Slave": "Unpromoted"}
MILLISECONDS = {None: 1000, "s": 1000, "sec": 1000, "ms": 1, "msec": 1}
MILLISECONDS.update({"m": 60000, "min": 60000, "h": 3600000, "hr": 3600000})

# Ends the id of the target-role with which the runner stops a resource before removing it
REMOVAL_SUFFIX = "-stopped-for-removal"
# The id of the constraint that keeps new nodes empty until all have joined
JOINING_CONSTRAINT = "joining"
# Begins the name, and ends the id, of the copy of a node attribute that rules read while its writer stops
HELD_PREFIX, HELD_SUFFIX = "quorate-held-", "-held-for-stage"


def read_configuration(file):
    return ET.parse(file).getroot().find("configuration")


class CommentKeeper(ET.TreeBuilder):
    def comment(self, text):
        self.start(ET.Comment, {})
        self.data(text)
        self.end(ET.Comment)


def parse_with_comments(file):
    """For a file that is written again and pushed. crmsh, for example, stores comments in the CIB."""
    return ET.parse(file, ET.XMLParser(target=CommentKeeper()))


def ids_in(element):
    return {each.get("id") for each in element.iter()}


def child(parent, tag):
    """Returns the first child with this tag, and creates it if necessary."""
    found = parent.find(tag)
    return ET.SubElement(parent, tag) if found is None else found


def entry_of(configuration, name):
    """Returns the entry of a node. That of a remote or guest node is created if necessary."""
    nodes = child(configuration, "nodes")
    found = [node for node in nodes if node.get("uname") == name]
    return found[0] if found else ET.SubElement(nodes, "node", id=name, uname=name, type="remote")


def count_ids(configuration):
    """Counts the definitions of each id and the references to it."""
    return collections.Counter(each.get("id") or each.get("id-ref") for each in configuration.iter())


def set_like(present_set, present_owner, owner, ids):
    """Returns the set for a kept value, which keeps the rule of its set and gains none.

    If the id of the set is unchanged, a push cannot undo what an agent writes meanwhile. ids is from count_ids.
    """
    set_id, sets = present_set.get("id"), owner.findall(present_set.tag)
    same = [each for each in sets if each.get("id") == set_id]
    if same:
        return same[0]
    while set_id in ids:
        set_id = f"{set_id}-kept"
    # pcs edits only the first set of a node or resource, but agents look for their properties in a set of their own.
    plain = [each for each in sets if is_plain(each) and is_plain(present_set) and owner.tag != "crm_config"]
    for each in plain + [each for each in sets if each.get("id") == set_id]:
        if ids[each.get("id")] < 2 and each.get("id") not in {known.get("id") for known in present_owner}:
            each.set("id", set_id)
            return each
    created = ET.Element(present_set.tag, present_set.attrib, id=set_id)
    created.extend(present_set.findall("rule"))
    owner.insert(list(present_owner).index(present_set), created)
    return created


def is_plain(values):
    return set(values.keys()) == {"id"} and values.find("rule") is None


def schema_version(schema):
    return [int(number) for number in re.findall(r"\d+", schema)]


def in_seconds(value):
    """Converts a duration such as 2min to 120s. Other values stay as they are."""
    found = re.match(r"(\d+)\s*([a-z]+)?$", value)
    if not found or found.group(2) not in MILLISECONDS:
        return value
    return "%gs" % (int(found.group(1)) * MILLISECONDS[found.group(2)] / 1000)


def is_removal_stop(pair):
    return pair.get("id", "").endswith(REMOVAL_SUFFIX)


def is_transient(parent, pair):
    """Whether the cluster or the runner has written a value for its own use."""
    return parent.tag == "cluster_property_set" and pair.get("name") in RUN_TIME_PROPERTIES or is_removal_stop(pair)


def remove_held_values(configuration):
    for node in configuration.findall("nodes/node"):
        for values in [each for each in node if each.get("id", "").endswith(HELD_SUFFIX)]:
            values[:] = [pair for pair in values if not pair.get("id", "").endswith(HELD_SUFFIX)]
            if not len(values):
                node.remove(values)


def release_held_values(configuration):
    """Undoes what an interrupted run has left: rules read the attributes themselves again."""
    remove_held_values(configuration)
    for element in configuration.iter():
        for key, value in element.items():
            if key.endswith("attribute") and value.startswith(HELD_PREFIX):
                element.set(key, value[len(HELD_PREFIX) :])
