"""Finds, before the first change, the reasons for which pcs would refuse a host later.

Source: pcs 0.11.5, lib/commands/cluster.py, sbd.py, quorum.py and remote_node.py
"""
import json
import os
import re
import socket

import cib
import corosync
import joining
import pcsd
import sbd
from masking import printable

DAEMONS = ("pacemaker_remote", "pacemaker", "corosync")
MOST_SBD_DISKS = 3
FLUSH, ACTION = "(no)?flush", "(reboot|off|crashdump)"
SBD_VALUES = {
    "SBD_WATCHDOG_TIMEOUT": (r"\+?\d+", "a number of seconds without a unit"),
    "SBD_TIMEOUT_ACTION": (
        f"{FLUSH}(,{ACTION})?|{ACTION}(,{FLUSH})?",
        "flush or noflush, and reboot, off or crashdump",
    ),
    "device": ("/.*", "an absolute path"),
    "watchdog": (".+", "a path"),
}


def ask_each(addresses, check):
    """Returns the problems that check(name, session) finds. If pcsd gives no answer, pcs decides later."""

    def ask(name):
        try:
            return [f"{name}: {problem}" for problem in check(name, pcsd.Session(name, addresses[name]))]
        except pcsd.WrongPassword:
            return [f"{name}: pcsd rejects HACLUSTER_PASSWORD. Run 'passwd hacluster' there."]
        except pcsd.Refused as error:
            return [f"{name}: pcsd reports: {error}"]
        except (pcsd.NoAnswer, KeyError) as error:
            print(printable(f"Warning: {name} was not checked: {error}.") + "\n", end="")
            pcsd.note_warning()
            return []

    return [problem for problems in pcsd.in_parallel(ask, addresses) for problem in problems]


def verdict(problems, title="The deployment would fail, because:"):
    lines = ["  - " + printable(problem) for problem in problems]
    return "\n".join([title] + lines) if lines else None


def missing_software(host, *services):
    return [
        f"{name} is not installed. Install it there." for name in services if not host["services"][name]["installed"]
    ]


def cluster_remains(host):
    for name in DAEMONS:
        if host["services"][name]["running"]:
            yield f"{name} is running. If the host is in no cluster, run 'systemctl stop {name}' there."
    if host["cluster_configuration_exists"]:
        yield "corosync.conf or a CIB exists. If the host is in no cluster, run 'pcs cluster destroy' there."


def sbd_arguments(option):
    return [value for name, value in sbd.read_assignments(sbd.ENABLE_ARGUMENTS) if name == option]


def sbd_option_problems(cib_file):
    for option, (pattern, expected) in SBD_VALUES.items():
        for value in sbd_arguments(option):
            if not re.fullmatch(pattern, value):
                yield f"The SBD option {option} is {value}; pcs expects {expected}. Correct the design."
    if len(sbd_arguments("device")) > MOST_SBD_DISKS:
        yield f"SBD supports at most {MOST_SBD_DISKS} disks. Remove the others from the design."
    wait = sbd.fencing_wait(cib.read_configuration(cib_file)) if os.path.exists(cib_file) else 0
    if wait and not os.path.exists(sbd.ENABLE_ARGUMENTS):
        yield "stonith-watchdog-timeout is set without SBD, so Pacemaker would stop. Add SBD to the design."
    elif 0 < wait < sbd.cluster_timeout():
        yield f"stonith-watchdog-timeout is {wait:g} s, so Pacemaker would stop. Set {2 * sbd.cluster_timeout():g} s."


def watchdog_of(node):
    devices = {name: path for path, _, name in (value.partition("@") for value in sbd_arguments("watchdog"))}
    return devices.get(node) or devices.get("") or sbd.DEFAULTS["SBD_WATCHDOG_DEV"]


def sbd_device_problems(session, watchdog, disks):
    answer = session.json("check_sbd", watchdog=watchdog, device_list=json.dumps(disks))
    if watchdog and not (answer["watchdog"]["exist"] and answer["watchdog"].get("is_supported", True)):
        yield f"sbd finds no usable watchdog at {watchdog}. Load its driver, or correct the design."
    for disk in answer.get("device_list", []):
        if not disk["block_device"]:
            yield f"SBD disk {disk['path']} is missing or is not a block device. Attach it, or correct the design."


