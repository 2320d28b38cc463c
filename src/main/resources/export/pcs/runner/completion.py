"""Completes the work copy with the secrets, and with values of the cluster that the design does not specify."""
import copy
import os
import re
import subprocess
import sys
import xml.etree.ElementTree as ET

import cib
import history
import masking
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
    root[list(root).index(old)] = new
    fill_in_secrets(new, old, salt)
    keep_run_time_properties(new, old)
    if not cib.IS_CHANGE:
        require_no_placeholder(new)
        keep_settings_of_operators(new, old)
        history.keep_spellings(new, old)
    cib.release_held_values(new)
    runtime.keep(new, old, runtime.read_table())
    retirement.pass_on_settings(new, old)
    tree.write(new_file)
    require_writable(new, new_file)


def require_no_placeholder(configuration):
    leftover = re.search(r'QUORATE-SECRET\([^")]*\)?', ET.tostring(configuration).decode())
    if leftover:
        sys.exit("A placeholder of a secret is left in the configuration: " + leftover.group())


def keep_run_time_properties(new, old):
    properties = cib.child(new, "crm_config")
    for old_set in old.findall("crm_config/cluster_property_set"):
        for pair in old_set.findall("nvpair"):
            if pair.get("name") in cib.RUN_TIME_PROPERTIES:
                copied = properties.find(f"*/nvpair[@name='{pair.get('name')}']")
                if copied is None:
                    cib.set_like(old_set, properties).append(pair)
                elif copied.get("id") == pair.get("id"):
                    copied.attrib.update(pair.attrib)


def keep_settings_of_operators(new, old):
    keep_nodes(new, old)
    new_owners = owners_of_values(new)
    for key, old_owner in owners_of_values(old).items():
        if key in new_owners:
            keep_switches(new_owners[key], old_owner, key[1] or "cluster")
            keep_paused_monitors(new_owners[key], old_owner)
    keep_moves_and_bans(new, old)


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


def owners_of_values(configuration):
    owners = {
        (element.tag, element.get("uname") or element.get("id")): element
        for element in configuration.iter()
        if element.tag in cib.OBJECT_KINDS or element.tag == "node"
    }
    owners["crm_config", None] = cib.child(configuration, "crm_config")
    return owners


def keep_switches(new_owner, old_owner, owner_name):
    for old_set in old_owner:
        for pair in old_set.findall("nvpair"):
            name, value = pair.get("name"), pair.get("value", "")
            is_switch = name in cib.SWITCHES and not cib.is_removal_stop(pair)
            if not is_switch or new_owner.find(f"{old_set.tag}/nvpair[@name='{name}']") is not None:
                continue
            cib.set_like(old_set, new_owner).append(pair)
            print(f"  = {owner_name}: {name}={value} was set manually and is kept")
            if old_owner.get("class") == "stonith" and (name, value.lower()) == ("target-role", "stopped"):
                print(f"  ! {owner_name} fences nothing until it is enabled: pcs stonith enable {owner_name}")


def keep_paused_monitors(new_owner, old_owner):
    """Keeps the effect of "pcs resource unmanage --monitor"."""
    if old_owner.find("meta_attributes/nvpair[@name='is-managed'][@value='false']") is None:
        return
    paused = old_owner.findall("operations/op[@name='monitor'][@enabled='false']")
    intervals = {cib.in_seconds(monitor.get("interval")) for monitor in paused}
    for monitor in new_owner.findall("operations/op[@name='monitor']"):
        if cib.in_seconds(monitor.get("interval")) in intervals:
            monitor.attrib.setdefault("enabled", "false")


def keep_moves_and_bans(new, old):
    ids = cib.ids_in(new)
    for constraint in old.findall("constraints/*"):
        name = constraint.get("id")
        if name.startswith("cli-") and name not in ids and constraint.get("rsc") in ids:
            new.find("constraints").append(constraint)
            print(f"  = constraint {name}, created by 'pcs resource move' or 'ban', is kept")
            print("      To remove it: pcs resource clear", *filter(None, map(constraint.get, ("rsc", "node"))))
