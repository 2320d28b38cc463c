package org.quorate.simulate.agreement;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.RandomCluster;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Engine;

/// A random cluster and a sequence of events, of which the last step is compared.
record RandomSituation(String name, Facts facts, List<List<String>> steps) {

    /// Returns four situations, named `SEED/0` to `SEED/3`. The first is always the loss of a cluster node.
    static List<RandomSituation> of(int seed) {
        Facts facts = Facts.of(RandomCluster.extended(seed).design().topology());
        SplittableRandom random = new SplittableRandom(-seed);
        return IntStream.range(0, 4).mapToObj(
                number -> new RandomSituation(seed + "/" + number, facts, steps(facts, number == 0 ? 0 : 1 + random.nextInt(10), random)))
                .toList();
    }

    /// Returns four situations in which VMs that depend on storage leave a node or return to it.
    static List<RandomSituation> withMigrations(int seed) {
        Facts facts = Facts.of(RandomHypervisors.design(seed).topology());
        String node = "node:n" + (1 + seed % 2);
        return Stream.of(List.of("standby:" + node), List.of("shutdown:" + node), List.of("standby:" + node, "unstandby:" + node),
                List.of(node, "return:" + node))
                .map(events -> new RandomSituation(seed + "/" + events, facts, events.stream().map(List::of).toList())).toList();
    }

    private static List<List<String>> steps(Facts facts, int kind, SplittableRandom random) {
        List<String> members = new ArrayList<>(facts.nodes().clusterNodes().stream().map(Node::name).toList());
        Collections.shuffle(members, random);
        String member = "node:" + members.getFirst();
        List<String> others = members.subList(1, members.size());
        List<String> remotes = facts.nodes().of(Node.Kind.REMOTE).map(Node::name).toList();
        String service = any(facts.topology().all(Primitive.class)
                .filter(each -> !facts.isFenceDevice(each) && !facts.isRemoteConnection(each))
                .map(Primitive::name).toList(), random);
        return switch (kind) {
            case 0 -> List.of(List.of(member));
            case 1 -> List.of(List.of(member, others.size() > 1 ? "node:" + others.getFirst() : "crash:" + service));
            case 2 -> List.of(List.of("standby:" + member));
            case 3 -> List.of(List.of("shutdown:" + member));
            case 4 -> List.of(List.of("crash:" + service));
            case 5 -> List.of(List.of(member), List.of("return:" + member));
            case 6 -> List.of(List.of(remotes.isEmpty() ? service : any(remotes, random)));
            case 7 -> List.of(each("shutdown:node:", members), each("return:node:", others));
            case 8 -> List.of(List.of("maintenance:" + others.getFirst()), List.of(member));
            case 9 -> List.of(List.of("standby:" + any(facts.nodes().all().stream().map(Node::name).toList(), random)));
            default -> List.of(List.of("split:" + members.getFirst() + "/" + String.join("+", others)));
        };
    }

    private static List<String> each(String prefix, List<String> names) {
        return names.stream().map(prefix::concat).toList();
    }

    private static String any(List<String> names, SplittableRandom random) {
        return names.get(random.nextInt(names.size()));
    }

    /// A failure of crm_simulate counts as a difference.
    List<String> differences(CrmSimulate tool) throws UnclearEventException {
        WhatIf whatIf = whatIf(Engine.BUILT_IN);
        List<Outcome> outcomes = whatIf.play(whatIf.words().instants(steps));
        try {
            return ActionComparison.of(this::whatIf, outcomes, tool).differences().stream()
                    .map(ActionComparison.Difference::text).toList();
        } catch (UncheckedIOException failure) {
            return List.of(failure.toString().replaceAll("java\\.io\\.\\w+: | within \\d+ seconds", ""));
        }
    }

    WhatIf whatIf(Engine engine) {
        return WhatIf.of(facts, engine);
    }
}
