package org.quorate.rules;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Origins;
import org.quorate.model.ClusterPart;
import org.quorate.text.Names;

/// Lists the cluster files that each rule requires. A rule is skipped when one of its files is missing.
final class RequiredInputs {

    private static final Set<String> CIB_CONCERNS = Set.of("FEN", "REM", "RES", "CAP", "OPS");
    private static final Set<String> COROSYNC_CONCERNS = Set.of("QUO", "NET");

    /// rules that judge what is written in whichever file there is
    private static final Set<String> BY_EITHER = Set.of("OPS-11", "OPS-12");
    /// rules on quorum that ask the CIB alone
    private static final Set<String> QUORUM_BY_CIB = Set.of("QUO-22", "QUO-23", "QUO-24", "QUO-27");

    /// rules of other concerns for which votes, the quorum device or corosync's options count
    private static final Set<String> BY_VOTES = Set.of("FEN-28", "FEN-29", "FEN-42", "FEN-43", "FEN-44", "NOD-10",
            "DOM-01", "DOM-03", "DOM-04", "DOM-08");

    /// rules whose findings hold whatever else the cluster has, with the parts that they need whole; other rules on the CIB need all
    private static final Map<Set<String>, Set<ClusterPart>> BY_PARTS = Map.of(
            Set.of("FEN-01", "FEN-20", "FEN-47", "QUO-22", "RES-34", "NOD-01", "NOD-12", "NOD-13", "NOD-16", "OPS-02", "OPS-03", "OPS-09",
                    "OPS-10", "OPS-15", "RES-01", "RES-12"),
            Set.of(),
            Set.of("FEN-10", "FEN-11", "FEN-12", "FEN-14", "FEN-15", "FEN-32", "FEN-57", "FEN-58", "FEN-59", "OPS-11", "RES-17", "RES-18",
                    "RES-20",
                    "RES-21"),
            Set.of(ClusterPart.PARAMETERS),
            Set.of("RES-08", "RES-25", "RES-29", "RES-30", "RES-46"), Set.of(ClusterPart.RESOURCES, ClusterPart.PARAMETERS),
            Set.of("RES-24"), Set.of(ClusterPart.PARAMETERS, ClusterPart.OPERATIONS),
            Set.of("RES-04"), Set.of(ClusterPart.RESOURCES, ClusterPart.FENCE_DEVICES, ClusterPart.PARAMETERS, ClusterPart.TAGS),
            Set.of("RES-05"), Set.of(ClusterPart.NODES, ClusterPart.RESOURCES, ClusterPart.PARAMETERS));

    /// the other rules for which it counts that an operation is not there
    private static final Set<String> BY_OPERATIONS = Set.of("RES-14", "RES-60", "FEN-54", "FEN-55");

    /// rules on the CIB that would take a cluster whose nodes are not known for one that has none
    private static final Set<String> BY_NODES =
            Set.of("FEN-05", "FEN-09", "FEN-21", "FEN-60", "OPS-12", "REM-24", "RES-05", "RES-06", "RES-16",
                    "RES-22", "RES-38");

    private RequiredInputs() {
    }

    static Optional<String> lacking(Rule rule, Facts facts) {
        Origins origins = facts.origins();
        String concern = rule.id().split("-", 2)[0];
        boolean cib = CIB_CONCERNS.contains(concern) && !BY_EITHER.contains(rule.id()) || QUORUM_BY_CIB.contains(rule.id());
        boolean corosync = COROSYNC_CONCERNS.contains(concern) && !cib || BY_VOTES.contains(rule.id());
        if (corosync && !origins.corosync()) {
            return Optional.of("What corosync.conf says is not known.");
        }
        List<ClusterPart> unknown = facts.topology().cluster().unknown();
        if (!unknown.isEmpty()) {
            boolean byCorosyncAlone = COROSYNC_CONCERNS.contains(concern) && !cib;
            // one sentence for all rules, so that it is said once
            List<String> lacked = unknown.stream().filter(ClusterPart::steers).map(ClusterPart::words).toList();
            return unknown.stream().filter(part -> needs(rule, byCorosyncAlone, part))
                    // Checker tries possible values instead
                    .filter(part -> part != ClusterPart.NODE_ATTRIBUTES || unknown.contains(ClusterPart.NODES))
                    .filter(part -> part != ClusterPart.NODES || !judgesWithoutNodes(rule, facts)).findAny()
                    .map(_ -> "The cluster's %s are not known.".formatted(Names.listed(lacked, lacked.size())));
        }
        if (concern.equals("QUO") && origins.lacksNodeList(facts.topology())) {
            return Optional.of("corosync.conf has no list of nodes, and what the CIB says is not known.");
        }
        return cib && !origins.cib() ? Optional.of("What the CIB says is not known.") : Optional.empty();
    }

    /// Where no node is named at all, most rules on resources and devices still find only what holds on any nodes.
    private static boolean judgesWithoutNodes(Rule rule, Facts facts) {
        return facts.nodes().clusterNodes().isEmpty()
                && (QUORUM_BY_CIB.contains(rule.id()) || CIB_CONCERNS.contains(rule.id().split("-", 2)[0]))
                && !BY_NODES.contains(rule.id());
    }

    private static boolean needs(Rule rule, boolean byCorosyncAlone, ClusterPart part) {
        return byCorosyncAlone ? part == ClusterPart.NODES || part == ClusterPart.QUORUM_DEVICES && rule.id().startsWith("QUO")
                : BY_PARTS.entrySet().stream().filter(entry -> entry.getKey().contains(rule.id())).findAny()
                        .map(entry -> entry.getValue().contains(part))
                        .orElse(part == ClusterPart.OPERATIONS ? BY_OPERATIONS.contains(rule.id()) : part.steers());
    }
}
