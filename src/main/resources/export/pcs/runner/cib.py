"""The vocabulary of the CIB, and small functions on its XML."""
import os
import re
import xml.etree.ElementTree as ET

# Whether a change script runs, rather than a guarded script
IS_CHANGE = os.environ.get("BUILD") == "change"

# Properties that the cluster writes itself
RUN_TIME_PROPERTIES = {"cluster-infrastructure", "cluster-name", "dc-version", "have-watchdog", "last-lrm-refresh"}
# Options that operators switch in daily work
SWITCHES = {"target-role", "is-managed", "maintenance", "standby", "maintenance-mode"}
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


def set_like(old_set, new_owner):
    """Returns the set for a kept value. A value keeps the rule of its set, and gains none."""
    rules = old_set.findall("rule")
    for each in new_owner.findall(old_set.tag):
        if each.get("id") == old_set.get("id") or not rules and each.find("rule") is None:
            return each
    created = ET.SubElement(new_owner, old_set.tag, old_set.attrib)
    created.extend(rules)
    return created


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
