package org.quorate.rules.operation;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.agents.AgentPurpose;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.text.Names;

final class Ops13FailuresAreRecovered implements Rule {

    @Override
    public String id() {
        return "OPS-13";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Primitive> services = facts.topology().all(Primitive.class)
                .filter(each -> !each.isFenceDevice() && !each.isRemoteConnection() && !AgentPurpose.isWatcher(each)).toList();
        Stream<Problem> left = Stream.of("block", "stop", "ignore").flatMap(answer -> alike(services,
                each -> Actions.monitors(each).anyMatch(monitor -> facts.actions().onFail(monitor).equals(Optional.of(answer))),
                names -> "Nothing restarts or moves %s after a failure: the monitor has on-fail=%s.".formatted(names, answer),
                Severity.WARNING));
        Stream<Problem> blocked = alike(services,
                each -> facts.fencing().isEnabled() && each.operations().stream().anyMatch(operation -> operation.name().equals("stop")
                        && facts.actions().onFail(operation).equals(Optional.of("block"))),
                names -> "After a failed stop of %s no other node takes over: on-fail=block keeps the node from being fenced."
                        .formatted(names), Severity.INFO);
        return Stream.of(left, blocked, alike(services, each -> isBannedForGood(facts, each),
                names -> "One failure keeps %s off a node until a cleanup: migration-threshold is 1, without a failure-timeout."
                        .formatted(names), Severity.INFO)).flatMap(each -> each);
    }

    private static boolean isBannedForGood(Facts facts, Primitive primitive) {
        List<NvSet> defaults = facts.topology().cluster().resourceDefaults();
        return facts.resources().inherited(primitive, "migration-threshold", defaults).flatMap(Numbers::integer).equals(Optional.of(1))
                && facts.resources().inherited(primitive, "failure-timeout", defaults).flatMap(Durations::millis).orElse(0L) == 0;
    }

    private static Stream<Problem> alike(List<Primitive> services, Predicate<Primitive> which, UnaryOperator<String> text,
            Severity severity) {
        List<Primitive> found = services.stream().filter(which).toList();
        return found.isEmpty() ? Stream.empty() : Stream.of(Problem.alike(found, some -> Problem
                .of(text.apply(Names.listed(some.stream().map(Primitive::name).toList(), 3)), some.stream().map(Primitive::id).toList())
                .as(severity)));
    }
}
