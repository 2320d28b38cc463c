package org.quorate.rules.operation;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.finding.Severity;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.OperationRemedy;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

final class Ops13FailuresAreRecovered extends BuiltInRule {

    private static final String ON_FAIL = "on-fail";

    Ops13FailuresAreRecovered() {
        super(declare("OPS-13"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Primitive> services = facts.topology().all(Primitive.class)
                .filter(each -> !facts.isFenceDevice(each) && !facts.isRemoteConnection(each)
                        && !facts.agent(each).mayBe(AgentTrait.WATCHER))
                .toList();
        Stream<Problem> left = Stream.of("block", "stop", "ignore").flatMap(answer -> answered(facts, services,
                each -> isRecoveredAsGuest(facts, each, answer) ? Stream.empty() : Actions.monitors(each), answer,
                names -> "Pacemaker does not recover %s after a failure, because the monitor has on-fail=%s.".formatted(names, answer),
                Severity.WARNING)
                .map(problem -> problem.withCase("failed-monitor").at(ON_FAIL, answer)));
        Stream<Problem> blocked = answered(facts, facts.fencing().isEnabled() ? services : List.of(),
                each -> each.operations().stream().filter(operation -> operation.name().equals("stop")), "block",
                names -> "After a failed stop, %s cannot fail over, because on-fail=block prevents fencing of the node."
                        .formatted(names), Severity.INFO).map(problem -> problem.withCase("failed-stop").at(ON_FAIL, "block"));
        Stream<Problem> banned = alike(services.stream().filter(each -> isBannedForGood(facts, each)).toList(), some -> problem(some,
                names -> "One failure bans %s from a node until a cleanup: migration-threshold is 1 and failure-timeout is not set."
                        .formatted(names)).withCase("threshold").at("migration-threshold").as(Severity.INFO));
        return Stream.of(left, blocked, banned).flatMap(each -> each);
    }

    /// Those of which some operations have an answer to a failure. Somebody may want it so; one among the defaults is not theirs to remove.
    private static Stream<Problem> answered(Facts facts, List<Primitive> services, Function<Primitive, Stream<Operation>> operations,
            String answer, UnaryOperator<String> text, Severity severity) {
        Function<Primitive, List<Operation>> meant = each -> operations.apply(each)
                .filter(operation -> facts.actions().onFail(operation).equals(Optional.of(answer))).toList();
        boolean hasDefault = NvSet.names(facts.topology().cluster().operationDefaults(), ON_FAIL);
        return alike(services.stream().filter(each -> !meant.apply(each).isEmpty()).toList(), some -> {
            Problem problem = problem(some, text).as(severity);
            Edit removal = some.stream().map(each -> OperationRemedy.without(ON_FAIL, each, meant.apply(each))).reduce(Edit::then)
                    .orElseThrow();
            return hasDefault ? problem
                    : problem.choice(Edit.of("Remove on-fail=%s from %s".formatted(answer, names(some)), removal::apply));
        });
    }

    /// The connection to a guest node reports the failure of its VM too. Its monitor has only the operation defaults.
    private static boolean isRecoveredAsGuest(Facts facts, Primitive primitive, String answer) {
        return answer.equals("ignore") && primitive.guestNode().isPresent()
                && !NvSet.names(facts.topology().cluster().operationDefaults(), ON_FAIL);
    }

    private static boolean isBannedForGood(Facts facts, Primitive primitive) {
        List<NvSet> defaults = facts.topology().cluster().resourceDefaults();
        return facts.resources().inherited(primitive, "migration-threshold", defaults).flatMap(Numbers::integer).equals(Optional.of(1))
                && facts.resources().inherited(primitive, "failure-timeout", defaults).flatMap(Durations::millis).orElse(0L) == 0;
    }

    private static Stream<Problem> alike(List<Primitive> found, Function<List<Primitive>, Problem> words) {
        return found.isEmpty() ? Stream.empty() : Stream.of(Problem.alike(found, words));
    }

    private static Problem problem(List<Primitive> some, UnaryOperator<String> text) {
        return Problem.of(text.apply(names(some)), some.stream().map(Primitive::id).toList());
    }

    private static String names(List<Primitive> some) {
        return Names.listed(some.stream().map(Primitive::name).toList(), 3);
    }
}
