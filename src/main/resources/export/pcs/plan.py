# What would change.
SECRET = re.compile(r"""@SECRET_NAME@""")
WITHIN = re.compile(r"""@SECRET_VALUE@""")


def is_secret(label, value):
    secrets = [os.environb[name.encode()].decode() for name in os.environ.get("SECRETS", "").split() if name in os.environ]
    parameter = re.sub(r"( if .*| \(\d+\))$", "", label, flags=re.S).split(" ")[-1]
    named = os.path.exists("hidden") and parameter in open("hidden", encoding="utf-8").read().split()
    return named or SECRET.fullmatch(parameter) or WITHIN.search(value) or any(secret == value or len(secret) > 7 and secret in value for secret in secrets)


def printable(value):
    return value if value.isprintable() else ascii(value)


def differences(before, after):
    for label in [label for label in dict(after, **before) if before.get(label) != after.get(label)]:
        values = [side[label] for side in (before, after) if label in side]
        texts = ["(secret)", "(new secret)"][:len(values)] if any(is_secret(label, value) for value in values) else map(printable, values)
        yield "-" if label not in after else "+" if label not in before else "~", label.strip(), " -> ".join(texts)


def is_monitored(facts, name):
    values = dict(facts.get("template %s" % facts[name].get("template"), {}), **facts[name])
    return any(re.match(r"monitor .*every \S+ timeout$", label) and values.get(label[:-7] + "enabled") != "false" for label in values)


def plan(old_file, new_file):
    """Prints what differs. Ends with 0: nothing, 3: only additions, 4: changes, 5: something is lost."""
    old, new = facts_of(old_file), facts_of(new_file)
    for name in [name for name in old if name.startswith("constraint ") and name not in new]:
        for twin in [twin for twin in new if twin not in old and new[twin] == old[name]][:1]:
            del new[twin], old[name]          # the same under another id
    count, changed, losing, fresh = {"+": 0, "~": 0, "-": 0}, False, [], not any(name.startswith("resource ") for name in old)
    if old.pop(JOINING, None):
        count["+"] += 1
        print("  + services on nodes that have joined and were kept empty")
    ids = ids_of(configuration_of(old_file))
    for name in [name for name in new if name.split(" ", 1)[-1] + STOPPING in ids]:
        count["~"], changed = count["~"] + 1, True
        print("  ~ %s is rid of the stop that an interrupted run has left" % name)
    for name in list(new) + [name for name in old if name not in new]:
        mark = "+" if name not in old else "-" if name not in new else "~"
        lines = list(differences(old.get(name, {}), new.get(name, {})))
        if lines:
            count[mark] += 1
            gone, come = [{re.sub(r" every \S+", "", line[1]) for line in lines if line[0] == sign} for sign in "-+"]      # another interval is no loss
            losing += [printable(name)] if mark == "~" and gone - come else []
            changed = changed or mark == "~" and not all(line[0] == "+" and line[1].startswith("meta remote-") for line in lines)    # a guest joins
            changed = changed or name in SECTIONS.values()       # they hold for what exists
            if mark == "+" and name.startswith(("group ", "clone ", "bundle ")):     # around what exists
                changed = changed or any(kind + member in old for member in new[name].get("members", "").split() for kind in ("resource ", "group "))
            print("  %s %s" % (mark, printable(name)))
            for line in lines:
                print("      %s %s: %s" % line if mark == "~" else "        %s: %s" % line[1:])
            if mark == "~" and is_monitored(old, name) and not is_monitored(new, name):
                print("      ! it is no longer monitored: nobody will notice when it fails")
            if any(line[2].endswith("(new secret)") for line in lines):
                print("      ! this script does not try the secret" + ": with a wrong one, fencing fails" * new[name].get("agent", "").startswith("stonith:"))
    if not any(count.values()):
        print("Nothing to do: the configuration is as designed.")
        return 0
    print("%d to add, %d to change, %d to remove." % tuple(count.values()) + (" Values are lost at: %s." % ", ".join(losing) if losing else ""))
    return 3 if fresh else 5 if count["-"] or losing else 4 if changed else 3


