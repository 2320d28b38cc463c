package org.quorate.rules.operation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.values.Durations;
import org.quorate.finding.Severity;
import org.quorate.model.CibBoolean;
import org.quorate.model.Cluster;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Ops04StartFailures extends BuiltInRule {

    /// who allows more failures does not count them
    private static final int MOST = 100;

    private static final int FEW_NODES = 2;

    private static final int INFINITY = 1_000_000;

    private static final String ON_FAIL = "on-fail";
    private static final String RESTART = "restart";

    Ops04StartFailures() {
        super(declare("OPS-04"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Cluster cluster = facts.topology().cluster();
        if (cluster.property("start-failure-is-fatal").filter(CibBoolean::isFalse).isPresent()) {
            return triedForEver(facts);
        }
        return Stream.concat(fatal(facts, cluster), neverRetried(facts, cluster));
    }

    /// Fence devices that constraints confine to so few nodes that a short outage of the hardware uses them all up.
    private static Stream<Problem> neverRetried(Facts facts, Cluster cluster) {
        List<Primitive> devices = facts.fencing().devices().stream()
                .filter(device -> device.enabled() && device.agent() != FenceAgent.WATCHDOG).map(FenceDevice::primitive)
                .filter(device -> isConfined(facts, device) && isRetried(facts, device) && facts.resources()
                        .inherited(device, "failure-timeout", cluster.resourceDefaults()).flatMap(Durations::millis).orElse(0L) == 0)
                .toList();
        return devices.isEmpty() ? Stream.empty() : Stream.of(Problem.alike(devices, some -> Problem
                .of("%s %s stopped and unmonitored after one failed start on each eligible node.".formatted(
                        Names.listed(some.stream().map(Primitive::name).toList(), 3), Count.form(some.size(), "stays", "stay")),
                        some.stream().map(Primitive::id).toList()).withCase("fence-device")
                .because("Constraints leave at most %d eligible nodes, and no failure-timeout applies.".formatted(FEW_NODES))));
    }

    private static boolean isConfined(Facts facts, Primitive device) {
        long eligible = facts.nodes().clusterNodes().stream().filter(node -> facts.locations().allows(device, node)).count();
        return eligible > 0 && eligible <= FEW_NODES && eligible < facts.nodes().clusterNodes().size();
    }

    private static Stream<Problem> fatal(Facts facts, Cluster cluster) {
        List<Resource> hopeful = facts.resources().all()
                .filter(resource -> isSet(resource.metaAttributes()) && facts.resources().primitives(resource).anyMatch(each -> isRetried(facts, each)))
                .toList();
        boolean byDefault = isSet(cluster.resourceDefaults()) && facts.topology().all(Primitive.class).anyMatch(each -> isRetried(facts, each));
        if (hopeful.isEmpty() && !byDefault) {
            return Stream.empty();
        }
        Problem problem = Problem.of("migration-threshold does not apply to failed starts, because start-failure-is-fatal is true.",
                hopeful.stream()
                .map(Resource::id).toList()).withCase("fatal").at("migration-threshold")
                .because("One failed start bans the resource from that node until a cleanup or failure-timeout.");
        boolean othersWouldNeverFailOver = triedForEver(facts).findAny().isPresent();
        return Stream.of(othersWouldNeverFailOver ? problem : problem.choice(Remedy.setProperty("start-failure-is-fatal", "false")));
    }

    /// What is started where its start has failed, again and again, and nowhere else.
    ///
    /// Source: lib/pengine/failcounts.c, lib/pacemaker/pcmk_sched_nodes.c (`pcmk__threshold_reached`)
    private static Stream<Problem> triedForEver(Facts facts) {
        List<Primitive> stubborn = facts.topology().all(Primitive.class).filter(primitive -> !facts.isFenceDevice(primitive)
                && !facts.isRemoteConnection(primitive) && isRetried(facts, primitive) && !hasThreshold(facts, primitive)).toList();
        return stubborn.isEmpty() || hasThreshold(facts.topology().cluster().resourceDefaults()) ? Stream.empty()
                : Stream.of(Problem.alike(stubborn, some -> triedForEver(facts, some)));
    }

    private static Problem triedForEver(Facts facts, List<Primitive> stubborn) {
        Problem problem = Problem.of("%s never %s over after a failed start.".formatted(
                        Names.listed(stubborn.stream().map(Primitive::name).toList(), 3), Count.form(stubborn.size(), "fails", "fail")),
                        stubborn.stream().map(Primitive::id).toList()).withCase("endless")
                .because("With start-failure-is-fatal=false and no migration-threshold, Pacemaker retries on the same node indefinitely.")
                .as(Severity.WARNING);
        // a default does not help what says 0 or INFINITY itself
        return stubborn.stream().anyMatch(primitive -> says(facts, primitive)) ? problem
                : problem.fix(Remedy.setResourceDefault("migration-threshold", "3"));
    }

    private static boolean says(Facts facts, Resource resource) {
        return NvSet.text(resource.metaAttributes(), "migration-threshold").isPresent()
                || facts.resources().parent(resource.name()).filter(parent -> says(facts, parent)).isPresent();
    }

    private static boolean hasThreshold(Facts facts, Resource resource) {
        return hasThreshold(resource.metaAttributes())
                || facts.resources().parent(resource.name()).filter(parent -> hasThreshold(facts, parent)).isPresent();
    }

    /// Whether a start that fails is tried again at all: any `on-fail` but `restart` comes before the threshold.
    ///
    /// Source: lib/pengine/pe_actions.c (`pcmk__parse_on_fail`)
    private static boolean isRetried(Facts facts, Primitive primitive) {
        return primitive.operations().stream().filter(operation -> operation.name().equals("start"))
                .flatMap(operation -> Optional.ofNullable(operation.options().get(ON_FAIL)).or(() -> NvSet.text(operation.meta(), ON_FAIL)).stream())
                .findFirst().or(() -> NvSet.text(facts.topology().cluster().operationDefaults(), ON_FAIL)).orElse(RESTART).equals(RESTART);
    }

    private static boolean hasThreshold(List<NvSet> sets) {
        return NvSet.text(sets, "migration-threshold").flatMap(Numbers::integer).filter(threshold -> threshold > 0 && threshold < INFINITY).isPresent();
    }

    private static boolean isSet(List<NvSet> sets) {
        return NvSet.text(sets, "migration-threshold").flatMap(Numbers::integer).filter(threshold -> threshold > 1 && threshold <= MOST).isPresent();
    }
}
