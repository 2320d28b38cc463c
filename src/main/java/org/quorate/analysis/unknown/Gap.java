package org.quorate.analysis.unknown;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What nobody says and every prediction has to take for something.
///
/// @param option the name under which it can be said: `SBD_DEVICE`, `two_node`
/// @param taken  what is taken for it: `working`, `3000 ms`
/// @param text   both as a sentence for people, without a full stop; `option` and `taken` are values in JSON output
/// @param value  what is taken without its explanation, if `option` names a setting or an object; empty if it is a question
public record Gap(String option, String taken, String text, Optional<String> value) {

    /// The option for unknown fence devices. JSON output has this value.
    public static final String FENCE_DEVICES = "what fences the nodes";

    /// The option for a database without typical times. JSON output has this value.
    public static final String DATABASE_RECOVERY = "the recovery time of the database";

    /// For a question.
    public Gap(String option, String taken, String text) {
        this(option, taken, text, Optional.empty());
    }

    /// For a setting, with a text such as `token is unknown: assuming 3000 ms`.
    public Gap(String option, String value) {
        this(option, value, "%s is unknown: assuming %s".formatted(option, value), Optional.of(value));
    }

    /// For a setting or an object.
    public static Gap ofValue(String option, String value, String text) {
        return new Gap(option, value, text, Optional.of(value));
    }

    private record All(List<Gap> gaps) {
    }

    /// Returns what is not known and counts for predictions.
    public static List<Gap> of(Facts facts) {
        return facts.keep(All.class, () -> new All(find(facts))).gaps();
    }

    private static List<Gap> find(Facts facts) {
        List<Gap> gaps = new ArrayList<>();
        if (!facts.fencing().isKnown() && facts.fencing().isEnabled()) {
            boolean isByWatchdog = facts.nodes().all().stream().anyMatch(facts.fencing()::assumesWatchdog);
            gaps.add(new Gap(FENCE_DEVICES, "working", isByWatchdog ? "The input shows no fence device: assuming that the watchdog fences"
                    : "The fence devices are unknown: assuming that fencing works"));
        }
        List<ClusterPart> unknown = facts.topology().cluster().unknown().stream().filter(ClusterPart::steers)
                .filter(part -> part != ClusterPart.FENCE_DEVICES).toList();
        if (!unknown.isEmpty()) {
            List<String> parts = unknown.stream().map(ClusterPart::words).toList();
            String text = unknown.equals(List.of(ClusterPart.OPERATIONS))
                    ? "Only the CIB shows the operations that pcs adds to each resource: assuming default timeouts for them"
                    : "The input may not show all %s: assuming that there are no others".formatted(Names.listed(parts));
            gaps.add(new Gap("what else the cluster has of " + String.join(", ", parts), "nothing", text));
        }
        if (facts.origins().lacksNodeList(facts.topology())) {
            gaps.add(new Gap("which nodes the cluster has", "none; the CIB names them",
                    "The cluster nodes are unknown without the CIB: assuming that there are none"));
        }
        if (facts.software().isCorosync2Guessed()) {
            gaps.add(new Gap("the version of corosync", "2, for which its options are written",
                    "The corosync version is unknown: assuming version 2, based on the options in corosync.conf"));
        }
        List<String> unseen = facts.unseen().stream().map(node -> node.name()).toList();
        if (!unseen.isEmpty()) {
            String are = Count.form(unseen.size(), "is", "are");
            gaps.add(new Gap("whether %s, which the CIB lacks, %s up".formatted(Names.listed(unseen), are), "up",
                    "%s %s not listed in the CIB: assuming that %s up".formatted(Names.listed(unseen), are,
                            Count.form(unseen.size(), "it is", "they are"))));
        }
        SbdFacts sbd = facts.sbd();
        if (sbd.disks().isUnknown()) {
            boolean byDisk = facts.fencing().devices().stream().anyMatch(device -> device.agent() == FenceAgent.SBD);
            gaps.add(ofValue("SBD_DEVICE", byDisk ? "working" : "empty",
                    "SBD_DEVICE is unknown: assuming " + (byDisk ? "that the SBD disks work" : "diskless SBD")));
        }
        if (sbd.messageWait().isEmpty() && facts.fencing().devices().stream().anyMatch(device -> device.agent() == FenceAgent.SBD)) {
            gaps.add(new Gap("msgwait", Durations.seconds(SbdFacts.MESSAGE_WAIT)));
        }
        if (!facts.origins().sbd() && sbd.isByWatchdog()) {
            gaps.add(new Gap("SBD_WATCHDOG_TIMEOUT", Durations.seconds(sbd.watchdogTimeout())));
        }
        List<String> scores = facts.topology().all(Clone.class).filter(Clone::isPromotable).flatMap(facts.resources()::primitives)
                .map(primitive -> "master-" + primitive.name()).toList();
        List<String> unset = facts.toldAttributes().unknown().stream().filter(attribute -> !scores.contains(attribute)).toList();
        unset.forEach(attribute -> gaps.add(ofValue(attribute, "set on no node",
                "Node attribute %s is unknown: assuming that no node has it".formatted(attribute))));
        if (!facts.origins().corosync()) {
            int nodes = facts.nodes().clusterNodes().size();
            if (sbd.breaksTies()) {
                gaps.add(new Gap("auto_tie_breaker", "1, which pcs writes for sbd without disks",
                        "auto_tie_breaker is unknown: assuming 1, which pcs sets for diskless SBD", Optional.of("1")));
            } else if (nodes == 2 && facts.topology().quorumDevice().isEmpty()
                    && !facts.topology().cluster().corosync().quorum().containsKey("two_node")) {
                gaps.add(new Gap("two_node", "1, which pcs writes for two nodes",
                        "two_node is unknown: assuming 1, which pcs sets for two nodes", Optional.of("1")));
            }
            if (!facts.topology().cluster().corosync().totem().containsKey("token")) {
                gaps.add(new Gap("token", "%d ms".formatted(facts.totem().token())));
            }
        }
        return List.copyOf(gaps);
    }
}
