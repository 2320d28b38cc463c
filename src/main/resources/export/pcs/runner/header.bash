# ----------------------------------------------------------------------------------------------------------------------
# Quorate's runner for guarded pcs scripts and change scripts. It is the same for every design and every target.
# Start reading at main. Only form_cluster, join_nodes, push_commands, push, vacate, set_node_id and
# forget_cluster_nodes change hosts or the cluster.
# It needs bash 4.4, and Python 3.6 with its standard library.
#
# The script of a design defines:
#   CLUSTER, PCS       the name of the cluster, and the version of pcs that the commands are written for
#   BUILD              pcs or cib: whether configuration consists of pcs commands or of one CIB
#   PHASES             the phases that the design has
#   NODES              the id and the name of each cluster node
#   SECRETS            the names of the variables that hold secrets
#   HARMLESS           the parameters of the design that hold no password, so a plan can show their present values
#   FORCED             a sentence for each pcs command that needs --force
#   configuration      builds the work copy by calling heading, new, new_xml or new_cib
# If the design specifies the addresses of its nodes, the script also defines:
#   HOSTS, ADDRESSES   the hosts that pcs needs access to, and the address of each cluster node
#   QNETD_HOST         the server of the quorum device, or nothing
#   MANUAL_OPTIONS     the values of corosync.conf that pcs cannot set
#   auth, form         give pcs access to the hosts, and create the cluster
# If the script contains several stages, it also defines:
#   LATER_STAGES       one resource that each stage after the first adds
# A change script sets BUILD=change. Its configuration edits a copy of the present one, and can also call replace_xml
# and drop_xml. Instead of PCS, PHASES, NODES and FORCED, it defines:
#   FUNCTIONS          the functions that can be called, in order; the runner provides build, push, verify and back
#   HIDDEN             the names of the parameters that hold a secret in the old or the new design
#   RENAMED            the kind, the old name and the new name of each renamed remote node, guest node and resource
#   REMOVED_NODES      the nodes of every kind that the old version has and the new one lacks
#   NEW_NODES          the cluster nodes that join
#   PAUSED             the resources that manual steps disable before the push, and enable after it
#   ENDED              the settings of operators that the runner does not keep, such as "node birch standby"
#   for_joining        if cluster nodes join: the commands that must be applied first
#   after_removal      if cluster nodes leave after the push: the commands that delete their fencing
# If the user's profile describes agents that write node attributes, it also defines:
#   OWN_WRITERS        further lines for attribute-writers.txt

# shellcheck shell=bash

if [[ ${BUILD-} != change ]] && ! declare -F configuration >/dev/null; then
    echo "This file is the runner of Quorate's pcs scripts. Run the script of a design instead." >&2
    exit 2
fi
