"""Verifies the watchdog, its timeout and sbd on remote nodes. It never opens a watchdog device."""
import re
import subprocess

import pcsd
import reliance
import sbd
from masking import printable

FAILED, UNKNOWN = "failed", "not verified"
SSH = ["ssh", "-o", "BatchMode=yes", "-o", "ConnectTimeout=10"]
SSH_TIMEOUT = 60
# Runs on the remote node, and needs no privileges. It reads the settings as text, as systemd does.
PROBE = r"""
file=/etc/sysconfig/sbd
[ -e $file ] || file=/etc/default/sbd
[ ! -e $file ] || cat $file || exit
echo
device=$(sed -n 's/^\s*SBD_WATCHDOG_DEV\s*=//p' $file | tail -n 1 | tr -d "\"' ")
device=$(readlink -f -- "${device:-/dev/watchdog}")
[ -c "$device" ] && echo "device=$device"
[ $file -nt /run/sbd.pid ] && [ -e /run/sbd.pid ] && echo edited=yes
(PATH=$PATH:/usr/sbin:/sbin && command -v sbd >/dev/null) || echo installed=no
echo "enabled=$(systemctl is-enabled sbd_remote)"
echo "sbd=$(systemctl is-active sbd_remote)"
echo "pacemaker=$(systemctl is-active pacemaker_remote)"
echo "host=$(uname -n)"
"""


