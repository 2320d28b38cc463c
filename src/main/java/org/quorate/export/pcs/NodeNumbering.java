package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.export.pcs.command.ShellQuoting;

/// Gives cluster nodes the ids of the design. pcs takes the lowest free id for a new node, and has no option for another.
///
/// Source: pcs 0.11.5 lib/corosync/config_facade.py (`add_nodes`)
///
/// @param corrections the ids that the script sets before a new node first starts
/// @param edits       for the new nodes whose id is free only after the cluster has stopped
record NodeNumbering(Map<String, String> corrections, List<Command> edits) {

    private static final Pattern SETTING = Pattern.compile("node (.*) nodeid");
    private static final String CIB_FILE = "/var/lib/pacemaker/cib/cib.xml";

    /// Returns the id of each node that has one.
    ///
    /// @param conf the values of a corosync.conf
    static Map<String, String> idsIn(Map<String, String> conf) {
        Map<String, String> ids = new LinkedHashMap<>();
        conf.forEach((setting, value) -> nodeOf(setting).ifPresent(node -> ids.put(node, value)));
        return ids;
    }

    private static Optional<String> nodeOf(String setting) {
        return Optional.of(SETTING.matcher(setting)).filter(Matcher::matches).map(matcher -> matcher.group(1));
    }

    /// @param taken   the ids in corosync.conf when the first node joins
    /// @param joining in the order in which they join
    static NodeNumbering of(Collection<String> taken, Collection<String> joining, Map<String, String> wanted) {
        Set<String> used = new HashSet<>(taken);
        Map<String, String> corrections = new LinkedHashMap<>();
        List<Command> edits = new ArrayList<>();
        for (String node : joining) {
            String byPcs = lowestFree(used);
            String id = wanted.getOrDefault(node, byPcs);
            if (!used.add(id)) {
                edits.add(new Command(false, true, List.of("node %s nodeid=%s".formatted(node, id)), byPcs));
                used.add(byPcs);
            } else if (!id.equals(byPcs)) {
                corrections.put(node, id);
            }
        }
        return new NodeNumbering(corrections, edits);
    }

    private static String lowestFree(Set<String> used) {
        int id = 1;
        while (used.contains(Integer.toString(id))) {
            id++;
        }
        return Integer.toString(id);
    }

    static boolean changesId(Command edit) {
        return edit.byHand() && nodeOf(edit.words().getFirst().split("=", 2)[0]).isPresent();
    }

    /// Pacemaker stores a node's attributes and utilization under its id, so they would go to another node, or be deleted. The step
    /// changes the CIB before the cluster starts. It also renames the sets, because Pacemaker derives the id of a new set from the node's.
    static Optional<ManualStep> movingAttributes(List<Command> edits) {
        List<String> script = new ArrayList<>();
        for (Command edit : edits.stream().filter(NodeNumbering::changesId).toList()) {
            String[] pair = edit.words().getFirst().split("=", 2);
            if (pair[1].matches("\\d+")) {
                String name = nodeOf(pair[0]).orElseThrow().replaceAll("[^\\p{Alnum}_-]", ".");
                script.add("/<node .*uname=\"%s\"/s/ id=\"[^\"]*\"/ id=\"%s\"/".formatted(name, pair[1]));
                if (edit.now().matches("\\d+")) {
                    script.add("s/( id(-ref)?=\"nodes-)%s\\b/\\1@%s/".formatted(edit.now(), pair[1]));
                }
            }
        }
        if (script.isEmpty()) {
            return Optional.empty();
        }
        script.add("s/\"nodes-@/\"nodes-/");
        return Optional.of(ManualStep.before(("On every node that has a CIB, move the node attributes and utilization to the new ids: "
                + "(export CIB_file=%s; cibadmin --query --scope nodes | sed -E %s | cibadmin --replace --scope nodes --xml-pipe)")
                .formatted(CIB_FILE, ShellQuoting.word(String.join("; ", script)))));
    }
}
