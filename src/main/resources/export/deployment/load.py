#!/usr/bin/env python3
"""Loads a crmsh export of Quorate, with the secrets in place. It replaces objects, but keeps the settings of operators.

usage: load.py FILE [NAME=VARIABLE...]
Each secret is read from its environment variable, or asked for.
crmsh works on a private copy of the CIB, and the cluster gets the result in one step.
"""

import copy
import getpass
import os
import re
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET
from xml.sax.saxutils import escape

PLACEHOLDER = re.compile(r"QUORATE-SECRET\(([^()]*)\)")
# The line that stops crmsh, and comments, which crmsh would store in the CIB
OMITTED_LINES = ("do-not-load ", "#")
OPERATOR_SETTINGS = """
@operator-settings.txt@
"""
# The kind of each owner of settings, its place in the configuration, and the tag of its sets
OWNERS = [
    ("cluster", "crm_config", "cluster_property_set"),
    ("node", "nodes/node", "instance_attributes"),
    ("resource", "resources//*", "meta_attributes"),
    ("resource", "rsc_defaults", "meta_attributes"),
]
MEMBER_TAGS = ("primitive", "group")


def refuse(reason):
    sys.exit("Nothing was loaded: " + reason)


def read_secret(variable):
    value = os.environ.get(variable, "")
    if not value and sys.stdin.isatty():
        value = getpass.getpass(variable + ": ")
    if not value or "QUORATE-SECRET(" in value:
        refuse(f"{variable} has no value. Set it and try again.")
    if not re.fullmatch("[ -~]+", value) or "\\" in value:
        refuse(f"crmsh would change {variable}. Use only printable ASCII, without backslashes.")
    return value


def with_secrets(line, secrets):
    def replacement(match):
        if match[1] not in secrets:
            refuse(f"the secret {match[1]} has no variable. Add {match[1]}=VARIABLE.")
        if line.startswith("xml "):
            return escape(secrets[match[1]], {'"': "&quot;", " ": "&#32;"})
        return secrets[match[1]].replace('"', '\\"')

    return PLACEHOLDER.sub(replacement, line)


def run(command, cib=None, **options):
    """Runs a command on a file, or else on the cluster."""
    if subprocess.call(command, env=dict(os.environ, CIB_file=cib) if cib else None, **options):
        refuse(f"{command[0]} has failed. Correct the error above.")


def edit(cib, action, element):
    xml = ET.tostring(element).decode()
    run(["cibadmin", action, "--scope", "configuration", "--xml-text", xml], cib)


def pairs_of(owner, set_tag, name):
    return [(values, pair) for values in owner.findall(set_tag) for pair in values if pair.get("name") == name]


def name_of(owner):
    return owner.get("uname") or owner.get("id") or owner.tag


def members_of(owner):
    return {member.get("id") for member in owner if member.tag in MEMBER_TAGS}


def with_prefixed_ids(owner, prefix):
    result = copy.deepcopy(owner)
    for part in result.findall(".//*[@id]"):
        part.set("id", prefix + "-" + part.get("id"))
    return result


def keep_setting(old_owner, owner, set_tag, name, cib):
    """A value of the cluster wins over one in the file."""
    label = name_of(owner)
    old, new = pairs_of(old_owner, set_tag, name), pairs_of(owner, set_tag, name)
    if [pair.get("value") for _, pair in old] == [pair.get("value") for _, pair in new]:
        return
    if new and (len(old) + len(new) > 2 or any(values.find("rule") is not None for values, _ in old + new)):
        refuse(f"{label} has other values of {name} than the file, in several sets or with a rule. Make them equal.")
    # crmsh edits only one set of an object, so a value without a rule joins the set that the object has.
    plain = [each for each in owner.findall(set_tag) if list(each.keys()) == ["id"] and each.find("rule") is None]
    for values, pair in old:
        addition = ET.Element(owner.tag, {"id": owner.get("id")} if owner.get("id") else {})
        rules = values.findall("rule")
        target = new[0][0] if new else plain[0] if plain and not rules else values
        kept = ET.SubElement(addition, set_tag, target.attrib)
        kept.extend(rules)
        ET.SubElement(kept, "nvpair", pair.attrib, id=(new[0][1] if new else pair).get("id"))
        edit(cib, "--modify", addition)
        print(f"{label}: {name}={pair.get('value')} was set manually and is kept")


