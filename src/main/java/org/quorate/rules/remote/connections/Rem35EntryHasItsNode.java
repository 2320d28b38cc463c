package org.quorate.rules.remote.connections;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

/// Finds the node entries that belong to no remote node, guest node or bundle.
final class Rem35EntryHasItsNode extends BuiltInRule {

    Rem35EntryHasItsNode() {
        super(declare("REM-35"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(RemoteNodeEntry.class).filter(entry -> !isNode(facts, entry.name()) && !isReplica(facts, entry.name()))
                .map(entry -> Problem.of("The node entry %s belongs to no remote or guest node.".formatted(entry.name()), entry.id())
                        .because("Its settings have no effect, but a new node with that name would inherit them.")
                        .choice(Remedy.remove(entry)));
    }

    /// Pacemaker ignores the case of node names.
    private static boolean isNode(Facts facts, String name) {
        return facts.nodes().find(name).isPresent() || facts.nodes().all().stream().anyMatch(node -> node.name().equalsIgnoreCase(name));
    }

    /// The entry of a replica is also of use after the number of replicas is raised again.
    private static boolean isReplica(Facts facts, String name) {
        return facts.topology().all(Bundle.class).anyMatch(bundle -> name.matches(Pattern.quote(bundle.name()) + "-\\d+"));
    }
}
