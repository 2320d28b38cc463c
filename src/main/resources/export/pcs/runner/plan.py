"""Compares two configurations, and prints the plan."""
import collections
import os
import re

import cib
import constraints
import history
import joining
import leftovers
import renames
import runtime
from masking import Withheld, is_secret, printable
from objects import id_of, object_name, objects_in

NO_CHANGE, ONLY_ADDS, CHANGES, REMOVES = 0, 3, 4, 5
FENCE_DEVICE = "fence device"
VERBS = collections.OrderedDict([("+", "add"), ("~", "change"), ("-", "remove")])

Difference = collections.namedtuple("Difference", "sign label text is_hidden")


def label_rank(label):
    """Sorts the agent first, then the parameters, then the rest."""
    return label != "agent", " " in label, label


def differences(before, after, withheld):
    for label in sorted(set(before) | set(after), key=label_rank):
        if before.get(label) == after.get(label):
            continue
        values = [side[label] for side in (before, after) if label in side]
        is_hidden = any(is_secret(label, value) for value in values)
        if is_hidden:
            values = ["(secret)", "(new secret)"][: len(values)]
        values = ["(withheld)" if withheld.covers(label, value) else value for value in values]
        sign = "-" if label not in after else "+" if label not in before else "~"
        yield Difference(sign, printable(label.strip()), " -> ".join(map(printable, values)), is_hidden)


def loses_values(changes):
    """An operation that only gets another interval is not lost."""
    removed, added = [
        {re.sub(r" every \S+", "", change.label) for change in changes if change.sign == sign} for sign in "-+"
    ]
    return bool(removed - added)


def is_monitored(objects, name):
    values = dict(objects.get("template %s" % objects[name].get("template"), {}))
    values.update(objects[name])
    monitors = filter(None, (re.match(r"(monitor .*every \S+ )timeout$", label) for label in values))
    return any(values.get(monitor.group(1) + "enabled") != "false" for monitor in monitors)


def read_constraints(file):
    elements = cib.read_configuration(file).findall("constraints/*")
    return {object_name(element): element for element in elements if element.tag in constraints.KINDS}


def counted(kind, number):
    if kind in cib.SETTING_SECTIONS.values():
        return kind
    return f"{number} {kind}" + ("" if number == 1 else "s")


