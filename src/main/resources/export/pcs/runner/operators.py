"""Keeps the settings of operators: maintenance, standby, disabled and unmanaged resources, bans and moves.

operator-settings.txt lists the values. A value of the new configuration wins, and so does the script's list ENDED.
"""
import copy
import sys

import cib
import joining
import renames
import runtime
from masking import printable

RESOURCE_TAGS = ("primitive", "group", "clone", "master", "bundle")
SET_TAGS = {"cluster": "cluster_property_set", "node": "instance_attributes", "resource": "meta_attributes"}


def is_ended(*words):
    return " ".join(filter(None, words)) in cib.read_words("ended")


def note(text):
    print(printable("  " + text))


def owners_in(configuration):
    """Returns the elements that can have settings, by kind and name."""
    owners = {("cluster", ""): cib.child(configuration, "crm_config")}
    owners.update({("node", node.get("uname")): node for node in configuration.findall("nodes/node")})
    for resource in configuration.findall("resources//*"):
        if resource.tag in RESOURCE_TAGS:
            owners["resource", resource.get("id")] = resource
    return owners


def settings_of(kind, name, owner):
    """Returns the set and the pair of each setting that is not to end."""
    return [
        (values, pair)
        for values in owner.findall(SET_TAGS[kind])
        for pair in values.findall("nvpair")
        if (kind, pair.get("name")) in cib.OPERATOR_SETTINGS
        if not cib.is_removal_stop(pair) and not is_ended(kind, name, pair.get("name"))
    ]


def is_ban_or_move(constraint):
    return constraint.get("id").startswith("cli-")


def bans_and_moves(configuration):
    """Returns those that are not to end, and that the commands of the script do not know."""
    return [
        constraint
        for constraint in configuration.findall("constraints/rsc_location")
        if is_ban_or_move(constraint) and not is_ended("constraint", constraint.get("id"))
    ]


def values_in(configuration):
    """Returns the values of the settings, by the words with which the list ENDED names them."""
    locations = configuration.findall("constraints/rsc_location")
    values = {("constraint", each.get("id")): each.get("node", "") for each in locations if is_ban_or_move(each)}
    for (kind, name), owner in owners_in(configuration).items():
        for pair in owner.findall(SET_TAGS[kind] + "/nvpair"):
            if (kind, pair.get("name")) in cib.OPERATOR_SETTINGS and not cib.is_removal_stop(pair):
                values.setdefault((kind, name, pair.get("name")), pair.get("value"))
    return values


def changed(old, new):
    old_values, new_values = values_in(old), values_in(new)
    return {key for key in {*old_values, *new_values} if old_values.get(key) != new_values.get(key)}


def show_changed(old_file, new_file):
    """Lists the settings that a push changes. They are the only ones that its rollback reverts."""
    for key in sorted(changed(cib.read_configuration(old_file), cib.read_configuration(new_file))):
        print(" ".join(filter(None, key)), end="\0")


def remove_outdated(backup, present):
    """Removes the settings that operators have changed or ended since the backup. keep then adds the present ones.

    An object that the cluster lacks keeps its settings, because no operator has ended them.
    """
    outdated, present_owners = changed(backup, present), owners_in(present)
    for constraint in bans_and_moves(backup):
        if ("constraint", constraint.get("id")) in outdated and ("resource", constraint.get("rsc")) in present_owners:
            backup.find("constraints").remove(constraint)
    for (kind, name), owner in owners_in(backup).items():
        if (kind, name) not in present_owners:
            continue
        for values, pair in settings_of(kind, name, owner):
            if (kind, name, pair.get("name")) in outdated:
                if (pair.get("name"), pair.get("value")) == ("is-managed", "false"):
                    resume_monitors(owner, present_owners[kind, name])
                values.remove(pair)


def resume_monitors(resource, present_resource):
    disabled = ".//op[@name='monitor'][@enabled='false']"
    still_disabled = {monitor.get("id") for monitor in present_resource.findall(disabled)}
    for monitor in resource.findall(disabled):
        if monitor.get("id") not in still_disabled:
            del monitor.attrib["enabled"]


def keep(new, old):
    new_names = {"cluster": {}, "node": renames.successors(old, new), "resource": renames.resources(new)}
    new_owners, remote_nodes, ids = owners_in(new), joining.nodes_in(new), cib.count_ids(new)
    retired = set(joining.nodes_in(old)) - set(remote_nodes)
    # Members come before their group, because their own values win.
    for (kind, old_name), old_owner in sorted(owners_in(old).items(), key=lambda entry: depth(entry[1])):
        if not settings_of(kind, old_name, old_owner):
            continue
        name = new_names[kind].get(old_name, old_name)
        if kind == "node" and name in remote_nodes:
            keep_values(kind, old_name, old_owner, name, cib.entry_of(new, name), ids)
        elif (kind, name) in new_owners and not (kind == "node" and name in retired):
            keep_values(kind, old_name, old_owner, name, new_owners[kind, name], ids)
        else:
            members = list(heirs(old_owner, new_names["resource"], new_owners))
            for member in members:
                keep_values(kind, old_name, with_name_in_ids(old_owner), member, new_owners[kind, member], ids)
            if not members:
                note_losses(old_name, [pair for _, pair in settings_of(kind, old_name, old_owner)])
    keep_bans_and_moves(new, old, new_names, retired)


