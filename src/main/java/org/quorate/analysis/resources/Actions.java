package org.quorate.analysis.resources;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AdvisedOperations;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.analysis.expressions.RuleContext;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.analysis.expressions.RuleEvaluator.Result;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.values.Durations;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.model.CibBoolean;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Score;

/// How long the actions of resources may take, and which of them recur, by their operations and the operation defaults.
///
/// Source: lib/pengine/pe_actions.c (`pcmk__unpack_action_meta`), lib/pacemaker/pcmk_sched_recurring.c
public final class Actions {

    private static final String TIMEOUT = "timeout";
    private static final String START_DELAY = "start-delay";

    /// what holds where nobody says anything, in milliseconds
    private static final long DEFAULT_TIMEOUT = 20_000;

    private final List<NvSet> defaults;
    private final Optional<String> onFail;

    public Actions(List<NvSet> defaults) {
        onFail = NvSet.text(defaults.stream().filter(set -> set.rule().isEmpty()).toList(), "on-fail");
        this.defaults = defaults.stream().filter(set -> set.pair(TIMEOUT).isPresent() || set.pair(START_DELAY).isPresent())
                .sorted(Comparator.comparingInt(set -> -set.score().map(text -> new Score(text).orZero()).orElse(0))).toList();
    }

    /// The time that an action which does not recur has, in milliseconds; empty: not known, since it hangs on a date or the like.
    ///
    /// @param action `start`, `stop`, `promote` ...
    public Optional<Long> timeout(Primitive primitive, String action) {
        return timeout(primitive, operation(primitive, action));
    }

    private static Operation operation(Primitive primitive, String action) {
        return primitive.operations().stream().filter(each -> each.name().equals(action) && !recurs(each) && isEnabled(each)).findFirst()
                .orElseGet(() -> Operation.of(action, "0s", Map.of()));
    }

    /// Returns how long the executor waits before an action that does not recur, in milliseconds. The timeout begins afterwards.
    /// A default that may apply counts.
    ///
    /// Source: daemons/execd/execd_commands.c (`schedule_lrmd_cmd`)
    public long startDelay(Primitive primitive, String action) {
        Operation operation = operation(primitive, action);
        return Optional.ofNullable(operation.options().get(START_DELAY)).or(() -> NvSet.text(operation.meta(), START_DELAY))
                .or(() -> defaults.stream()
                        .flatMap(set -> set.pair(START_DELAY).filter(_ -> applies(set, primitive.agent(), operation) != Result.FALSE)
                                .stream())
                        .findFirst().flatMap(Nv::text))
                .flatMap(Durations::millis).filter(millis -> millis > 0).orElse(0L);
    }

    /// The same for one of its operations, whether it recurs or not.
    public Optional<Long> timeout(Primitive primitive, Operation operation) {
        Optional<String> own = Optional.ofNullable(operation.options().get(TIMEOUT)).or(() -> NvSet.text(operation.meta(), TIMEOUT));
        return own.isPresent() ? own.map(Actions::millis) : byDefault(primitive.agent(), operation);
    }

    /// What is to happen when an operation fails, as it or the defaults for all say.
    public Optional<String> onFail(Operation operation) {
        return Optional.ofNullable(operation.options().get("on-fail")).or(() -> NvSet.text(operation.meta(), "on-fail")).or(() -> onFail);
    }

    /// Returns `block` or `ignore` if the monitor of a remote connection has that `on-fail`. Its failure then causes no fencing.
    /// With `ignore`, a lost node is still fenced later if it runs a monitored resource.
    public Optional<String> ignoresLostConnection(Primitive connection) {
        return monitors(connection).findFirst().flatMap(this::onFail)
                .map(value -> value.toLowerCase(Locale.ROOT)).filter(value -> value.equals("block") || value.equals("ignore"));
    }

    private static Result applies(NvSet set, AgentName agent, Operation action) {
        RuleContext context = RuleContext.ofAgent(agent, new RuleContext.Action(action.name(), interval(action)));
        return set.rule().map(rule -> new RuleEvaluator(null).evaluate(rule, context)).orElse(Result.TRUE);
    }

