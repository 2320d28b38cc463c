"""Completes the work copy with the secrets, and with values of the cluster that the design does not specify."""
import copy
import os
import re
import subprocess
import sys
import xml.etree.ElementTree as ET

import cib
import history
import leftovers
import masking
import operators
import retirement
import runtime


def finish(old_file, new_file, salt):
    """Rewrites new_file as the present CIB with the new configuration. Prints a note for each switch that is kept.

    The copy of a change script began as the present configuration, so it lacks only what the script has removed.
    """
    tree, built = ET.parse(old_file), cib.parse_with_comments(new_file).getroot()
    root = tree.getroot()
    old, new = root.find("configuration"), built.find("configuration")
    schemas = [each.get("validate-with", "") for each in (root, built)]
    root.set("validate-with", max(schemas, key=cib.schema_version))
    leftovers.remove_entries(root, new)
    root[list(root).index(old)] = new
    fill_in_secrets(new, old, salt)
    keep_run_time_properties(new, old)
    if not cib.IS_CHANGE:
        require_no_placeholder(new)
        keep_nodes(new, old)
    operators.keep(new, old)
    if not cib.IS_CHANGE:
        history.keep_spellings(new, old)
    cib.release_held_values(new)
    runtime.keep(new, old, runtime.read_table())
    retirement.pass_on_entries(new, old)
    tree.write(new_file)
    require_writable(new, new_file)


def require_no_placeholder(configuration):
    leftover = re.search(r'QUORATE-SECRET\([^")]*\)?', ET.tostring(configuration).decode())
    if leftover:
        sys.exit("A placeholder of a secret is left in the configuration: " + leftover.group())


def keep_run_time_properties(new, old):
    properties, ids = cib.child(new, "crm_config"), cib.count_ids(new)
    for old_set in old.findall("crm_config/cluster_property_set"):
        for pair in old_set.findall("nvpair"):
            if pair.get("name") in cib.RUN_TIME_PROPERTIES:
                copied = properties.find(f"*/nvpair[@name='{pair.get('name')}']")
                if copied is None:
                    cib.set_like(old_set, old.find("crm_config"), properties, ids).append(pair)
                elif copied.get("id") == pair.get("id"):
                    copied.attrib.update(pair.attrib)


def require_writable(configuration, file):
    """Some releases of Pacemaker escape nothing after a non-ASCII character, and then cannot read their own CIB."""
    risky = re.compile(r'[^\x00-\x7f].*[&<"]', re.DOTALL)
    ids = [each.get("id") or each.tag for each in configuration.iter() if any(map(risky.search, each.attrib.values()))]
    if not ids:
        return
    try:
        ET.fromstring(subprocess.check_output(["cibadmin", "--query"], env=dict(os.environ, CIB_file=file)))
    except (ET.ParseError, subprocess.CalledProcessError):
        sys.exit(
            f"This Pacemaker cannot store the value of {', '.join(ids)}: "
            'a non-ASCII character is followed by &, < or ". Change the value.'
        )


def fill_in_secrets(new, old, salt):
    """A secret that is not given, which only --plan allows, keeps its present value."""
    present = {
        (owner.get("id"), pair.get("name")): pair.get("value")
        for owner in old.iter()
        for pair in owner.findall("*/nvpair")
    }
    placeholder = re.compile(rf"@{salt}:(\w+)@")
    for owner in new.iter():
        for element in [owner] + owner.findall("*/nvpair"):
            for attribute, value in element.items():
                variables = placeholder.findall(value)
                if not variables:
                    continue
                if all(map(masking.from_environment, variables)):
                    value = placeholder.sub(lambda found: masking.from_environment(found.group(1)), value)
                else:
                    value = present.get((owner.get("id"), element.get("name"))) or "(not given)"
                element.set(attribute, value)
                masking.hide_parameter(element.get("name", attribute))


def keep_nodes(new, old):
    """Nodes keep the ids that they have in the cluster. Nodes that the design does not describe are kept."""
    designed = {node.get("uname"): node for node in new.findall("nodes/node")}
    for node in old.findall("nodes/node"):
        if node.get("uname") in designed:
            designed[node.get("uname")].attrib.update(node.attrib)
        elif node.get("type") == "remote":
            ET.SubElement(new.find("nodes"), "node", node.attrib)
        else:
            new.find("nodes").append(copy.deepcopy(node))
