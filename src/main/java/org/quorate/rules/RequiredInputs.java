package org.quorate.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Origins;
import org.quorate.model.ClusterPart;
import org.quorate.text.Names;

/// Lists the files and parts of a cluster that a rule requires. The rule is skipped when one of them is unknown.
public final class RequiredInputs {

    private static final Set<ClusterPart> USUAL_PARTS = Stream.of(ClusterPart.values())
            .filter(ClusterPart::steers).collect(Collectors.toUnmodifiableSet());

    /// For a rule about single values, which are wrong whatever else the cluster has.
    public static final RequiredInputs NONE = new RequiredInputs(Set.of(), Set.of());
    /// For a rule that checks whichever file there is.
    public static final RequiredInputs ANY_FILE = new RequiredInputs(Set.of(Need.NODES), USUAL_PARTS);
    /// For a rule about resources, constraints, properties or fence devices. It also runs if the files name no node at all.
    public static final RequiredInputs CIB = new RequiredInputs(Set.of(Need.CIB), USUAL_PARTS);
    /// For a rule about corosync's options and addresses.
    public static final RequiredInputs COROSYNC = new RequiredInputs(Set.of(Need.COROSYNC, Need.NODES), Set.of(ClusterPart.NODES));
    /// For a rule that counts votes.
    public static final RequiredInputs VOTES = COROSYNC.and(ClusterPart.QUORUM_DEVICES).andNodeList();

    private enum Need { CIB, COROSYNC, NODES, NODE_LIST }

    private final Set<Need> needs;
    private final Set<ClusterPart> parts;

    private RequiredInputs(Set<Need> needs, Set<ClusterPart> parts) {
        this.needs = needs;
        this.parts = parts;
    }

    /// Returns the default for a rule.
    static RequiredInputs ofConcern(String concern) {
        return switch (concern) {
            case "FEN", "REM", "RES", "CAP", "OPS" -> CIB;
            case "QUO" -> VOTES;
            case "NET" -> COROSYNC;
            default -> ANY_FILE;
        };
    }

    /// For a rule whose findings hold whatever else the cluster has: only these parts must be complete.
    public RequiredInputs only(ClusterPart... complete) {
        return new RequiredInputs(needs, Set.of(complete));
    }

    public RequiredInputs and(ClusterPart part) {
        return new RequiredInputs(needs, plus(parts, part));
    }

    public RequiredInputs andCorosync() {
        return new RequiredInputs(plus(needs, Need.COROSYNC), parts);
    }

    /// For a rule that would mistake unknown nodes for no nodes.
    public RequiredInputs andNodes() {
        return new RequiredInputs(plus(needs, Need.NODES), parts);
    }

    /// For a rule that counts nodes: corosync.conf must list them, or the CIB must be known.
    public RequiredInputs andNodeList() {
        return new RequiredInputs(plus(needs, Need.NODE_LIST), parts);
    }

    private static <T> Set<T> plus(Set<T> set, T more) {
        return Stream.concat(set.stream(), Stream.of(more)).collect(Collectors.toUnmodifiableSet());
    }

    /// Returns why a rule with these inputs is skipped.
    Optional<CheckResult.Unjudged> lacking(String rule, Facts facts) {
        Origins origins = facts.origins();
        if (needs.contains(Need.COROSYNC) && !origins.corosync()) {
            return file(rule, "corosync.conf is missing.");
        }
        List<ClusterPart> unknown = facts.topology().cluster().unknown();
        if (!unknown.isEmpty()) {
            // one sentence for all rules, so that it is printed once
            List<ClusterPart> lacked = unknown.stream().filter(ClusterPart::steers).toList();
            return unknown.stream().filter(parts::contains)
                    // PossibleValues decides for these parts
                    .filter(part -> part != ClusterPart.OPERATIONS)
                    .filter(part -> part != ClusterPart.NODE_ATTRIBUTES || unknown.contains(ClusterPart.NODES))
                    .filter(part -> part != ClusterPart.NODES || needs.contains(Need.NODES) || !facts.nodes().clusterNodes().isEmpty())
                    .findAny().map(_ -> skippedFor(rule, lacked));
        }
        if (needs.contains(Need.NODE_LIST) && origins.lacksNodeList(facts.topology())) {
            return file(rule, "corosync.conf has no node list, and the CIB is missing.");
        }
        return needs.contains(Need.CIB) && !origins.cib() ? file(rule, "The CIB is missing.") : Optional.empty();
    }

    static CheckResult.Unjudged skippedFor(String rule, List<ClusterPart> unknown) {
        String parts = Names.listed(unknown.stream().map(ClusterPart::words).toList(), unknown.size());
        return new CheckResult.Unjudged(rule, "The input does not show all of the cluster's %s.".formatted(parts),
                MissingData.CLUSTER_PARTS);
    }

    private static Optional<CheckResult.Unjudged> file(String rule, String reason) {
        return Optional.of(new CheckResult.Unjudged(rule, reason, MissingData.FILE));
    }
}
