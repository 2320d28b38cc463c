"""Compares two corosync.conf files, and names the command for each difference."""
import collections
import re

from cib import read_table
from masking import printable

LIVE, STOP = "live", "stop"
MANUAL = "manual: "
# Options that pcs derives itself: the value that their absence means, and the commands that rewrite them
DERIVED = {
    "quorum device votes": ("", "pcs quorum device "),
    "quorum two_node": ("0", ("pcs cluster node ", "pcs quorum ")),
}
# "pcs quorum device add" removes these options. It needs a stopped cluster if one of the first group is on.
EXCLUDED_BY_DEVICE = ("quorum auto_tie_breaker", "quorum last_man_standing", "quorum last_man_standing_window")
DROPPED_BY_DEVICE = (" allow_downscale", " quorum_votes")
PROCEDURES = [(re.compile(words[0].replace("/", " ")), words[1], words[3:]) for words in read_table("procedures.txt")]

Change = collections.namedtuple("Change", "when command present")


def procedure(key):
    """Returns the state of the cluster that an option needs, the method of changing it, and its name in pcs."""
    for pattern, state, method in PROCEDURES:
        found = pattern.fullmatch(key)
        if found:
            return state, method, found.group(found.lastindex or 0)
    return "stopped", ["edit"], key


def is_ignored(key):
    """pcs numbers the nodes itself."""
    return procedure(key)[0] == "ignored" or re.fullmatch("node .* nodeid", key)


def section_label(parents, name, values):
    if name == "node":
        return "node " + values.get("name", values.get("ring0_addr", ""))
    label = " ".join(parents + [name])
    return label + " " + values.pop("linknumber", "0") if name == "interface" else label


def read_sections(path):
    """Yields the label and the values of each section."""
    open_sections = []
    with open(path, encoding="utf-8", errors="replace") as file:
        lines = [line.strip() for line in file]
    for line in lines:
        if line.endswith("{"):
            open_sections.append((line[:-1].strip(), {}))
        elif line == "}" and open_sections:
            name, values = open_sections.pop()
            yield section_label([parent for parent, _ in open_sections], name, values), values
        elif ":" in line and open_sections and not line.startswith("#"):
            key, value = line.split(":", 1)
            _, values = open_sections[-1]
            values[key.strip()] = value.strip()


def read_nodes(path):
    return [values for label, values in read_sections(path) if label.startswith("node ")]


def set_node_id(path, name, wanted):
    """pcs writes the id of a new node in the line after its name."""
    owner = next((node.get("name") for node in read_nodes(path) if node.get("nodeid") == wanted), name)
    with open(path, encoding="utf-8", errors="surrogateescape") as file:
        text, count = re.subn(rf"(\sname: {re.escape(name)}\s+nodeid: )\d+", rf"\g<1>{wanted}", file.read())
    if owner != name or count != 1:
        return printable(f"{name} cannot get the id {wanted}. Start it, and set its nodeId in the design as in {path}.")
    with open(path, "w", encoding="utf-8", errors="surrogateescape") as file:
        file.write(text)
    return None


def read_conf(path):
    """Returns the options by their path, such as {"totem token": "3000"}."""
    options = {f"{label} {key}": value for label, values in read_sections(path) for key, value in values.items()}
    if options.get("quorum two_node") == "0":
        del options["quorum two_node"]
    return {key: value for key, value in options.items() if not is_ignored(key)}


def take_addresses(options):
    """Removes the addresses from the options, and returns them as {node: {link: address}}."""
    nodes = {}
    for key in list(options):
        found = re.match(r"node (.*) ring(\d+)_addr$", key)
        if found:
            nodes.setdefault(found.group(1), {})[found.group(2)] = options.pop(key)
    return nodes


def link_changes(old, new):
    nodes = [name for name in new if name in old]
    for link in sorted({link for side in (old, new) for name in nodes for link in side[name]}):
        moved = [name for name in nodes if old[name].get(link) != new[name].get(link)]
        if not moved:
            continue
        wanted = " ".join(f"{name}={new[name].get(link, '')}" for name in moved)
        if not any(link in old[name] for name in nodes):
            yield Change(LIVE, "pcs cluster link add " + wanted, "not there")
        elif not any(link in new[name] for name in nodes):
            yield Change(LIVE, "pcs cluster link remove " + link, "there")
        else:
            present = " ".join(old[name].get(link, "not set") for name in moved)
            yield Change(STOP, f"pcs cluster link update {link} {wanted}", present)


