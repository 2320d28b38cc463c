package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterPart;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

/// Compares the timeouts of the containers of bundles with the advice of their agent, for RES-23. Only the operation defaults set them.
///
/// Source: lib/pengine/bundle.c (`create_container_resource`)
final class ContainerTimeouts {

    private static final int NAMED = 3;

    private record Shortfall(String action, long given, long advised) {
    }

    private ContainerTimeouts() {
    }

    static Stream<Problem> problems(Facts facts) {
        if (facts.topology().cluster().unknown().contains(ClusterPart.OPERATION_DEFAULTS)) {
            return Stream.empty();
        }
        List<Bundle> hurried = facts.topology().all(Bundle.class).filter(bundle -> !shortfalls(facts, bundle).isEmpty()).toList();
        return Problem.byCause(hurried, bundle -> shortfalls(facts, bundle), alike -> problem(facts, alike));
    }

    private static List<Shortfall> shortfalls(Facts facts, Bundle bundle) {
        Primitive container = OperationTimes.container(bundle);
        List<Shortfall> found = new ArrayList<>();
        for (String action : List.of("start", "stop")) {
            long advised = Res23TimeToStartAndStop.advice(container.agent(), action).orElse(0L);
            facts.actions().timeout(container, action).filter(given -> given < advised)
                    .ifPresent(given -> found.add(new Shortfall(action, given, advised)));
        }
        return found;
    }

    private static Problem problem(Facts facts, List<Bundle> alike) {
        List<Shortfall> shortfalls = shortfalls(facts, alike.getFirst());
        List<String> texts = shortfalls.stream().map(each -> "a %s timeout of %s (recommended: %s)".formatted(each.action(),
                Durations.seconds(each.given()), Durations.seconds(each.advised()))).toList();
        Problem problem =
                Problem.of("The containers of %s have %s.".formatted(Names.listed(alike.stream().map(Bundle::name).toList(), NAMED),
                        Names.listed(texts)), alike.stream().map(Bundle::id).toList()).withCase("container");
        boolean isStopShort = shortfalls.stream().anyMatch(each -> each.action().equals("stop"));
        String advised = Durations.seconds(shortfalls.stream().mapToLong(Shortfall::advised).max().orElseThrow());
        Problem explained = isStopShort ? problem.because(Res23TimeToStartAndStop.afterStop(facts)) : problem;
        return withDefaultTimeout(facts, explained, advised);
    }

    /// Offers to raise the default timeout, unless rules choose between several.
    static Problem withDefaultTimeout(Facts facts, Problem problem, String timeout) {
        boolean hasRules = facts.topology().cluster().operationDefaults().stream().anyMatch(set -> set.rule().isPresent());
        return hasRules ? problem : problem.choice(Edit.of("Set the default timeout of all operations to " + timeout,
                design -> Changes.cluster(design, cluster -> cluster
                        .withOperationDefaults(NvSet.with(cluster.operationDefaults(), "timeout", Optional.of(Value.of(timeout)))))));
    }
}
