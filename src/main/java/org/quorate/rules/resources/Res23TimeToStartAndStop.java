package org.quorate.rules.resources;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AdvisedOperations;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.SlowOperations;
import org.quorate.finding.Severity;
import org.quorate.model.AgentName;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.OperationRemedy;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Res23TimeToStartAndStop implements Rule {

    private static final String STOP = "stop";
    private static final long AMPLE_MILLIS = 300_000;

    @Override
    public String id() {
        return "RES-23";
    }

    /// Resources of one agent with the same timeouts are one problem.
    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(ofPrimitives(facts), ContainerTimeouts.problems(facts));
    }

    private static Stream<Problem> ofPrimitives(Facts facts) {
        return facts.topology().all(Primitive.class).filter(primitive -> !primitive.isFenceDevice())
                .map(primitive -> new Hurried(primitive, tooShort(facts, primitive))).filter(each -> !each.times().isEmpty())
                .collect(Collectors.groupingBy(each -> each.primitive().agent() + each.text(),
                        LinkedHashMap::new, Collectors.toList()))
                .values().stream().map(alike -> Problem.alike(alike.stream().map(Hurried::primitive).toList(),
                        some -> problem(facts, some.stream().map(primitive -> new Hurried(primitive, alike.getFirst().times())).toList())));
    }

    private record Hurried(Primitive primitive, List<Time> times) {

        private String text() {
            return Names.listed(times.stream().map(time -> "a %s timeout of %s (recommended: %s)"
                    .formatted(time.action(), time.given(), time.advised()))
                    .toList());
        }
    }

    private record Time(String action, String given, String advised, boolean isAmple) {

        /// A stop timeout is never ample, because its expiry causes fencing.
        static Time of(String action, long given, long advised) {
            return new Time(action, Durations.seconds(given), Durations.seconds(advised),
                    !action.equals(STOP) && given >= AMPLE_MILLIS && given * 2 >= advised);
        }
    }

    private static List<Time> tooShort(Facts facts, Primitive primitive) {
        // the connection to a remote node is dropped at once
        boolean isPromotable = facts.resources().cloneOf(primitive.name()).filter(Clone::isPromotable).isPresent();
        return Stream.concat(Stream.of("start", STOP), isPromotable ? Stream.of("promote", "demote") : Stream.empty())
                .filter(action -> !(primitive.isRemoteConnection() && action.equals(STOP)))
                // RES-70 reports an action that always times out
                .filter(action -> SlowOperations.of(facts).timingOut(primitive.name(), action).isEmpty())
                // where operations are not known, pcs adds those that are not written, with the agent's advice
                .filter(action -> !facts.topology().cluster().unknown().contains(ClusterPart.OPERATIONS) || primitive.operations().stream()
                        .anyMatch(operation -> operation.name().equals(action) && operation.options().containsKey("timeout")))
                .flatMap(action -> advice(original(primitive).orElse(primitive.agent()), action)
                        .flatMap(advice -> facts.actions().timeout(primitive, action).filter(given -> given < advice)
                                .map(given -> Time.of(action, given, advice))).stream()).toList();
    }

    private static Optional<AgentName> original(Primitive primitive) {
        return AgentCatalogue.bundled().original(primitive.agent());
    }

    static Optional<Long> advice(AgentName agent, String action) {
        // systemd ends a unit by itself after 90 s; no time can be told for a script of LSB
        return agent.standard().equals("lsb") ? Optional.empty() : AdvisedOperations.actions(agent).stream()
                .filter(each -> each.name().equals(action)).map(each -> each.timeout().flatMap(Durations::millis))
                .filter(Optional::isPresent).findFirst().orElse(Optional.empty());
    }

    static String afterStop(Facts facts) {
        return facts.fencing().isEnabled() && facts.fencing().hasMeans() ? "If the stop times out, Pacemaker fences the node."
                : "If the stop times out, the resource is blocked.";
    }

    private static Problem problem(Facts facts, List<Hurried> alike) {
        Hurried first = alike.getFirst();
        Problem problem = Problem.of("%s %s %s.".formatted(Names.listed(alike.stream().map(each -> each.primitive().name()).toList(), 3),
                Count.form(alike.size(), "has", "have"), first.text()), alike.stream().map(each -> each.primitive().id()).toList())
                .atOperation(first.times().getFirst().action());
        Problem explained = first.times().stream().noneMatch(time -> time.action().equals(STOP))
                ? problem.because("Pacemaker treats an operation that times out as failed, even on a healthy node.")
                : problem.because(afterStop(facts));
        Map<String, String> advised = first.times().stream().collect(Collectors.toMap(Time::action, Time::advised, (one, _) -> one,
                LinkedHashMap::new));
        Edit edit = alike.stream().map(each -> OperationRemedy.allow(each.primitive(), advised)).reduce(Edit::then).orElseThrow();
        Problem rated = first.times().stream().allMatch(Time::isAmple) ? explained.as(Severity.INFO) : explained;
        return withAssumption(rated, first).fix("Set the timeouts of %s: %s"
                .formatted(Names.listed(alike.stream().map(each -> each.primitive().name()).toList(), 3),
                        Names.listed(first.times().stream().map(time -> time.action() + " " + time.advised()).toList())), edit);
    }

    /// The advice for a copy is a guess, which justifies a warning only for the stop.
    private static Problem withAssumption(Problem problem, Hurried resource) {
        boolean isStopShort = resource.times().stream().anyMatch(time -> time.action().equals(STOP));
        return original(resource.primitive()).map(standard -> (isStopShort ? problem : problem.as(Severity.INFO))
                .because("This assumes that %s is a copy of %s.".formatted(resource.primitive().agent(), standard))).orElse(problem);
    }
}