def depth(owner):
    return max((1 + depth(member) for member in owner if member.tag in RESOURCE_TAGS), default=0)


def heirs(removed, new_names, new_owners):
    """Yields the new names of the remaining members. They take over the settings of a dissolved group or clone."""
    for member in removed:
        if member.tag in RESOURCE_TAGS:
            name = new_names.get(member.get("id"), member.get("id"))
            yield from [name] if ("resource", name) in new_owners else heirs(member, new_names, new_owners)


def note_losses(name, pairs):
    """A value that equals Pacemaker's default is no loss."""
    for pair in pairs:
        setting, value = pair.get("name"), pair.get("value", "")
        is_true = value.lower() in runtime.TRUE
        if {"target-role": value.lower() != "started", "is-managed": not is_true}.get(setting, is_true):
            note(f"! {name}: {setting}={value} ends, because {name} is removed")


def with_name_in_ids(owner):
    """Returns a copy from which each member gets ids of its own, whichever tool has chosen the original ones."""
    result, prefix = copy.deepcopy(owner), owner.get("id") + "-"
    for part in result.findall(".//*[@id]"):
        if not part.get("id").startswith(prefix):
            part.set("id", prefix + part.get("id"))
    return result


def keep_values(kind, old_name, old_owner, name, owner, ids):
    source = renames.with_new_ids(old_owner, old_name, name) if name != old_name else old_owner
    specified = {pair.get("name") for pair in owner.findall(SET_TAGS[kind] + "/nvpair")}
    for values, pair in settings_of(kind, old_name, source):
        setting, value = pair.get("name"), pair.get("value", "")
        if (setting, value) == ("is-managed", "false") and (setting not in specified or is_unmanaged(owner)):
            keep_paused_monitors(owner, source)
        if setting in specified:
            continue
        is_disabling = (setting, value.lower()) == ("target-role", "stopped")
        if is_disabling and name != old_name and (owner.get("provider"), owner.get("type")) == ("pacemaker", "remote"):
            sys.exit(
                printable(f"{old_name} is disabled, and Pacemaker would fence a node {name} that begins disabled. ")
                + printable(f"Enable {old_name} first and use standby instead, or keep its name.")
            )
        cib.set_like(values, source, owner, ids).append(pair)
        note(f"= {name or kind}: {setting}={value} was set manually and is kept")
        if is_disabling and owner.get("class") == "stonith":
            note(f"! {name} fences nothing until it is enabled: pcs stonith enable {name}")


def is_unmanaged(resource):
    return resource.find("meta_attributes/nvpair[@name='is-managed'][@value='false']") is not None


def keep_paused_monitors(new_owner, old_owner):
    """Keeps the effect of "pcs resource unmanage --monitor"."""
    paused = old_owner.findall("operations/op[@name='monitor'][@enabled='false']")
    intervals = {cib.in_seconds(monitor.get("interval")) for monitor in paused}
    are_all_paused = paused and len(paused) == len(old_owner.findall("operations/op[@name='monitor']"))
    for monitor in new_owner.findall("operations/op[@name='monitor']"):
        if are_all_paused or cib.in_seconds(monitor.get("interval")) in intervals:
            monitor.attrib.setdefault("enabled", "false")


def keep_bans_and_moves(new, old, new_names, retired):
    section, ids = cib.child(new, "constraints"), cib.ids_in(new)
    for old_constraint in bans_and_moves(old):
        constraint = renamed(old_constraint, new_names)
        name, nodes = constraint.get("id"), [element.get(key) for element, key in node_references(constraint)]
        if name in ids or old_constraint.get("id") in ids:
            continue
        if constraint.get("rsc") not in ids or retired.intersection(nodes):
            note(f"! constraint {name} ends, because its resource or node is removed")
            continue
        section.insert(list(old.find("constraints")).index(old_constraint), constraint)
        note(f"= constraint {name}, created by 'pcs resource move' or 'ban', is kept")
        note("    To remove it: " + " ".join(["pcs resource clear", constraint.get("rsc")] + nodes))


def node_references(constraint):
    """Returns each element and attribute that names a node. A ban or move with a lifetime names it in a rule."""
    references = [(constraint, "node")] if constraint.get("node") else []
    return references + [(each, "value") for each in constraint.findall(".//expression[@attribute='#uname'][@value]")]


def renamed(old_constraint, new_names):
    """'pcs resource clear' finds a ban or move by its id, which contains the names of the resource and the node."""
    old_resource, name = old_constraint.get("rsc", ""), old_constraint.get("id")
    resource = new_names["resource"].get(old_resource, old_resource)
    constraint = renames.with_new_ids(old_constraint, old_resource, resource)
    for prefix in ("cli-ban-", "cli-prefer-"):
        if name.startswith(prefix + old_resource):
            name = prefix + resource + name[len(prefix + old_resource) :]
    for old_node in [element.get(key) for element, key in node_references(constraint)]:
        node = new_names["node"].get(old_node, old_node)
        constraint = renames.with_new_ids(constraint, old_node, node)
        if name.endswith("-on-" + old_node):
            name = name[: -len(old_node)] + node
    for element, key in node_references(constraint):
        element.set(key, new_names["node"].get(element.get(key), element.get(key)))
    constraint.set("id", name)
    if resource:
        constraint.set("rsc", resource)
    return constraint
