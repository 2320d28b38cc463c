"""Builds bridges and cables in an empty network namespace, and sends packets between the bridges.

The argument is a file with these lines, in this order. Bridges and cables are numbered from 0.

    bridges COUNT
    cable BRIDGE ISOLATED BRIDGE ISOLATED    "on": no packet passes between this port and other isolated ports of the bridge
    packet SOURCE DESTINATION
    round CABLE...                           the cables that are down

Prints one line for each round, with 1 for each packet that arrived and 0 for each that did not.
"""

import contextlib
import errno
import json
import os
import socket
import subprocess
import sys

EXPERIMENTAL_ETHERTYPE = 0x88B5
SOL_PACKET, PACKET_QDISC_BYPASS = 263, 20
DISABLED, FORWARDING = 0, 3


def batch(program, commands):
    subprocess.run([program, "-batch", "-"], input="".join(line + "\n" for line in commands), text=True, check=True)


def links(*selector):
    return json.loads(subprocess.check_output(["ip", "-json", "-brief", "link", "show", *selector]))


def mac(bridge):
    return b"\x02" + int(bridge).to_bytes(5, "big")


def build(bridges, cables):
    commands = ["link set dev lo up"]
    for number in range(bridges):
        commands.append(f"link add name br{number} address {mac(number).hex(':')} up type bridge mcast_snooping 0")
    for number, cable in enumerate(cables):
        commands.append(f"link add name a{number} type veth peer name b{number}")
        for port, (bridge, isolated) in ((f"a{number}", cable[:2]), (f"b{number}", cable[2:])):
            commands.append(f"link set dev {port} master br{bridge}")
            commands.append(f"link set dev {port} type bridge_slave learning off isolated {isolated}")
            commands.append(f"link set dev {port} up")
    with contextlib.suppress(FileNotFoundError), open("/proc/sys/net/ipv6/conf/default/disable_ipv6", "w") as setting:
        setting.write("1")
    batch("ip", commands)
    while any(link["operstate"] != "UP" for link in links("type", "veth") if link):
        os.sched_yield()


def set_state(cables, state):
    """Changes the state of the ports, which takes effect at once. The kernel would report a carrier change later."""
    batch("bridge", (f"link set dev {end}{cable} state {state}" for cable in cables for end in "ab"))


def receive(wire):
    """Returns the interface and content of each packet that arrives before a marker, which is sent now."""
    wire.sendto(b"marker", ("lo", EXPERIMENTAL_ETHERTYPE, 0, 0, bytes(6)))
    received = set()
    while True:
        content, (interface, *_) = wire.recvfrom(64)
        if interface == "lo":
            return received
        received.add((interface, content))


def send(wire, packets, most_hops):
    received = set()
    for source, destination in packets:
        try:
            wire.sendto(source.encode(), (f"br{source}", EXPERIMENTAL_ETHERTYPE, 0, 0, mac(destination)))
        except OSError as failure:
            if failure.errno != errno.ENOBUFS:  # a bridge without a working port has no carrier
                raise
        received |= receive(wire)
    # One CPU has one receive queue. Each marker that passes it moves all other packets a hop, so no timeout is needed.
    for _ in range(most_hops):
        received |= receive(wire)
    return "".join(str(int((f"br{destination}", source.encode()) in received)) for source, destination in packets)


def main():
    if any("UP" in link["flags"] for link in links()):
        sys.exit("This network namespace is in use. Run the script with unshare --net.")
    plan = {"bridges": [], "cable": [], "packet": [], "round": []}
    with open(sys.argv[1]) as lines:
        for kind, *words in map(str.split, lines):
            plan[kind].append(words)
    build(int(plan["bridges"][0][0]), plan["cable"])
    os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(EXPERIMENTAL_ETHERTYPE)) as wire:
        wire.setsockopt(SOL_PACKET, PACKET_QDISC_BYPASS, 1)
        wire.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 22)
        for down in plan["round"]:
            set_state(down, DISABLED)
            print(send(wire, plan["packet"], len(plan["cable"])))
            set_state(down, FORWARDING)


main()
