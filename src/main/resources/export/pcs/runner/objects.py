"""Reduces a configuration to {object: {label: value}}, without the ids and the order that have no meaning."""
import cib

# Attribute values that some tools write and others omit
DEFAULTS = {"first-action": "start", "rsc-role": "Started", "with-rsc-role": "Started", "boolean-op": "and"}
LEVEL_TARGET = ("target", "target-pattern", "target-attribute", "target-value")
SECTION_ORDER = list(cib.SETTING_SECTIONS) + ["nodes", "resources", "fencing-topology", "constraints"]


def attributes(element, *ignored):
    values = {
        name: cib.LEGACY_ROLES.get(value, value) if name.endswith("role") else value
        for name, value in element.items()
        if name not in ignored
    }
    if values.get("then-action") == values.get("first-action", "start"):
        del values["then-action"]
    return {name: value for name, value in values.items() if DEFAULTS.get(name) != value}


def one_line(element):
    """Describes an element that has no name, such as a rule."""
    words = ["%s=%s" % pair for pair in sorted(attributes(element, "id").items())]
    for child in element:
        words.append(child.get("id") if child.tag == "resource_ref" else f"({child.tag} {one_line(child)})")
    return " ".join(words)


def add_value(values, label, value):
    """Adds a value. A label that is already taken gets a number."""
    free_label, count = label, 1
    while free_label in values:
        count += 1
        free_label = f"{label} ({count})"
    values[free_label] = value


def read_set(element, values, prefix):
    prefix += cib.SETS[element.tag]
    condition = "".join(" if " + one_line(rule) for rule in element.findall("rule"))
    if element.get("score", "0") != "0":
        condition += " (score " + element.get("score") + ")"
    if element.get("id-ref"):
        add_value(values, prefix + "shared", element.get("id-ref"))
    for pair in element.findall("nvpair"):
        if not cib.is_transient(element, pair):
            label = prefix + (pair.get("name") or "shared") + condition
            add_value(values, label, pair.get("value") or pair.get("id-ref") or "")


def split_operation(options):
    """Returns a prefix such as "monitor Promoted every 10s ", and the remaining options of the operation."""
    interval = cib.in_seconds(options.pop("interval", "0"))
    words = [options.pop("name", ""), options.pop("role", ""), "" if interval == "0s" else "every " + interval]
    options.setdefault("timeout", "not set")
    return " ".join(filter(None, words)) + " ", {name: cib.in_seconds(value) for name, value in options.items()}


def read_element(element, objects, name, prefix=""):
    """Adds the values of an element to the named object. Objects inside the element get their own entries."""
    values = objects.setdefault(name, {})
    if element.tag in cib.SETS:
        read_set(element, values, prefix)
        return
    in_name = ("index",) + LEVEL_TARGET if element.tag == "fencing-level" else ()
    options = attributes(element, "id", "uname", *in_name)
    if element.tag == "primitive":
        values["agent"] = ":".join(options.pop(key) for key in ("class", "provider", "type") if key in options)
    if element.tag == "op":
        prefix, options = split_operation(options)
    for key, value in options.items():
        add_value(values, prefix + key, value)
    members = []
    for child in element:
        if child.tag in cib.OBJECT_KINDS:
            read_element(child, objects, object_name(child))
        if child.tag in cib.OBJECT_KINDS or child.tag in ("obj_ref", "role"):
            members.append(child.get("id"))
        elif child.tag in cib.SETS or child.tag in ("op", "operations"):
            read_element(child, objects, name, prefix)
        elif child.tag == "acl_permission":
            subject = "".join(" %s=%s" % pair for pair in sorted(attributes(child, "id", "kind").items()))
            add_value(values, prefix + "permission" + subject, child.get("kind"))
        else:
            add_value(values, prefix + child.tag, one_line(child))
    if members:
        values[prefix + "members"] = " ".join(members)


def object_name(element):
    if element.tag == "fencing-level":
        target = "=".join(element.get(key) for key in LEVEL_TARGET if element.get(key))
        return f"fencing level {element.get('index')} of {target}"
    return f"{cib.OBJECT_KINDS.get(element.tag, element.tag)} {element.get('uname') or element.get('id')}"


def section_rank(section):
    return (SECTION_ORDER.index(section.tag) if section.tag in SECTION_ORDER else len(SECTION_ORDER), section.tag)


def in_plan_order(section):
    """The order does not depend on whether pcs or Quorate has written the section."""
    if section.tag in ("tags", "acls"):
        return sorted(section, key=object_name)
    return sorted(section, key=lambda element: element.tag != "template")


def drop_default_address(name, values):
    """The address of a remote or guest node defaults to its name."""
    if values.get("meta remote-addr", "") == values.get("meta remote-node"):
        del values["meta remote-addr"]
    if values.get("agent") == "ocf:pacemaker:remote" and "resource " + values.get("server", "") == name:
        del values["server"]


def read_objects(file):
    return objects_in(cib.read_configuration(file))


def objects_in(configuration):
    objects = {}
    for section in sorted(configuration, key=section_rank):
        for element in in_plan_order(section):
            read_element(element, objects, cib.SETTING_SECTIONS.get(section.tag) or object_name(element))
    for name, values in objects.items():
        drop_default_address(name, values)
    return objects


def id_of(name):
    """Returns web for "resource web"."""
    return name.split(" ", 1)[-1]
