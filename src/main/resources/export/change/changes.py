"""Lists the values that differ between two CIB files, by object."""
import copy
import os
import re
import sys

import cib
import masking
from objects import objects_in

HIDDEN = "(hidden)"
PLAIN_OPTION = re.compile(r"-?\d+[a-z]*|-?INFINITY|true|false|Started|Stopped")
GIVEN_SECRETS = [masking.from_environment(name) for name in os.environ if name.startswith("SECRET_")]


def is_free_text(parent, element, key):
    """The script cannot know which texts of the cluster are secrets."""
    if element.tag == "nvpair" and key == "value":
        return parent.tag == "instance_attributes" or not PLAIN_OPTION.fullmatch(element.get(key))
    return key in ("description", "options", "run-command") or (element.tag, key) == ("recipient", "value")


def may_be_secret(parent, element, key):
    value = element.get(key)
    if key != "value":
        return is_free_text(parent, element, key)
    is_given = any(secret and secret in value for secret in GIVEN_SECRETS)
    return is_given or masking.is_secret_of_alert(element.get("name", ""), value)


def read(file, must_hide):
    """Returns the objects twice: to compare, and to print."""
    configuration = cib.read_configuration(file)
    masked = copy.deepcopy(configuration)
    for parent in masked.iter():
        for element in parent:
            element.attrib.update({key: HIDDEN for key in element.keys() if must_hide(parent, element, key)})
    return objects_in(configuration), objects_in(masked)


def differing(old, new):
    for key in {**old, **new}:
        if key not in old:
            yield "+", key
        elif old[key] != new.get(key):
            yield "~" if key in new else "-", key


def changes(old_file, new_file):
    (old, old_shown), (new, new_shown) = read(old_file, is_free_text), read(new_file, may_be_secret)
    sides = {"-": [old_shown], "+": [new_shown], "~": [old_shown, new_shown]}
    for object_sign, name in differing(old, new):
        if old.get(name) or new.get(name):
            yield f"  {object_sign} {masking.printable(name)}"
        for sign, label in differing(old.get(name, {}), new.get(name, {})):
            values = " -> ".join(masking.printable(side[name].get(label, HIDDEN)) for side in sides[sign])
            yield f"      {sign} {masking.printable(label)}: {values}"


print("\n".join(changes(*sys.argv[1:])) or "  nothing")