def version_problems(hosts):
    for service in ("pacemaker", "corosync", "pcsd"):
        versions = {name: host["services"][service]["version"] for name, host in sorted(hosts.items())}
        if len(set(versions.values()) - {None}) > 1:
            listed = ", ".join(f"{name} has {version}" for name, version in versions.items())
            yield f"The versions of {service} differ: {listed}. Install the same version on all cluster nodes."


def qnetd_problems(_, session):
    try:
        session.text("qdevice_net_get_ca_certificate")
    except pcsd.Refused:
        yield "qnetd has no certificate. Run 'pcs qdevice setup model net --enable --start' there."


def is_local(address):
    try:
        candidates = socket.getaddrinfo(address, 0, type=socket.SOCK_DGRAM)
    except OSError:
        return False
    for family, kind, _, _, local_address in candidates:
        try:
            with socket.socket(family, kind) as probe:
                probe.bind(local_address)
            return True
        except OSError:
            continue
    return False


def is_default_conf(text):
    return re.search(r"(?m)^\s*cluster_name: *debian\s*$", text) and re.search(r"ring0_addr: *127\.0\.0\.1\s", text)


def other_cluster(session):
    try:
        if not is_default_conf(session.text("get_corosync_conf")):
            yield "The host already belongs to a cluster. Remove it from that cluster, or correct the design."
    except pcsd.NoAnswer:
        # pcsd reports a missing corosync.conf as an error.
        return


def require_formable(cib_file, local_conf, mode, qnetd_host, *names_and_addresses):
    addresses, hosts = dict(zip(names_and_addresses[::2], names_and_addresses[1::2])), {}
    has_sbd, is_forced = os.path.exists(sbd.ENABLE_ARGUMENTS), os.path.exists(local_conf)

    def check(name, session):
        host = hosts[name] = session.json("check_host")
        found = missing_software(host, "pacemaker", "corosync", *(["sbd"] if has_sbd else []))
        found += other_cluster(session) if is_forced else cluster_remains(host)
        if has_sbd and not found:
            # sbd opens each watchdog to list it, which can reset a host. --check must not risk that.
            watchdog = "" if mode == "--check" else watchdog_of(name)
            found += sbd_device_problems(session, watchdog, sbd_arguments("device"))
        return found

    problems = list(sbd_option_problems(cib_file))
    if not any(map(is_local, addresses.values())):
        problems.append(
            "This host is not a cluster node of the design. Run the script on " + next(iter(addresses)) + "."
        )
    problems += ask_each(addresses, check)
    problems += version_problems(hosts)
    if qnetd_host:
        problems += ask_each({qnetd_host: qnetd_host}, qnetd_problems)
    return verdict(problems)


def remote_problems(_, session):
    host = session.json("check_host")
    return missing_software(host, "pacemaker_remote") + list(cluster_remains(host))


def require_joinable(cib_file, *names):
    nodes = joining.read_nodes(cib_file)
    return verdict(ask_each({name: nodes[name].address for name in names}, remote_problems))


def require_cluster_accepts(cib_file, conf_file, is_fresh, *names):
    """Checks what pcs cannot check on a file."""
    members = corosync.take_addresses(corosync.read_conf(conf_file)) if os.path.exists(conf_file) else {}
    owners = {address: member for member, links in members.items() for address in links.values()}
    unknown = [] if is_fresh else sorted(set(members) - set(pcsd.known_hosts()))
    problems = [f"pcs is not authenticated to {member}. Run 'pcs host auth {member}'." for member in unknown]
    for name, node in joining.read_nodes(cib_file).items():
        if name in names and node.address in owners:
            problems.append(f"{name} has the address of {owners[node.address]}, {node.address}. Correct the design.")
        if name in names and node.kind == "guest" and not node.is_enabled:
            problems.append(
                f"pcs cannot add {name} while {node.resource} is disabled. Enable it, or use --keys-in-place."
            )
    return verdict(problems)
