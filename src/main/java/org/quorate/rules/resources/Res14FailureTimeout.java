package org.quorate.rules.resources;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;

final class Res14FailureTimeout implements Rule {

    /// have to be free to return to a node soon: the guides for SAP's enqueue server and for SQL Server's replicas set a minute or less
    private static final Set<String> RETURNING = Set.of("SAPInstance", "ag");

    @Override
    public String id() {
        return "RES-14";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.resources().all().filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .filter(primitive -> !RETURNING.contains(primitive.agent().type())).flatMap(primitive -> {
            long timeout = primitive.meta("failure-timeout").flatMap(Durations::millis).orElse(0L);
            long longest = primitive.operations().stream().flatMap(operation -> Optional.ofNullable(operation.options().get("timeout")).stream())
                    .flatMap(text -> Durations.millis(text).stream()).mapToLong(Long::longValue).max().orElse(0);
            return timeout <= 0 || timeout > longest ? Stream.empty()
                    : Stream.of(Problem.of("failure-timeout of %s is %s, and its longest operation may take %s."
                            .formatted(primitive.name(), Durations.seconds(timeout), Durations.seconds(longest)), primitive.id())
                            .at("failure-timeout")
                            .fix(Remedy.setMeta(primitive, "failure-timeout", "1h")).fix(Remedy.removeMeta(primitive, "failure-timeout")));
        });
    }
}