def ask_ssh(node):
    """Returns the values of PROBE, or only an error. ssh may know the host by its address or by its name."""
    by_name = ["-o", "HostName=" + node.address, "-o", "HostKeyAlias=" + node.name, "--", node.name]
    pipes = {"input": PROBE.encode(), "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    for target in (["--", node.address], by_name):
        try:
            result = subprocess.run(SSH + target + ["sh"], timeout=SSH_TIMEOUT, **pipes)
        except OSError:
            return {"error": "ssh is not installed here"}
        except subprocess.TimeoutExpired:
            return {"error": f"no answer within {SSH_TIMEOUT} s"}
        values = sbd.with_defaults(sbd.assignments(result.stdout.decode("utf-8", "replace")))
        if result.returncode == 0 and "host" in values and "sbd" in values:
            return values
    return {"error": result.stderr.decode("utf-8", "replace").strip().split("\n")[-1] or "incomplete answer"}


def ask_pcsd(node):
    """pcsd knows the package and the settings, but not sbd_remote. It can prove a failure, but no success."""
    try:
        session = pcsd.Session(node.name, node.address)
        if not session.json("check_sbd", watchdog="", device_list="[]")["sbd"]["installed"]:
            return {"installed": "no"}
        return sbd.with_defaults(sbd.assignments(session.text("get_sbd_config")))
    except (pcsd.NoAnswer, KeyError):
        return {}


def longest_timeout(node):
    """sbd needs time to notice a failure, so only the cluster nodes' own value may exceed half of the wait."""
    return max(node.wait / 2, sbd.cluster_timeout() if sbd.cluster_timeout() < node.wait else 0)


def setting_problems(node, values):
    timeout, longest = sbd.seconds(values["SBD_WATCHDOG_TIMEOUT"]), longest_timeout(node)
    if "SBD_DEVICE" in values:
        yield UNKNOWN, "SBD_DEVICE is set, so the header of that disk specifies the timeout."
    elif not timeout or timeout > longest:
        yield FAILED, f"SBD_WATCHDOG_TIMEOUT is {values['SBD_WATCHDOG_TIMEOUT']}. Set it to 1 to {longest:g} seconds."
    if values["SBD_PACEMAKER"].lower() in reliance.FALSE:
        yield FAILED, "sbd ignores the loss of the cluster. Set SBD_PACEMAKER=yes."
    if values["SBD_WATCHDOG_DEV"] == "/dev/null" or values.get("SBD_WATCHDOG", "").lower() in reliance.FALSE:
        yield FAILED, "The settings of sbd disable the watchdog. Correct SBD_WATCHDOG_DEV or SBD_WATCHDOG."
    if re.sub(r"-n\s*\S+|-v+", "", values.get("SBD_OPTS", "")).strip():
        yield UNKNOWN, f"SBD_OPTS ({values['SBD_OPTS']}) may override the settings."


def host_problems(node, values, has_joined):
    if not values.get("device", "").startswith("/dev/watchdog"):
        yield FAILED, f"There is no watchdog at {values['SBD_WATCHDOG_DEV']}. Load its driver, or set SBD_WATCHDOG_DEV."
    if values.get("enabled") != "enabled":
        yield FAILED, "sbd_remote is not enabled. Run 'systemctl enable sbd_remote' there."
    if values["sbd"] != "active" and (has_joined or values.get("pacemaker") == "active"):
        yield FAILED, "sbd_remote is not running. Disable the node's connection resource, and restart pacemaker_remote."
    if values["sbd"] == "active" and "edited" in values:
        yield UNKNOWN, "The settings have changed since sbd started."
    name = (re.findall(r"-n\s*(\S+)", values.get("SBD_OPTS", "")) or [values["host"]])[-1]
    if name.lower() != node.name.lower():
        yield UNKNOWN, f'sbd knows this node as {name}. Set SBD_OPTS="-n {node.name}".'


def problems(node, values, has_joined):
    if values.get("installed") == "no":
        yield FAILED, "sbd is not installed. Install it, and run 'systemctl enable sbd_remote' there."
        return
    if "SBD_WATCHDOG_TIMEOUT" in values:
        yield from setting_problems(node, values)
    if "error" in values:
        yield UNKNOWN, f"Cannot read the state of sbd_remote with 'ssh {node.address}': {values['error']}"
    else:
        yield from host_problems(node, values, has_joined)


def describe(node, values):
    if "SBD_WATCHDOG_TIMEOUT" in values:
        yield "Found SBD_WATCHDOG_DEV={SBD_WATCHDOG_DEV}, SBD_WATCHDOG_TIMEOUT={SBD_WATCHDOG_TIMEOUT}.".format(**values)
    if "sbd" in values:
        yield f"sbd_remote is {values.get('enabled', 'missing')} and {values['sbd']}."
    yield (
        f"Pacemaker assumes {node.name} fenced after {node.wait:g} s, which allows a timeout of at most "
        f"{longest_timeout(node):g} s. The cluster nodes use {sbd.cluster_timeout():g} s."
    )


def inspect(node):
    values = ask_ssh(node)
    return {**ask_pcsd(node), **values} if "error" in values else values


def report(nodes, has_joined=False):
    """Prints the result for each node, and returns {name: verdict}."""
    verdicts = {}
    for node, values in zip(nodes, pcsd.in_parallel(inspect, nodes)):
        found = list(problems(node, values, has_joined))
        verdicts[node.name] = next((kind for kind in (FAILED, UNKNOWN) if kind in dict(found)), "verified")
        if found:
            pcsd.note_warning()
        print(f"Watchdog check of {node.name}: {verdicts[node.name]}")
        for line in ["  ! " + text for _, text in found] + ["    " + text for text in describe(node, values)]:
            print(printable(line))
    return verdicts


def require(file, stage, unverified_file, *names):
    """Fails if a check fails, and lists the nodes that could not be verified in a file."""
    verdicts = report([node for node in reliance.read(file) if node.name in names], stage == "joined")
    with open(unverified_file, "w", encoding="utf-8") as unverified:
        unverified.writelines(name + "\n" for name, verdict in verdicts.items() if verdict == UNKNOWN)
    if FAILED in verdicts.values():
        print("Without working watchdog fencing, the resources of a lost node can run twice. Correct the failed items.")
        return 1
    return None


def show_others(file, *except_names):
    report([node for node in reliance.read(file) if node.name not in except_names])
