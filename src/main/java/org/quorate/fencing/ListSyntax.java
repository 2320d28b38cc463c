package org.quorate.fencing;

import java.util.regex.Pattern;

/// The syntax of a parameter that names nodes.
///
/// Source: Pacemaker lib/fencing/st_client.c (`parse_list_line`), daemons/fenced/fenced_commands.c (`build_port_aliases`);
/// cluster-glue lib/plugins/stonith/external (`gethosts` of each plugin)
enum ListSyntax {
    /// `node1,node2`. Pacemaker ignores an entry from its first special character on, even from a line break.
    HOST_LIST(",", "", "[^ \\t,;]+", "([\\w.-]+)().*"),
    /// `node1:1,2;node2=3`. Pacemaker takes the name from between the last two colons.
    HOST_MAP(";", ":", "(?:\\\\.|[^; \\t])++", "(?:.*[:=])??([^:=]+)(?<!\\\\)[:=]((?:\\\\.|[^:=])++)"),
    /// `node1:5s;node2:0`. A delay for all nodes has no entries.
    DELAYS(";", ":", "[^\\s;]+", "([^:]+):(.*)"),
    /// `node1 node2`
    NAMES(" ", "", "[^\\s,;]+", "(.+)()"),
    /// `node1:vm1 node2`
    NODE_COLON_VM(" ", ":", "[^\\s,]+", "([^:]+):?(.*)"),
    /// `node1=VM 1;node2`
    NODE_EQUALS_VM(";", "=", "[^;]+", "([^=]+)=?(.*)");

    final String separator;
    /// The sign between a node and its port. Empty: entries have no ports.
    final String portSign;
    final Pattern entry;
    /// Splits a valid entry into the node and the port.
    final Pattern parts;

    ListSyntax(String separator, String portSign, String entry, String parts) {
        this.separator = separator;
        this.portSign = portSign;
        this.entry = Pattern.compile(entry, Pattern.DOTALL);
        this.parts = Pattern.compile(parts, Pattern.DOTALL);
    }

    boolean hasPorts() {
        return !portSign.isEmpty();
    }
}
