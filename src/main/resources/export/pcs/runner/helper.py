"""The commands with which the runner reads, builds and compares configurations."""
import os
import sys

import agents
import completion
import corosync
import departure
import hosts
import joining
import leftovers
import membership
import operators
import plan
import prediction
import reliance
import removal
import renames
import retirement
import status
import unfinished
import waiting
import watchdog
import workcopy

# The result of a command is its exit status, or an error message.
COMMANDS = {
    "start": workcopy.start,
    "start-change": workcopy.start_change,
    "set-entries-aside": workcopy.set_entries_aside,
    "restore-entries": workcopy.restore_entries,
    "back": workcopy.start_from_backup,
    "changed-settings": operators.show_changed,
    "adapt-embedded": workcopy.adapt_embedded,
    "restore-agents": workcopy.restore_agents,
    "verify": workcopy.verify,
    "finish": completion.finish,
    "plan": plan.show,
    "unchanged": plan.require_unchanged,
    "advice": agents.show_short_timeouts,
    "predict": prediction.show_effects,
    "interrupted": prediction.show_interruptions,
    "announcements": prediction.show_announcements,
    "postponed": prediction.show_postponed,
    "removed": removal.show_removed,
    "leaving": removal.write_with_removed_disabled,
    "retired-nodes": retirement.show_retired,
    "unused-daemons": retirement.show_unused_daemons,
    "stages": waiting.write_stages,
    "attributes": waiting.require_attributes,
    "new-nodes": joining.show_new_nodes,
    "new-connections": joining.show_new_connections,
    "old-connections": renames.show_old_connections,
    "address-advice": renames.show_address_advice,
    "describe-node": joining.describe_node,
    "pcsd-timeout": joining.show_pcsd_timeout,
    "joining": joining.write_for_joining,
    "booted-nodes": joining.show_booted_nodes,
    "formable": hosts.require_formable,
    "joinable": hosts.require_joinable,
    "cluster-accepts": hosts.require_cluster_accepts,
    "new-watchdogs": reliance.show_new,
    "watchdogs": watchdog.require,
    "other-watchdogs": watchdog.show_others,
    "rehearse": membership.require_accepted,
    "new-host": membership.require_new_host,
    "set-node-id": corosync.set_node_id,
    "qnetd": membership.require_qnetd,
    "vacatable": departure.require_vacatable,
    "spare-vote": departure.require_spare_vote,
    "empty-nodes": departure.require_empty,
    "unlisted": departure.require_unlisted,
    "gone": departure.require_gone,
    "departed-nodes": leftovers.show_cluster_nodes,
    "corosync": corosync.show_differences,
    "inactive": status.require_inactive,
    "managed": status.require_managed,
    "unmanaged": status.show_unmanaged,
    "stopped": status.show_stopped,
    "fenced": status.show_fencing,
    "running": status.require_running,
    "awaited-restarts": unfinished.show_awaited_restarts,
    "finished": unfinished.require_finished,
}

if __name__ == "__main__":
    # Arguments are UTF-8 in every locale.
    arguments = [os.fsencode(argument).decode("utf-8", "replace") for argument in sys.argv[2:]]
    sys.exit(COMMANDS[sys.argv[1]](*arguments))
