package org.quorate.rules.resources;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AdvisedOperations;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.values.Durations;
import org.quorate.finding.Severity;
import org.quorate.model.AgentName;
import org.quorate.model.Bundle;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.OperationRemedy;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Res23TimeToStartAndStop extends BuiltInRule {

    private static final String STOP = "stop";
    private static final String MONITOR = "monitor";
    private static final String NOTIFY = "notify";
    private static final long AMPLE_MILLIS = 300_000;

    Res23TimeToStartAndStop() {
        super(declare("RES-23"));
    }

    /// Resources of one agent with the same timeouts are one problem.
    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(ofPrimitives(facts), ContainerTimeouts.problems(facts));
    }

    private static Stream<Problem> ofPrimitives(Facts facts) {
        return facts.topology().all(Primitive.class).filter(primitive -> !facts.isFenceDevice(primitive))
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

        /// A stop timeout is never ample, because its expiry causes fencing. That of a notification causes no recovery.
        ///
        /// Source: lib/pacemaker/pcmk_sched_actions.c (`pcmk__create_history_xml`)
        static Time of(String action, long given, long advised) {
            return new Time(action, Durations.seconds(given), Durations.seconds(advised),
                    action.equals(NOTIFY) || (!action.equals(STOP) && given >= AMPLE_MILLIS && given * 2 >= advised));
        }
    }

    private static List<Time> tooShort(Facts facts, Primitive primitive) {
        Stream<Time> ofMonitors = shortMonitors(facts, primitive).stream().limit(1)
                .map(each -> new Time(MONITOR, Durations.seconds(each.given()), Durations.seconds(each.advised()), true));
        return Stream.concat(ofSingleActions(facts, primitive), ofMonitors).toList();
    }

    /// RES-50 warns of a monitor timeout that is far too short.
    private static List<ShortMonitor> shortMonitors(Facts facts, Primitive primitive) {
        return ShortMonitor.of(facts, primitive, original(primitive).orElse(primitive.agent())).stream()
                .filter(each -> Res50OperationsDoTheirWork.hurried(facts, primitive, each.monitor()).isEmpty()).toList();
    }

    /// Returns the actions that do not recur and that the cluster can perform. The connection to a remote node is dropped at once.
    private static Set<String> possibleActions(Facts facts, Primitive primitive) {
        Set<String> actions = new LinkedHashSet<>(facts.isRemoteConnection(primitive) ? List.of("start") : List.of("start", STOP));
        if (SlowOperations.isPromotable(facts, primitive)) {
            actions.addAll(List.of("promote", "demote"));
        }
        if (SlowOperations.migrates(facts, primitive)) {
            actions.addAll(List.of("migrate_to", "migrate_from"));
        }
        Resource outermost = facts.resources().outermost(primitive);
        if ((outermost instanceof Clone || outermost instanceof Bundle) && facts.resources()
                .inherited(primitive, AgentNeeds.NOTIFY, facts.topology().cluster().resourceDefaults()).filter(CibBoolean::isTrue)
                .isPresent()) {
            actions.add(NOTIFY);
        }
        // A reload runs only after a change, so only a timeout that was written for it counts.
        primitive.operations().stream().map(Operation::name).filter(name -> name.equals("reload") || name.equals("reload-agent"))
                .forEach(actions::add);
        return actions;
    }

    private static Stream<Time> ofSingleActions(Facts facts, Primitive primitive) {
        return possibleActions(facts, primitive).stream()
                // RES-70 reports an action that always times out
                .filter(action -> SlowOperations.of(facts).timingOut(primitive.name(), action).isEmpty())
                // where operations are not known, pcs adds those that are not written, with the agent's advice
                .filter(action -> !facts.topology().cluster().unknown().contains(ClusterPart.OPERATIONS) || primitive.operations().stream()
                        .anyMatch(operation -> operation.name().equals(action) && operation.options().containsKey("timeout")))
                .flatMap(action -> advice(original(primitive).orElse(primitive.agent()), action)
                        .flatMap(advice -> facts.actions().timeout(primitive, action).filter(given -> given < advice)
                                .map(given -> Time.of(action, given, advice))).stream());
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
        Problem explained = problem.because(impact(facts, first.times().stream().map(Time::action).toList()));
        Edit edit = alike.stream().map(each -> allowing(facts, each)).reduce(Edit::then).orElseThrow();
        Problem rated = first.times().stream().allMatch(Time::isAmple) ? explained.as(Severity.INFO) : explained;
        return withAssumption(rated, first).fix("Set the timeouts of %s: %s"
                .formatted(Names.listed(alike.stream().map(each -> each.primitive().name()).toList(), 3),
                        Names.listed(first.times().stream().map(time -> time.action() + " " + time.advised()).toList())), edit);
    }

    private static String impact(Facts facts, List<String> actions) {
        if (actions.contains(STOP)) {
            return afterStop(facts);
        } else if (actions.equals(List.of(NOTIFY))) {
            return "The agent is cut short, but Pacemaker records every notification as successful.";
        }
        return actions.getFirst().startsWith("migrate_")
                ? "If a live migration times out, Pacemaker stops the resource and starts it again."
                : "Pacemaker treats an operation that times out as failed, even on a healthy node.";
    }

    private static Edit allowing(Facts facts, Hurried resource) {
        Map<String, String> advised = new LinkedHashMap<>();
        resource.times().stream().filter(time -> !time.action().equals(MONITOR))
                .forEach(time -> advised.put(time.action(), time.advised()));
        Edit edit = OperationRemedy.allow(resource.primitive(), advised);
        for (ShortMonitor each : shortMonitors(facts, resource.primitive())) {
            edit = edit.then(OperationRemedy.allow(resource.primitive(), each.monitor(), Durations.seconds(each.advised())));
        }
        return edit;
    }

    /// The advice for a copy is a guess, which justifies a warning only for the stop.
    private static Problem withAssumption(Problem problem, Hurried resource) {
        boolean isStopShort = resource.times().stream().anyMatch(time -> time.action().equals(STOP));
        return original(resource.primitive()).map(standard -> (isStopShort ? problem : problem.as(Severity.INFO))
                .because("This assumes that %s is a copy of %s.".formatted(resource.primitive().agent(), standard))).orElse(problem);
    }
}
