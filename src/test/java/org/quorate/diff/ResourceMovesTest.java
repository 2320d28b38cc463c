package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.RandomShop;
import org.quorate.analysis.Facts;
import org.quorate.diff.ResourceMove.Kind;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// What the cluster does with a new configuration, as Pacemaker's own scheduler plans it.
class ResourceMovesTest {

    private static final int PAIRS = 25;
    private static final Set<String> HARMLESS = Set.of("Start", "Reload", "Migrate");
    /// Seed 6: Pacemaker moves d only in its second transition, after the clone that is colocated with d has started on more nodes.
    /// The test reads the first transition.
    private static final Map<Integer, Mismatch> KNOWN_MISMATCHES = Map.of(6, new Mismatch(Set.of("d"), Set.of()));

    @TempDir
    private Path folder;

    private record Mismatch(Set<String> onlyPredicted, Set<String> onlyInCrmSimulate) {
    }

    private static List<ResourceMove> moves(Design before, Design after) {
        return new ResourceMoves(Facts.of(before.topology()), Facts.of(after.topology())).all();
    }

    @Test
    void aServiceMovesToANewClusterNodeThatItPrefers() {
        Designs cluster = Designs.cluster().nodes(2).property("stonith-enabled", "false").resource("web");
        Design before = cluster.design();

        assertThat(moves(before, cluster.node("node3").location("web", "node3", "INFINITY").design())).singleElement()
                .satisfies(move -> assertThat(move.places()).endsWith("-> node3"));
    }

    @Test
    void aServiceWaitsOnAnotherNodeWhileItsRemoteNodeIsReplaced() {
        Function<String, Design> preferring = remote -> Designs.cluster().nodes(1).property("stonith-enabled", "false").remote(remote)
                .resource("web").location("web", remote, "100").design();

        assertThat(moves(preferring.apply("far"), preferring.apply("near"))).filteredOn(move -> move.resource().equals("web"))
                .map(ResourceMove::places).containsExactly("far -> node1", "node1 -> near");
    }

    @Test
    void aChangedParameterRestartsAResourceAndWhatStartsAfterIt() {
        Designs cluster = Designs.cluster().nodes(1).property("stonith-enabled", "false").resource("db").resource("web").resource("other")
                .order("db", "web");
        Design before = cluster.design();

        List<ResourceMove> moves =
                moves(before, cluster.param("db", "state", "/x").operation("other", "stop", "0s", "timeout", "90s").design());

        assertThat(moves).extracting(ResourceMove::resource, ResourceMove::kind, move -> move.why().orElse(""))
                .containsExactly(org.assertj.core.groups.Tuple.tuple("db", Kind.RESTART, ""),
                        org.assertj.core.groups.Tuple.tuple("web", Kind.RESTART, "db"));
    }

    @Test
    void aNewResourceIsPlacedLastBecausePcsAppendsIt() {
        Design before = Designs.cluster().nodes(2).property("stonith-enabled", "false").resource("a").resource("b").design();
        Design after = Designs.cluster().nodes(2).property("stonith-enabled", "false").resource("new").resource("a").resource("b").design();

        assertThat(Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard())).moves())
                .extracting(move -> move.kind() + " " + move.resource()).containsExactly("START new");
    }

    @Test
    void whatDependsOnARemovedResourceStopsWithItForAMoment() {
        Supplier<Designs> staying = () -> Designs.cluster().nodes(1).property("stonith-enabled", "false").resource("web").resource("other");

        List<ResourceMove> moves = moves(staying.get().resource("db").order("db", "web").design(), staying.get().design());

        assertThat(moves).extracting(move -> move.kind().word() + " " + move.resource() + move.why().map(" after "::concat).orElse(""))
                .containsExactly("Restart web after db", "Stop db");
    }

    @ParameterizedTest
    @CsvSource({"false, MOVE vm, true", "true, MIGRATE vm, false"})
    void aVmOnALeavingNodeRestartsItsServicesUnlessItMigrates(String migrates, String move, boolean restarts) {
        IntFunction<Designs> cluster = nodes -> Designs.cluster().nodes(nodes).property("stonith-enabled", "false").guest("vm", "hut")
                .meta("vm", "allow-migrate", migrates).resource("ledger").location("ledger", "hut", "INFINITY");

        List<String> moves = moves(cluster.apply(3).location("vm", "node3", "10").design(), cluster.apply(2).design()).stream()
                .map(each -> each.kind() + " " + each.resource()).toList();

        assertThat(moves).contains(move);
        assertThat(moves.contains("RESTART ledger")).isEqualTo(restarts);
    }

    @Test
    void interruptsWhatPacemakerInterrupts() throws IOException {
        Map<Integer, Mismatch> mismatches = new TreeMap<>();
        for (int seed = 1; seed <= PAIRS; seed++) {
            Design before = RandomShop.of(seed);
            Design after = RandomShop.of(seed + 1000);
            Set<String> ours = moves(before, after).stream().filter(ResourceMove::interrupts).map(ResourceMove::resource)
                    .collect(Collectors.toCollection(TreeSet::new));
            Set<String> theirs = planned(before, after);
            if (!ours.equals(theirs)) {
                mismatches.put(seed, new Mismatch(without(ours, theirs), without(theirs, ours)));
            }
        }
        assertThat(mismatches).as("mismatches by seed").isEqualTo(KNOWN_MISMATCHES);
    }

    private static Set<String> without(Set<String> all, Set<String> removed) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(removed);
        return rest;
    }

    private Set<String> planned(Design before, Design after) throws IOException {
        return PlannedActions.between(before, after, folder).stream().filter(action -> !HARMLESS.contains(action.verb()))
                .map(PlannedActions.Action::resource).collect(Collectors.toCollection(TreeSet::new));
    }
}
