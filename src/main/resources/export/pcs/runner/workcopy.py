"""Prepares the work copy, and verifies it."""
import re
import subprocess
import sys
import xml.etree.ElementTree as ET

import agents
import cib
import operators
import runtime

FIRST_SCHEMA_WITH_NEW_ROLES = [3, 7]


def require_cluster_nodes(old_file, names):
    """Pacemaker would fence a cluster node that is configured and has never been seen."""
    present = {node.get("uname") for node in cib.read_configuration(old_file).findall("nodes/node")}
    missing = sorted(set(names) - present)
    if present and missing:
        sys.exit(
            f"Not among the nodes of the cluster: {', '.join(missing)}. "
            "The script of 'quorate diff OLD NEW --format pcs' adds nodes together with their fencing;\n"
            "with only 'pcs cluster node add', they can run resources "
            "but cannot be fenced until this script has run again."
        )


def start(old_file, new_file, *ids_and_names):
    """Writes a work copy that contains only the cluster nodes of the design."""
    ids, names = ids_and_names[::2], ids_and_names[1::2]
    require_cluster_nodes(old_file, names)
    tree = ET.parse(old_file)
    tree.find("configuration")[:] = [ET.Element(tag) for tag in ("crm_config", "nodes", "resources", "constraints")]
    for node_id, name in zip(ids, names):
        ET.SubElement(tree.find("configuration/nodes"), "node", id=node_id, uname=name)
    tree.write(new_file)


def start_change(old_file, new_file):
    """Writes a work copy of the present configuration.

    A ban, a move or a constraint that an agent has written would block the replacement of its resource.
    completion.finish adds them again.
    """
    tree = cib.parse_with_comments(old_file)
    configuration = tree.find("configuration")
    runtime.remove_constraints(configuration, runtime.Writers(configuration, runtime.read_table()))
    for constraint in operators.bans_and_moves(configuration):
        configuration.find("constraints").remove(constraint)
    tree.write(new_file)


def set_entries_aside(new_file, entries_file):
    tree = cib.parse_with_comments(new_file)
    nodes = tree.find("configuration/nodes")
    ET.ElementTree(nodes).write(entries_file)
    nodes[:] = [node for node in nodes if node.get("type") != "remote"]
    tree.write(new_file)


def restore_entries(new_file, entries_file):
    tree = cib.parse_with_comments(new_file)
    tree.find("configuration/nodes")[:] = cib.parse_with_comments(entries_file).getroot()
    tree.write(new_file)


def start_from_backup(old_file, former_file, new_file):
    tree = cib.parse_with_comments(former_file)
    # The push can precede the removal of cluster nodes, and these do not return.
    gone = set(cib.read_words("removed-nodes")) - {node.get("uname") for node in ET.parse(old_file).iter("node")}
    for section in tree.findall("configuration/nodes"):
        section[:] = [node for node in section if node.get("type") == "remote" or node.get("uname") not in gone]
    nodes = tree.findall("configuration/nodes/node")
    require_cluster_nodes(old_file, [node.get("uname") for node in nodes if node.get("type") != "remote"])
    for parent in list(tree.iter()):
        parent[:] = [element for element in parent if not cib.is_transient(parent, element)]
    operators.remove_outdated(tree.find("configuration"), cib.read_configuration(old_file))
    tree.write(new_file)


def adapt_embedded(design_file, new_file):
    """Makes the changes to an embedded configuration that pcs makes from its knowledge of this host."""
    tree = ET.parse(design_file)
    schema = cib.schema_version(ET.parse(new_file).getroot().get("validate-with", ""))
    if schema and schema < FIRST_SCHEMA_WITH_NEW_ROLES:
        use_legacy_roles(tree)
    for device in tree.findall("resources//primitive[@class='stonith']"):
        if agents.provides_unfencing(device.get("type")):
            enable_unfencing(device)
    tree.write(design_file)


def use_legacy_roles(tree):
    legacy_names = {new: legacy for legacy, new in cib.LEGACY_ROLES.items()}
    for element in tree.iter():
        for name, value in element.items():
            if name.endswith("role"):
                element.set(name, legacy_names.get(value, value))


def enable_unfencing(device):
    if device.find("meta_attributes/nvpair[@name='provides']") is None:
        meta = device.find("meta_attributes[@id]")
        if meta is None:
            meta = ET.SubElement(device, "meta_attributes", id=device.get("id") + "-meta_attributes")
        ET.SubElement(meta, "nvpair", id=meta.get("id") + "-provides", name="provides", value="unfencing")


def restore_agents(new_file, *resources_and_agents):
    """Replaces the stand-ins with the agents that are not installed here."""
    resources, agent_names = resources_and_agents[::2], resources_and_agents[1::2]
    tree = cib.parse_with_comments(new_file)
    for resource, agent in zip(resources, agent_names):
        words = agent.split(":")
        primitive = tree.find(f".//primitive[@id='{resource}']")
        del primitive.attrib["provider"]
        primitive.attrib.update(zip(("class", "type") if len(words) == 2 else ("class", "provider", "type"), words))
    tree.write(new_file)
    print("Not installed here, so pcs cannot check their parameters:", *sorted(set(agent_names)))


def waits_for_watchdog(pair):
    return re.match(r"(stonith|fencing)-watchdog-timeout=[^0]", f"{pair.get('name')}={pair.get('value')}")


def verify(new_file):
    """Fails with the errors of crm_verify. Failures in the status do not count: the change may be their fix."""
    root = ET.parse(new_file).getroot()
    cib.child(root, "status").clear()
    for properties in root.findall("configuration/crm_config/*"):
        if any(map(waits_for_watchdog, properties)):
            # Verify the configuration as it will be when SBD runs.
            properties[:] = [pair for pair in properties if pair.get("name") != "have-watchdog"]
            pair_id = properties.get("id") + "-with-sbd"
            ET.SubElement(properties, "nvpair", id=pair_id, name="have-watchdog", value="true")
    result = subprocess.run(
        ["crm_verify", "-V", "--xml-pipe"], input=ET.tostring(root), stdout=subprocess.PIPE, stderr=subprocess.STDOUT
    )
    errors = re.findall(r"\b(?:error|crit):.*", result.stdout.decode("utf-8", "replace"))
    return "\n".join(errors + ["crm_verify refuses the configuration."]) if errors else None
