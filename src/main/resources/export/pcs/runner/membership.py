"""Finds, before the first change, the reasons for which pcs would refuse to change nodes, links or the quorum device.

Source: pcs 0.11.5, lib/commands/cluster.py and quorum.py, lib/corosync/config_validators.py, lib/sbd.py
"""
import os
import socket

import cib
import corosync
import hosts
import joining
import pcsd
import sbd
from masking import printable
from runtime import TRUE

TITLE = "This function would fail, because:"
START_AGAIN = "Create the script again from the cluster's files."
CONNECT_TIMEOUT = 3


def is_set(configuration, name):
    return any(value.lower() in TRUE for value in sbd.properties(configuration, [name]))


def values_of(words, option):
    return [word.partition("=")[2] for word in words if word.startswith(option + "=")]


def resolving_problems(addresses):
    for address in addresses:
        try:
            socket.getaddrinfo(address, None)
        except (OSError, UnicodeError):
            yield f"{address} cannot be resolved here. Correct the design, or the name service."


def ask(name, check, is_required=False):
    """Returns the problems that check(session) finds on a host to which pcs has logged in."""
    destination = pcsd.destination(name)
    if not destination:
        unchecked = f"{name} was not checked, because {pcsd.KNOWN_HOSTS} has no address for it."
        if is_required:
            return [unchecked]
        print(printable("Warning: " + unchecked))
        return []
    try:
        return [f"{name}: {problem}" for problem in check(pcsd.Session(name, *destination))]
    except (pcsd.NoAnswer, KeyError) as error:
        return [f"{name} cannot be checked: {error}. Look at pcsd there."]


class Rehearsal:
    """Follows the nodes and the quorum device through the commands. Each method yields the problems of one command."""

    def __init__(self, conf_file, cib_file, is_running):
        self.options = corosync.read_conf(conf_file)
        self.nodes = corosync.take_addresses(self.options)
        self.has_device = any(map(corosync.is_device_option, self.options))
        self.cib_file, self.is_running = cib_file, is_running

    def has_property(self, name):
        return is_set(cib.read_configuration(self.cib_file), name)

    def tie_breaker_problems(self):
        if self.has_device or len(self.nodes) % 2 or corosync.is_on(self.options, "quorum auto_tie_breaker"):
            return
        has_disks = dict(sbd.read_assignments(*sbd.FILES)).get("SBD_DEVICE")
        if self.nodes and self.is_running and self.has_property("have-watchdog") and not has_disks:
            yield (
                f"Watchdog-only SBD needs auto_tie_breaker for {len(self.nodes)} nodes, "
                f"and pcs sets it only in a stopped cluster. {START_AGAIN}"
            )

    def taken_addresses(self, name, addresses):
        owners = {address: node for node, links in self.nodes.items() for address in links.values()}
        for address in addresses:
            if owners.get(address, name) != name:
                yield f"{name} would get the address of {owners[address]}, {address}. Run the functions in their order."

    def add_node(self, name, *words):
        addresses = values_of(words, "addr")
        if name in self.nodes:
            yield f"{name} is already a cluster node. {START_AGAIN}"
            return
        links = {len(each) for each in self.nodes.values()} - {len(addresses)}
        if links:
            yield f"The cluster has {max(links)} links, but {name} has {len(addresses)}. Give it an address on each."
        yield from self.taken_addresses(name, addresses)
        for other, node in joining.read_nodes(self.cib_file).items():
            if other == name or node.address in addresses:
                yield f"{name} has the name or the address of the {node.kind} node {other}. Remove that node first."
        # --force would also take a host out of another cluster.
        yield from ask(name, lambda session: self.host_problems(session, words), "--force" in words)
        if self.nodes:
            self.nodes[name] = dict(enumerate(addresses))
        yield from self.tie_breaker_problems()

    def host_problems(self, session, words):
        has_sbd = self.has_property("have-watchdog")
        host = session.json("check_host")
        problems = hosts.missing_software(host, "pacemaker", "corosync", *(["sbd"] if has_sbd else []))
        problems += hosts.cluster_remains(host)
        if has_sbd and not problems:
            watchdogs = values_of(words, "watchdog") or [sbd.DEFAULTS["SBD_WATCHDOG_DEV"]]
            problems += hosts.sbd_device_problems(session, watchdogs[-1], values_of(words, "device"))
        return problems + list(resolving_problems(values_of(words, "addr")))

    def remove_nodes(self, *names):
        for name in names:
            if self.nodes and self.nodes.pop(name, None) is None:
                yield f"{name} is not a cluster node. {START_AGAIN}"
        yield from self.tie_breaker_problems()

    def add_device(self, *_):
        excluded = [key.split()[-1] for key in corosync.EXCLUDED_BY_DEVICE if corosync.is_on(self.options, key)]
        if excluded and self.is_running:
            yield f"pcs replaces {', '.join(excluded)} with a quorum device only in a stopped cluster. {START_AGAIN}"
        self.has_device = True

    def remove_device(self):
        self.has_device = False
        yield from self.tie_breaker_problems()

    def change_link(self, *words):
        assignments = words[: words.index("options")] if "options" in words else words
        for name, _, address in (word.partition("=") for word in assignments):
            if address:
                yield from resolving_problems([address])

    def problems(self, words):
        method = {
            "cluster node add": self.add_node,
            "cluster node remove": self.remove_nodes,
            "cluster link add": self.change_link,
            "cluster link update": self.change_link,
            "quorum device add": self.add_device,
            "quorum device remove": self.remove_device,
        }.get(" ".join(words[:3]))
        return list(method(*words[3:])) if method else []


def read_commands(file):
    """Each word ends with a NUL, and each command with another. Options before "--" move to the end."""
    with open(file, encoding="utf-8", errors="replace") as text:
        commands = [command.split("\0") for command in text.read().split("\0\0") if command]
    for words in commands:
        end = words.index("--") if "--" in words else None
        yield words if end is None else words[end + 1 :] + words[:end]


def require_accepted(commands_file, conf_file, cib_file, state):
    rehearsal = Rehearsal(conf_file, cib_file, state == "running")
    return hosts.verdict([each for words in read_commands(commands_file) for each in rehearsal.problems(words)], TITLE)


def require_new_host(cib_file, name, *words):
    rehearsal = Rehearsal(os.devnull, cib_file, True)
    problems = ask(name, lambda session: rehearsal.host_problems(session, words))
    return hosts.verdict(problems, "join would fail, because:")


def require_qnetd(host, port):
    def check(session):
        yield from hosts.qnetd_problems(host, session)
        try:
            socket.create_connection((host, port), CONNECT_TIMEOUT).close()
        except OSError:
            yield f"qnetd does not answer on port {port}. Start corosync-qnetd there, and open the port."

    return hosts.verdict(ask(host, check), TITLE)