def read_configuration(file):
    return ET.parse(file).getroot().find("configuration")


def read_owners(cib, place):
    return {name_of(each): each for each in read_configuration(cib).findall(place)}


def keep_inherited(old_owner, owners, set_tag, name, cib):
    """A new value of a member would overrule that of its group or clone."""
    kept = [pair.get("value") for _, pair in pairs_of(old_owner, set_tag, name)]
    heirs = [each for each in old_owner if each.tag in MEMBER_TAGS and not pairs_of(each, set_tag, name)]
    heirs += [each for heir in heirs for each in heir.findall("primitive") if not pairs_of(each, set_tag, name)]
    for heir in [name_of(each) for each in heirs if name_of(each) in owners]:
        for _, pair in pairs_of(owners[heir], set_tag, name):
            if pair.get("value") not in kept:
                edit(cib, "--delete", ET.Element("nvpair", id=pair.get("id")))
                print(f"{heir}: {name}={pair.get('value')} is omitted, because it would overrule {name_of(old_owner)}")


def keep_values(old_owner, place, set_tag, name, cib):
    """A member that leaves its group or clone takes the value with it, unless it has its own."""
    keep_inherited(old_owner, read_owners(cib, place), set_tag, name, cib)
    owners = read_owners(cib, place)
    remaining = set()
    if name_of(old_owner) in owners:
        keep_setting(old_owner, owners[name_of(old_owner)], set_tag, name, cib)
        remaining = members_of(owners[name_of(old_owner)])
    for member in sorted(members_of(old_owner) - remaining):
        if member in owners and not pairs_of(owners[member], set_tag, name):
            keep_setting(with_prefixed_ids(old_owner, member), owners[member], set_tag, name, cib)


def keep_settings(before, cib):
    old = read_configuration(before)
    table = [line.split() for line in OPERATOR_SETTINGS.splitlines() if line and not line.startswith("#")]
    for kind, place, set_tag in OWNERS:
        # Members come before their group, because their own values win.
        for old_owner in reversed(old.findall(place)):
            for name in [name for each, name in table if each == kind and pairs_of(old_owner, set_tag, name)]:
                keep_values(old_owner, place, set_tag, name, cib)
    for constraint in old.findall("constraints/rsc_location"):
        if constraint.get("id").startswith("cli-"):
            edit(cib, "--replace", constraint)


def load(statements, folder):
    file, before, cib, patch = (
        os.path.join(folder, name) for name in ("load.crm", "before.xml", "new.xml", "patch.xml")
    )
    with open(file, "w", encoding="utf-8") as output:
        output.writelines(statements)
    with open(before, "wb") as output:
        run(["cibadmin", "--query"], stdout=output)
    shutil.copy(before, cib)
    run(["crm", "configure", "load", "update", file], cib)
    keep_settings(before, cib)
    with open(patch, "wb") as output:
        difference = subprocess.call(["crm_diff", "--no-version", "--original", before, "--new", cib], stdout=output)
    if difference not in (0, 1):
        refuse("crm_diff has failed. Correct the error above.")
    if os.path.getsize(patch):
        run(["cibadmin", "--patch", "--xml-file", patch])


def main(arguments):
    pairs = [argument.split("=") for argument in arguments[1:]]
    if not arguments or not os.path.isfile(arguments[0]) or any(len(pair) != 2 for pair in pairs):
        sys.exit(__doc__)
    secrets = {name: read_secret(variable) for name, variable in pairs}
    with open(arguments[0], encoding="utf-8") as source:
        statements = [with_secrets(line, secrets) for line in source if not line.startswith(OMITTED_LINES)]
    with tempfile.TemporaryDirectory() as folder:
        load(statements, folder)


if __name__ == "__main__":
    main(sys.argv[1:])