def membership_changes(old, new):
    for name in sorted(set(old) - set(new)):
        yield Change(LIVE, "pcs cluster node remove " + name, "there")
    yield from link_changes(old, new)
    for name in sorted(set(new) - set(old)):
        addresses = ["addr=" + new[name][link] for link in sorted(new[name])]
        yield Change(LIVE, f"pcs host auth {name} {addresses[0]}", "not there")
        yield Change(LIVE, f"pcs cluster node add {name} {' '.join(addresses)} --enable --start", "not there")


def command_for(key):
    """Returns when an option can be changed, the start of the command, and the name of the option in it."""
    state, method, name = procedure(key)
    if method[0] != "pcs":
        return STOP, MANUAL, key
    words = [key.split(" ")[2] if word == "%s" else word for word in method]
    return LIVE if state == "running" else STOP, " ".join(words) + " ", name


def add_option_change(changes, when, command, assignment, present):
    """Options of one section share a command, because pcs validates them together."""
    last = changes[-1] if changes else None
    if command != MANUAL and last and last.when == when and re.match(re.escape(command) + r"\w+=", last.command):
        changes[-1] = Change(when, f"{last.command} {assignment}", f"{last.present}, {present}")
    else:
        changes.append(Change(when, command + assignment, present))


def derived_changes(changes, present, written, wanted):
    for key, (absent, commands) in DERIVED.items():
        is_rewritten = any(change.command.startswith(commands) for change in changes)
        if (written if is_rewritten else present).get(key, absent) == wanted.get(key, absent):
            continue
        note = present.get(key, "not set")
        if is_rewritten and written.get(key) != present.get(key):
            note += "; the commands above change it to %s" % (written.get(key, absent) or "not set")
        yield Change(STOP, f"{MANUAL}{key}={wanted.get(key, absent)}", note)


def is_device_option(key):
    return key.startswith("quorum device ")


def is_on(options, key):
    return options.get(key, "") not in ("", "0")


def show_differences(present_file, written_file, add_device_command, *manual_assignments):
    """written_file is what pcs writes for the design; manual_assignments are the values that pcs cannot set."""
    present, written = read_conf(present_file), read_conf(written_file)
    pairs = [assignment.split("=", 1) for assignment in manual_assignments]
    manual = {key: value for key, value in pairs if not is_ignored(key)}
    wanted = dict(written, **manual)
    changes = list(membership_changes(take_addresses(present), take_addresses(wanted)))
    has_device, wants_device = [any(map(is_device_option, options)) for options in (present, wanted)]
    # Only "pcs quorum device add" exchanges certificates with another qnetd host.
    if has_device and present.get("quorum device net host") != wanted.get("quorum device net host"):
        changes.append(Change(LIVE, "pcs quorum device remove", "there"))
        present, has_device = {key: value for key, value in present.items() if not is_device_option(key)}, False
    if wants_device and not has_device:
        needs_stop = any(is_on(present, key) for key in EXCLUDED_BY_DEVICE)
        changes.append(Change(STOP if needs_stop else LIVE, add_device_command, "not there"))
        removed = EXCLUDED_BY_DEVICE + DROPPED_BY_DEVICE
        present = {key: value for key, value in present.items() if not key.endswith(removed)}
    for key in sorted((set(present) | set(wanted)) - set(DERIVED)):
        follows_device = has_device != wants_device and is_device_option(key) and key not in manual
        if present.get(key) != wanted.get(key) and not follows_device:
            when, command, name = (STOP, MANUAL, key) if key in manual else command_for(key)
            add_option_change(changes, when, command, f"{name}={wanted.get(key, '')}", present.get(key, "not set"))
    changes += list(derived_changes(changes, present, written, wanted))
    if changes:
        print("corosync.conf differs. This script does not change it. Afterwards, run:")
        for change in sorted(changes, key=lambda change: change.when):
            print("  %s   %-70s (now %s)" % tuple(map(printable, change)))
        print(
            "  (live: while the cluster runs; stop: while it is stopped on all nodes;",
            "an option without a value gets its default)",
        )