    private Optional<Long> byDefault(AgentName agent, Operation action) {
        for (NvSet set : defaults) {
            Result applies = set.pair(TIMEOUT).isPresent() ? applies(set, agent, action) : Result.FALSE;
            if (applies != Result.FALSE) {
                return applies == Result.TRUE ? set.pair(TIMEOUT).flatMap(Nv::text).map(Actions::millis) : Optional.empty();
            }
        }
        return Optional.of(DEFAULT_TIMEOUT);
    }

    private static long millis(String text) {
        return Durations.millis(text).filter(millis -> millis > 0).orElse(DEFAULT_TIMEOUT);
    }

    /// The monitors that recur while a resource runs, those that are switched off left out.
    public static Stream<Operation> monitors(Primitive primitive) {
        return primitive.operations().stream().filter(operation -> operation.name().equals("monitor") && recurs(operation))
                .filter(Actions::isEnabled).filter(operation -> runsWhileStarted(primitive, role(operation)));
    }

    private static boolean runsWhileStarted(Primitive primitive, String role) {
        return role.isEmpty() || role.equals("started") || !role.equals("stopped") && mayPromote(primitive.agent());
    }

    /// Whether an agent can promote an instance, as far as is known: one that is in no catalogue may.
    public static boolean mayPromote(AgentName agent) {
        if (!agent.standard().isEmpty() && !agent.standard().equals("ocf")) {
            return false;
        }
        return AgentCatalogue.bundled().find(agent).map(AgentMetadata::actions)
                .filter(known -> !known.isEmpty() && known.stream().noneMatch(action -> action.name().equals("promote"))).isEmpty();
    }

    /// The monitor that a resource without roles should have: as its agent advises, and for a fence device with the time that its cloud
    /// takes.
    public static Operation advisedMonitor(Primitive primitive) {
        Operation advised = AdvisedOperations.monitor(primitive.agent());
        long ofCloud = AgentKind.FENCE.includes(primitive.agent()) ? Platform.of(primitive).map(Platform::monitor).orElse(0L) : 0;
        return Durations.millis(advised.options().getOrDefault(TIMEOUT, "0")).orElse(0L) >= ofCloud ? advised
                : advised.withOption(TIMEOUT, Durations.seconds(ofCloud));
    }

    /// The monitors that a promotable resource lacks, as its agent advises them. Pacemaker tells monitors apart by their intervals, so
    /// each gets one that no other has.
    public static List<Operation> lackingMonitors(Primitive primitive) {
        Set<Long> taken = primitive.operations().stream().filter(each -> each.name().equals("monitor")).map(Actions::interval)
                .collect(Collectors.toCollection(HashSet::new));
        List<Operation> lacking = new ArrayList<>();
        for (Operation advised : AdvisedOperations.monitorsOfRoles(primitive.agent())) {
            if (monitors(primitive).noneMatch(each -> isOfPromoted(each) == isOfPromoted(advised))) {
                long free = interval(advised);
                while (!taken.add(free)) {
                    free += 1000;
                }
                lacking.add(free == interval(advised) ? advised : advised.withInterval(Durations.seconds(free)));
            }
        }
        return lacking;
    }

    /// Whether a monitor looks after a promoted instance: one without a role does not.
    public static boolean isOfPromoted(Operation monitor) {
        return isPromoted(role(monitor));
    }

    /// Whether a role is that of promoted instances, by its present name or the former one.
    public static boolean isPromoted(String role) {
        return role.equalsIgnoreCase("Promoted") || role.equalsIgnoreCase("Master");
    }

    private static String role(Operation operation) {
        return operation.options().getOrDefault("role", "").toLowerCase(Locale.ROOT);
    }

    private static boolean recurs(Operation operation) {
        return interval(operation) > 0;
    }

    private static long interval(Operation operation) {
        return Durations.millis(operation.interval()).orElse(0L);
    }

    private static boolean isEnabled(Operation operation) {
        return !CibBoolean.isFalse(operation.options().getOrDefault("enabled", "true"));
    }

    /// Whether the monitor of another resource restarts its process, without an interruption.
    ///
    /// Source: heartbeat/SAPInstance (`check_sapstartsrv`)
    public static boolean isRestartedByOther(Primitive primitive) {
        return primitive.agent().type().equals("SAPStartSrv");
    }
}
