package org.quorate.rules.resources;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTime;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.finding.Severity;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.text.Identifiers;

final class Res50OperationsDoTheirWork extends BuiltInRule {

    private static final Set<String> ONCE = Set.of("start", "stop", "promote", "demote", "migrate_to", "migrate_from");
    /// a moment of load outlasts less, in milliseconds
    private static final long SHORTEST = 10_000;

    Res50OperationsDoTheirWork() {
        super(declare("RES-50").goalImpact(GoalImpact.NODE_LOSS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class).filter(primitive -> !facts.isFenceDevice(primitive)).flatMap(primitive -> Stream.of(
                primitive.operations().stream().flatMap(operation -> problem(facts, primitive, operation).stream()),
                Actions.monitors(primitive).flatMap(monitor -> hurried(facts, primitive, monitor).stream()).limit(1),
                slow(facts, primitive).stream(), failingHolders(facts, primitive).stream()).flatMap(problems -> problems));
    }

    private static Optional<Problem> problem(Facts facts, Primitive primitive, Operation operation) {
        if (ONCE.contains(operation.name()) && Durations.millis(operation.interval()).orElse(0L) > 0) {
            return Optional.of(Problem.of("The %s operation of %s has interval=%s; expected 0s."
                    .formatted(operation.name(), primitive.name(), operation.interval()), primitive.id())
                    .because("Pacemaker ignores the operation, including its timeout.")
                    .withCase("recurring").at("interval", operation.interval()));
        }
        boolean isRisky = operation.name().equals("stop") && "ignore".equals(operation.options().get("on-fail"))
                && facts.agent(primitive).is(AgentTrait.EXCLUSIVE) && !facts.agent(primitive).mayBe(AgentTrait.ADDRESS)
                && facts.resources().cloneOf(primitive.name()).isEmpty();
        return !isRisky ? Optional.empty() : Optional.of(Problem
                .of("The stop operation of %s has on-fail=ignore.".formatted(primitive.name()),
                        primitive.id())
                .because("After a failed stop, the resource can run on two nodes and corrupt its data.")
                .withCase("ignored-stop").at("on-fail", "ignore"));
    }

    /// The connection to a remote node that is down fails to start on each cluster node in turn.
    private static Optional<Problem> failingHolders(Facts facts, Primitive connection) {
        return Reconnection.of(facts, connection.name()).map(Reconnection::onStart)
                .filter(response -> response == Reconnection.Response.FENCE || response == Reconnection.Response.STANDBY)
                .map(response -> Problem
                        .of("The start of remote connection %s has on-fail=%s.".formatted(connection.name(), Identifiers.of(response)),
                                connection.id())
                        .because("While %s is down, one cluster node after another is %s.".formatted(connection.name(),
                                response == Reconnection.Response.FENCE ? "fenced" : "put in standby"))
                        .withCase("failed-connection").at("on-fail").as(Severity.ERROR));
    }

    /// RES-70 reports a stop that has no time for it.
    private static Optional<Problem> slow(Facts facts, Primitive primitive) {
        AgentBehaviour agent = facts.agent(primitive);
        Optional<String> parameter = AgentTime.of(agent, "stop").flatMap(AgentTime::parameter).filter(_ -> agent.is(AgentTrait.EXPORT));
        if (parameter.isEmpty() || SlowOperations.of(facts).timingOut(primitive.name(), "stop").isPresent()) {
            return Optional.empty();
        }
        String wait = Durations.seconds(OperationTimes.needed(facts, primitive, "stop"));
        return Optional.of(Problem
                .of("%s delays each move of %s by %s (the NFSv4 lease time).".formatted(parameter.get(), primitive.name(), wait),
                        primitive.id())
                .withCase("lease-time").at(parameter.get()).as(Severity.INFO));
    }

    static Optional<Problem> hurried(Facts facts, Primitive primitive, Operation monitor) {
        return facts.actions().timeout(primitive, monitor).filter(given -> given < SHORTEST)
                .flatMap(given -> Res23TimeToStartAndStop.advice(primitive.agent(), "monitor").filter(advised -> advised > 2 * given)
                        .map(advised -> Problem.of("The monitor timeout of %s is %s; the agent recommends %s."
                                .formatted(primitive.name(), Durations.seconds(given), Durations.seconds(advised)), primitive.id())
                                .because("Under load, the monitor can time out and restart a healthy service.")
                                .withCase("short-monitor").atOperation("monitor")));
    }
}
