package org.quorate.rules.resources;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.resources.Actions;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.OperationRemedy;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Res24Monitored extends BuiltInRule {

    Res24Monitored() {
        super(declare("RES-24").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).coverage(Coverage.WARNINGS)
                .caseImpact(GoalImpact.HARMLESS, "fence-device").traits(Trait.UNMONITORED));
    }

    /// Resources of one agent are one problem.
    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.<Stream<Problem>>of(
                byAgent(facts, primitive -> Actions.monitors(primitive).findAny().isEmpty())
                        .map(alike -> Problem.alike(alike, some -> remedied(facts, some, unmonitored(facts, some)))),
                byAgent(facts, primitive -> isPromotable(facts, primitive) && Actions.monitors(primitive).findAny().isPresent()
                        && Actions.monitors(primitive).noneMatch(Actions::isOfPromoted))
                        .map(alike -> Problem.alike(alike, some -> remedied(facts, some, promoted(some)))),
                byAgent(facts, primitive -> isPromotable(facts, primitive) && Actions.monitors(primitive).findAny().isPresent()
                        && Actions.monitors(primitive).allMatch(Actions::isOfPromoted))
                        .map(alike -> Problem.alike(alike, some -> remedied(facts, some, unpromoted(some)))),
                facts.topology().all(Primitive.class)
                        .filter(each -> Actions.isRestartedByOther(each) && Actions.monitors(each).findAny().isPresent())
                        .map(each -> Problem.of("%s has a recurring monitor, which SAPStartSrv must not have."
                                .formatted(each.name()), each.id())
                                .withCase("unwanted").atOperation("monitor")
                                .because(
                                        "SAPInstance restarts sapstartsrv itself, but a failed monitor restarts the whole instance.")))
                .flatMap(problems -> problems);
    }

    private static Stream<List<Primitive>> byAgent(Facts facts, Predicate<Primitive> filter) {
        return facts.topology().all(Primitive.class).filter(filter).filter(primitive -> !isWatched(facts, primitive))
                .collect(Collectors.groupingBy(Primitive::agent, LinkedHashMap::new, Collectors.toList())).values().stream();
    }

    /// The fencer takes care of the watchdog, the daemon sbd of its disks, and Pacemaker itself of the connection to a guest node.
    private static boolean isWatched(Facts facts, Primitive primitive) {
        return primitive.guestNode().isPresent() || Actions.isRestartedByOther(primitive) || facts.isFenceDevice(primitive)
                && Set.of(FenceAgent.WATCHDOG, FenceAgent.SBD).contains(FenceAgent.of(primitive.agent().type()));
    }

    private static boolean isPromotable(Facts facts, Primitive primitive) {
        return facts.resources().cloneOf(primitive.name()).filter(Clone::isPromotable).isPresent()
                && Actions.mayPromote(primitive.agent());
    }

    private static Problem unmonitored(Facts facts, List<Primitive> alike) {
        Problem problem = problem(alike, "not monitored").withCase(facts.isFenceDevice(alike.getFirst())
                ? "fence-device" : "unmonitored");
        return facts.isRemoteConnection(alike.getFirst())
                ? problem.withCase("remote-node").because("The cluster does not detect a failure of the remote node.").as(Severity.ERROR)
                : problem.because("Without a recurring monitor, Pacemaker does not detect a failure.");
    }

    private static Problem remedied(Facts facts, List<Primitive> alike, Problem problem) {
        // somebody has switched a monitor off, and may have a reason
        if (alike.stream().flatMap(primitive -> primitive.operations().stream()).anyMatch(each -> each.options().containsKey("enabled"))) {
            return problem;
        }
        List<Edit> edits = alike.stream().flatMap(primitive -> (isPromotable(facts, primitive) ? Actions.lackingMonitors(primitive)
                : List.of(Actions.advisedMonitor(primitive))).stream().map(monitor -> OperationRemedy.add(primitive, monitor))).toList();
        return problem.fix("Add a monitor %sto %s".formatted(edits.size() > alike.size() ? "for each role " : "",
                Names.listed(alike.stream().map(Primitive::name).toList(), 3)), edits.stream().reduce(Edit::then).orElseThrow());
    }

    private static Problem promoted(List<Primitive> alike) {
        return problem(alike, "not monitored in the promoted role").withCase("promoted")
                .because("A monitor without a role covers only unpromoted instances, so a failed primary is not detected.");
    }

    private static Problem unpromoted(List<Primitive> alike) {
        return problem(alike, "not monitored in the unpromoted role").withCase("unpromoted")
                .because(
                        "A failed replica is not detected until it must take over.");
    }

    private static Problem problem(List<Primitive> alike, String what) {
        return Problem.of("%s %s %s.".formatted(Names.listed(alike.stream().map(Primitive::name).toList(), 3),
                Count.form(alike.size(), "is", "are"), what), alike.stream().map(Primitive::id).toList());
    }
}