class Plan:
    def __init__(self, old_file, new_file):
        old, new = cib.read_configuration(old_file), cib.read_configuration(new_file)
        history.match_names(old, new)
        self.old, self.new = objects_in(old), objects_in(new)
        self.withheld = Withheld(old, new) if os.environ.get("BACK") else Withheld(old)
        self.renamed = renames.resources(new)
        self.is_first_build = all(element.tag == "template" for element in old.findall("resources/*"))
        # A remote or guest node has an entry only while it has attributes.
        for name in set(joining.nodes_in(old)) & set(joining.nodes_in(new)):
            for objects in (self.old, self.new):
                objects.setdefault("node " + name, {"type": "remote"})
        for name in leftovers.read_remote_nodes(old_file, new_file):
            self.old.setdefault("node " + name, {"type": "remote"})
        self.old_constraints, self.new_constraints = read_constraints(old_file), read_constraints(new_file)
        self.old_ids = cib.ids_in(cib.read_configuration(old_file))
        self.kinds = {sign: collections.Counter() for sign in VERBS}
        self.changes_existing = False
        self.losing_values = []

    def show(self):
        self.ignore_renamed_constraints()
        self.show_unfinished_run()
        for name in list(self.new) + [name for name in self.old if name not in self.new]:
            self.show_object(name)
        if not any(self.kinds.values()):
            print("Nothing to do: the configuration is as designed.")
            return NO_CHANGE
        self.show_summary()
        if self.is_first_build:
            return ONLY_ADDS
        if self.kinds["-"] or self.losing_values:
            return REMOVES
        return CHANGES if self.changes_existing else ONLY_ADDS

    def ignore_renamed_constraints(self):
        for name in [name for name in self.old_constraints if name not in self.new]:
            twins = [twin for twin, values in self.new.items() if twin not in self.old and values == self.old[name]]
            if twins:
                del self.new[twins[0]], self.old[name]

    def show_unfinished_run(self):
        if self.old.pop("constraint " + cib.JOINING_CONSTRAINT, None):
            self.kinds["+"]["pending join"] += 1
            print("  + allow resources on the nodes that have joined")
        for name in self.new:
            if id_of(name) + cib.REMOVAL_SUFFIX in self.old_ids:
                self.kinds["~"][self.kind_of(name)] += 1
                self.changes_existing = True
                print(f"  ~ {name} is enabled again (an interrupted run disabled it)")

    def kind_of(self, name):
        values = self.new.get(name, self.old.get(name))
        constraint = self.new_constraints.get(name, self.old_constraints.get(name))
        if constraint is not None:
            return constraints.kind_of(constraint)
        if values.get("agent", "").startswith("stonith:"):
            return FENCE_DEVICE
        if values.get("agent") == "ocf:pacemaker:remote":
            return "remote node"
        if "meta remote-node" in values:
            return "guest node"
        kinds = list(cib.OBJECT_KINDS.values()) + ["fencing level"]
        if name in cib.SETTING_SECTIONS.values():
            return name
        return next((kind for kind in kinds if name.startswith(kind + " ")), name.split(" ")[0])

    def show_object(self, name):
        sign = "+" if name not in self.old else "-" if name not in self.new else "~"
        changes = list(differences(self.old.get(name, {}), self.new.get(name, {}), self.withheld))
        if not changes:
            return
        self.kinds[sign][self.kind_of(name)] += 1
        self.changes_existing |= self.affects_existing(name, sign, changes)
        if sign == "~" and loses_values(changes):
            self.losing_values.append(printable(name))
        print(f"  {sign} {printable(name)}")
        if name in self.old_constraints or name in self.new_constraints:
            self.show_constraint(name, sign)
            return
        for change in changes:
            print(f"      {change.sign if sign == '~' else ' '} {change.label}: {change.text}")
        if sign == "~" and is_monitored(self.old, name) and not is_monitored(self.new, name):
            print("      ! it is no longer monitored: Pacemaker will not detect its failure")
        if sign == "-" and self.old[name].get("meta target-role") == "Stopped" and id_of(name) not in self.renamed:
            print("      ! it is disabled; if another resource replaces it, that one will start")
        if any(change.is_hidden and change.sign == "~" for change in changes):
            risk = ": with a wrong one, fencing fails" if self.kind_of(name) == FENCE_DEVICE else ""
            print("      ! this script does not test the secret" + risk)

    def show_constraint(self, name, sign):
        sides = (("-", self.old, self.old_constraints), ("+", self.new, self.new_constraints))
        for side_sign, objects, elements in sides:
            if name in elements:
                has_secret = any(is_secret(*pair) or self.withheld.covers(*pair) for pair in objects[name].items())
                text = "(secret)" if has_secret else printable(constraints.describe(elements[name]))
                print(f"      {side_sign if sign == '~' else ' '} {text}")
        if sign == "-" and id_of(name).startswith("cli-"):
            print("      ! it was created by 'pcs resource move' or 'ban'")

    def affects_existing(self, name, sign, changes):
        if name in cib.SETTING_SECTIONS.values():
            return True
        if sign == "~":
            # A VM that only becomes a guest node counts as an addition.
            return not all(change.sign == "+" and change.label.startswith("meta remote-") for change in changes)
        if sign == "+" and name.startswith(("group ", "clone ", "bundle ")):
            members = self.new[name].get("members", "").split()
            return any(kind + member in self.old for member in members for kind in ("resource ", "group "))
        return False

    def show_summary(self):
        totals = collections.OrderedDict((sign, sum(self.kinds[sign].values())) for sign in VERBS)
        if sum(totals.values()) > 1:
            for sign in filter(totals.get, VERBS):
                print(f"To {VERBS[sign]}: " + ", ".join(counted(*entry) for entry in self.kinds[sign].items()))
        losses = " Values are removed from: %s." % ", ".join(self.losing_values) if self.losing_values else ""
        print(", ".join(f"{total} to {VERBS[sign]}" for sign, total in totals.items()) + "." + losses)


def show(old_file, new_file):
    """Prints the plan, and returns its impact."""
    return Plan(old_file, new_file).show()


def is_written_at_join(values, label, joined_nodes):
    """Whether pcs writes a value when a guest node joins."""
    return label.startswith("meta remote-") and values.get("meta remote-node") in joined_nodes


def read_without_joined(file, nodes):
    return {
        name: {label: value for label, value in values.items() if not is_written_at_join(values, label, nodes)}
        for name, values in objects_in(runtime.remove_from(cib.read_configuration(file))).items()
        if id_of(name) not in nodes
    }


def require_unchanged(expected_file, present_file, *joined_nodes):
    """Fails if the configuration has changed since the plan was made, apart from the nodes that have joined."""
    expected, present = [read_without_joined(file, joined_nodes) for file in (expected_file, present_file)]
    changed = [name for name in sorted(set(expected) | set(present)) if expected.get(name, {}) != present.get(name, {})]
    if not changed:
        return None
    return f"Changed outside this script since the plan: {', '.join(changed)}."
