package org.quorate.export.pcs;

import static org.quorate.export.pcs.CorosyncChange.JOIN;
import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsPlan.Watchdogs;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.FencingLevel.NodeTarget;

/// The function `join` of a change script. One push of what [JoiningNodesDesign] need, then the nodes one by one.
///
/// @param parts   of that push
/// @param entries the steps that give a file the nodes, as a cluster gets them when they join
record JoinText(List<Part> parts, List<Step> entries, CorosyncChange change, Spelling spelling) {

    /// pcs refuses a fencing level for a node that has not joined yet, so these levels are added with cibadmin.
    static List<Part> withLevelsAsXml(List<Part> parts, Side design, Set<String> joining) {
        Map<List<ElementId>, List<Step>> inserts = design.topology().all(FencingLevel.class)
                .filter(level -> level.target() instanceof NodeTarget(String node) && joining.contains(node))
                .collect(Collectors.toMap(level -> List.of(level.id()), level -> design.pieces().insert("fencing-topology", level.name(),
                        "a fencing level of a node that has not joined", List.of(level.id()))));
        return parts.stream().map(part -> !part.section().equals("fencing-topology") ? part
                : part.withSteps(part.steps().stream().flatMap(step -> inserts.getOrDefault(step.from(), List.of(step)).stream()).toList()))
                .toList();
    }

    void write(ScriptText text) {
        text.lines("\nfor_joining() {");
        text.parts(parts, spelling, INDENTATION);
        text.line("}");
        text.function(CorosyncText.commandsOf(JOIN), () -> writeCommands(text));
        CorosyncText corosync = new CorosyncText(change, text, spelling);
        text.lines("\n" + JOIN + "() {");
        List<String> replaced = change.takeovers().stream().map(Departure.Takeover::old).distinct().toList();
        text.inside(replaced.isEmpty() ? List.of() : spelling.command("require_shut_down", replaced));
        change.joining().forEach((name, addresses) -> text.inside(spelling.command("log_in", List.of(name, "addr=" + addresses
                .getFirst()))));
        if (!change.commandsOf(JOIN).isEmpty()) {
            corosync.requireUntouched();
        }
        corosync.checks(JOIN, true, change.joinsStopped());
        text.line(INDENTATION + "prepare_for_joining");
        if (change.joinsStopped()) {
            corosync.whileStopped(JOIN);
        } else {
            corosync.ifStopped("Stopped while nodes were joining. Add the missing ones with the pcs commands of join_commands.");
            text.line(INDENTATION + CorosyncText.commandsOf(JOIN));
            corosync.ifStopped(
                    "The new nodes are in corosync.conf. Once they are online, finish with a new script from the cluster's files.");
            text.line(INDENTATION + "retry have_joined");
        }
        text.lines(INDENTATION + "echo \"No resources run on the new nodes until the push.\"\n}");
    }

    private void writeCommands(ScriptText text) {
        change.commandsOf(JOIN).forEach(new CorosyncText(change, text, spelling)::write);
        if (change.joinsStopped()) {
            text.line(INDENTATION
                    + "# " + CorosyncText.WHY_FORCED + " join checks the hosts first.");
        }
        for (String name : change.joining().keySet()) {
            List<String> add = Stream.concat(Stream.of("cluster", "node", "add"), nodeWords(name, change).stream()).toList();
            List<String> numbering = change.correctedId(name).map(id -> spelling.command("set_node_id", List.of(name, id))).orElse(List
                    .of());
            if (change.joinsStopped()) {
                text.inside(spelling.command("pcs", add, List.of("--enable", "--force")));
                text.inside(numbering);
            } else {
                text.inside(change.start().newNode(name, add, numbering, spelling));
            }
        }
        if (change.joinsStopped() && change.leavesTieBreakerBehind() && change.sbd().isEmpty() && !change.leavesLast()) {
            text.line(INDENTATION + StopSteps.CLEAR_TIE_BREAKER);
        }
    }

    /// Returns the name, addresses and SBD devices of a new node, as `pcs cluster node add` takes them.
    static List<String> nodeWords(String name, CorosyncChange change) {
        List<String> addresses = change.joining().getOrDefault(name, List.of()).stream().map(address -> "addr=" + address).toList();
        return Stream.of(List.of(name), addresses, watchdogs(name, change)).flatMap(List::stream).toList();
    }

    /// pcs wants to be told the watchdog and the disks of a node that joins a cluster with SBD.
    private static List<String> watchdogs(String node, CorosyncChange change) {
        List<String> sbd = change.sbdOfNewNodes().map(Watchdogs::enable).orElse(List.of());
        return sbd.stream().map(word -> word.endsWith("@" + node) ? word.substring(0, word.lastIndexOf('@')) : word)
                .filter(word -> word.startsWith("device=") || word.startsWith("watchdog=") && !word.contains("@")).toList();
    }

    /// For the beginning of `configuration`, so that a reviewer can run `build` before the nodes have joined.
    void catchUp(ScriptText text) {
        text.line(INDENTATION + "if ! has_joining_rule new.xml; then");
        text.parts(List.of(new Part("nodes", "Preview before the join: applied only to the copy", entries)), spelling,
                INDENTATION.repeat(2));
        text.lines(INDENTATION.repeat(2) + "for_joining\n" + INDENTATION + "fi");
    }
}