def transition(root, *options):
    """What Pacemaker would do. With these digests crm_simulate would pass over a change of user or password."""
    for part in root.findall("status//*"):
        part.attrib.pop("op-secure-digest", None)
        part[:] = [child for child in part if child.get("name") != "#digests-secure"]
    run = subprocess.run(["crm_simulate", "-R", "--xml-pipe", *options], input=ET.tostring(root), stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    if run.returncode:
        sys.exit(run.stderr.decode("utf-8", "replace")[-400:] + "crm_simulate cannot say what Pacemaker would do.")
    return re.findall(r"(?m)^ +\* (.*?)(?: *due to node availability)?$", run.stdout.decode("utf-8", "replace").partition("Transition Summary:")[2].partition("\n\n")[0])


def away(root):
    """The cluster nodes that are down, and the nodes that are on standby or in maintenance."""
    up = {node.get("uname") for node in root.findall("status/node_state[@join='member']")}
    down = {node.get("uname") for node in root.findall("configuration/nodes/node") if node.get("type") != "remote"} - up
    return down, {node.get("uname") for node in root.findall(".//*[@uname]") for pair in node.iter("nvpair") if pair.get("name") in STATE}


def in_service(file, back):
    """What Pacemaker would do with these nodes back in service, and everything managed."""
    root = ET.parse(file).getroot()
    kept = {group for node in root.findall(".//*[@uname]") if node.get("uname") not in back for group in node.iter()}
    for group in [part for part in root.iter() if part.tag in SETS and part not in kept]:
        group[:] = [pair for pair in group if pair.get("name") not in STATE - {"target-role"}]
    options = ["--node-up=" + name for name in sorted(away(root)[0] & back)]
    return re.findall(r"(?m)^\w+ +\S+ +\(.*?\)", "\n".join(transition(root, *options, *["--quorum=1"] * bool(options))))


def deed(line):
    """A move to another node is another move."""
    return tuple(line.partition(")")[0].split() if line.startswith(("Move", "Migrate")) else line.split()[:2])


def foresee(old_file, new_file, leaving_file):
    """What follows from the change at once, and what only when maintenance has ended or nodes are back: none, one, or all of them."""
    new, later = ET.parse(new_file).getroot(), {}
    pending, now, nodes = transition(ET.parse(old_file).getroot()), transition(new), set.union(*away(new))
    for back in [set()] + [{name} for name in sorted(nodes) if len(nodes) > 1] + [nodes] * bool(nodes):
        known = {deed(line) for line in now + in_service(old_file, back) if not (back and "(blocked)" in line)}
        later.update((deed(line), line + "  later") for line in in_service(new_file, back) if deed(line) not in known)
    if only_in(old_file, new_file):     # in two pushes
        leaving(old_file, new_file, leaving_file)
        now = transition(ET.parse(leaving_file).getroot(), "--simulate", "--save-output", leaving_file)
        new.find("status")[:] = ET.parse(leaving_file).find("status")
        now += transition(new)
    for line in now + list(later.values()):
        anyway = line.split() in map(str.split, pending)
        if not (anyway and "(blocked)" in line):
            print("  > " + line + "  also without this plan" * anyway)
    if later:
        print("    later: when %smaintenance has ended and everything is managed" % ("nodes are back in service (%s), or " % ", ".join(sorted(nodes)) if nodes else ""))


def interrupted(old_file, effects_file):
    """Names what Pacemaker would interrupt, and ends with 1 if there is any. Onto nodes that were kept empty services may move."""
    old = facts_of(old_file)
    actions = "Stop|Restart|Demote" if JOINING in old else "Stop|Restart|Demote|Move"
    found = re.findall(r"(?m)^  > (%s) +([^ :]+)(?!.*without this plan$)(?=(.* later$)?)" % actions, open(effects_file, encoding="utf-8").read())
    hit = {(name, bool(later)) for action, name, later in found     # fence devices and connections work wherever they run
           if action == "Stop" or not old.get("resource " + name, {}).get("agent", "").startswith(("stonith:", "ocf:pacemaker:remote"))}
    for later in sorted({later for _, later in hit}):
        print("  ! This interrupts %s%s." % (", ".join(sorted(name for name, then in hit if then == later)), " later" * later))
    return 1 if hit else 0


def by_itself(own, label, nodes):
    """Whether a value of an object is written by VirtualDomain, or by pcs for a guest that joins."""
    return own.get("agent", "").endswith(":VirtualDomain") and label in {"utilization " + name for name in MEASURED} \
        or label.startswith("meta remote-") and own.get("meta remote-node") in nodes


def others(expected_file, present_file, *nodes):
    """Names what somebody else has changed since the plan was made; nodes that join are no such change."""
    expected, present = [{name: {label: value for label, value in own.items() if not by_itself(own, label, nodes)}
                          for name, own in facts_of(file).items() if name.split(" ", 1)[-1] not in nodes} for file in (expected_file, present_file)]
    changed = [name for name in sorted(set(expected) | set(present)) if expected.get(name, {}) != present.get(name, {})]
    if changed:
        sys.exit("Changed by somebody else in the meantime: %s. Run this again to see what would change now." % ", ".join(changed))
