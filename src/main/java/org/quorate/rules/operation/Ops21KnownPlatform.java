package org.quorate.rules.operation;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.analysis.software.UnknownPlatform;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Names;

final class Ops21KnownPlatform extends BuiltInRule {

    Ops21KnownPlatform() {
        super(declare("OPS-21").goalImpact(GoalImpact.HARMLESS).inputs(RequiredInputs.ANY_FILE.only()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<RemoteNodeEntry> remotes = facts.topology().all(RemoteNodeEntry.class)
                .filter(entry -> entry.platform().filter(text -> !ClusterSoftware.ofPlatform(text).isKnown()).isPresent()).toList();
        return Stream.concat(UnknownPlatform.all(facts.topology()).stream().map(Ops21KnownPlatform::problem),
                Problem.byCause(remotes, RemoteNodeEntry::platform, Ops21KnownPlatform::ofRemotes));
    }

    private static Problem ofRemotes(List<RemoteNodeEntry> alike) {
        String names = Names.listed(alike.stream().map(RemoteNodeEntry::name).toList(), 3);
        return Problem.of("Quorate does not know the platform \"%s\" of %s.".formatted(alike.getFirst().platform().orElseThrow(), names),
                alike.stream().map(RemoteNodeEntry::id).toList()).at("platform").withCase("remote").as(Severity.INFO)
                .because("Its Pacemaker version cannot be compared with that of the cluster nodes.");
    }

    private static Problem problem(UnknownPlatform unknown) {
        ElementId[] nodes = unknown.nodes().stream().map(ClusterNode::id).toArray(ElementId[]::new);
        Problem problem = Problem.of(unknown.sentence(), nodes).at("platform");
        if (unknown.isVersionStated()) {
            return problem.withCase("version-stated").as(Severity.INFO)
                    .because("The defaults and packages of this distribution are unknown.");
        }
        problem = problem.withCase("version-assumed").because("Checks, predictions and exports can be wrong for the installed version.");
        return unknown.nearest().isPresent() ? problem.as(Severity.INFO) : problem;
    }
}
