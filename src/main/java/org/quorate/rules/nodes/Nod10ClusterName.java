package org.quorate.rules.nodes;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.QuorumDevice;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Nod10ClusterName extends BuiltInRule {

    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{1,32}");

    Nod10ClusterName() {
        super(declare("NOD-10").inputs(RequiredInputs.ANY_FILE.andCorosync()));
    }

    @Override
    public Coverage coverage(Facts facts) {
        return facts.resources().clusterStorage().findAny().isPresent() ? Coverage.NONE : Coverage.WARNINGS;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        String name = facts.topology().cluster().name();
        if (name.isBlank()) {
            Problem problem = Problem.of("The cluster has no name.")
                    .because("GFS2, the quorum device and SCSI fencing need a cluster name.")
                    .atCluster("cluster_name").fix(rename(fitting(facts.topology().cluster().property("cluster-name").orElse(""))));
            return Stream.of(runsWithoutName(facts) ? problem.as(Severity.INFO) : problem);
        }
        return FORM.matcher(name).matches() ? Stream.empty() : facts.resources().clusterStorage().limit(1)
                .map(storage -> Problem.of("Cluster name \"%s\" is not valid for cluster storage such as %s."
                        .formatted(name, storage.name()), storage.id())
                        .atCluster("cluster_name")
                        .because("GFS2 allows at most 32 letters, digits, underscores and hyphens.")
                        .fix(rename(fitting(name))));
    }

    /// Whether the cluster has already run, and has nothing that uses its name.
    private static boolean runsWithoutName(Facts facts) {
        return facts.topology().cluster().property("dc-version").isPresent() && facts.resources().clusterStorage().findAny().isEmpty()
                && facts.topology().all(QuorumDevice.class).findAny().isEmpty()
                && facts.fencing().devices().stream().noneMatch(device -> device.behaviour().mayBe(AgentTrait.RESERVATION));
    }

    private static String fitting(String name) {
        String fitting = name.replaceAll("[^A-Za-z0-9_-]", "");
        return fitting.isEmpty() ? "cluster" : fitting.substring(0, Math.min(32, fitting.length()));
    }

    private static Edit rename(String name) {
        return Edit.of("Name the cluster \"" + name + "\"", design -> design.withTopology(
                design.topology().withCluster(design.topology().cluster().withName(name))));
    }
}
