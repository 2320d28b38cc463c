package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.OnlineCib;
import org.quorate.RandomShop;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.diff.ResourceMove.Kind;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.model.Design;

/// What the cluster does with a new configuration, as Pacemaker's own scheduler plans it.
class ResourceMovesTest {

    private static final int PAIRS = 25;
    private static final Pattern INTERRUPTED = Pattern.compile("\\* (?:Stop|Restart|Move|Migrate|Recover|Demote) +([^ :]+)");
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
    void aChangedParameterRestartsAResourceAndWhatStartsAfterIt() {
        Designs cluster = Designs.cluster().nodes(1).property("stonith-enabled", "false").resource("db").resource("web").resource("other")
                .order("db", "web");
        Design before = cluster.design();

        List<ResourceMove> moves =
                moves(before, cluster.param("db", "fake", "x").operation("other", "stop", "0s", "timeout", "90s").design());

        assertThat(moves).extracting(ResourceMove::resource, ResourceMove::kind, move -> move.why().orElse(""))
                .containsExactly(org.assertj.core.groups.Tuple.tuple("db", Kind.RESTART, ""),
                        org.assertj.core.groups.Tuple.tuple("web", Kind.RESTART, "db"));
    }

    @Test
    void whatDependsOnARemovedResourceStopsWithItForAMoment() {
        Supplier<Designs> staying = () -> Designs.cluster().nodes(1).property("stonith-enabled", "false").resource("web").resource("other");

        List<ResourceMove> moves = moves(staying.get().resource("db").order("db", "web").design(), staying.get().design());

        assertThat(moves).extracting(move -> move.kind().word() + " " + move.resource() + move.why().map(" after "::concat).orElse(""))
                .containsExactly("Restart web after db", "Stop db");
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

    /// The earlier configuration is started in a simulation, whose status then stands under each later one.
    private Set<String> planned(Design before, Design after) throws IOException {
        RealTool simulate = RealTool.require("crm_simulate");
        Files.writeString(folder.resolve("before.xml"), OnlineCib.of(cib(before)));
        simulate.run(folder, "-S", "-x", "before.xml", "-O", "running.xml");
        Set<String> interrupted = new TreeSet<>();
        for (Design next : Stream.concat(ChangeScript.beforeThePush(before.topology(), after.topology()).map(before::withTopology).stream(),
                Stream.of(after)).toList()) {
            String running = Files.readString(folder.resolve("running.xml"));
            String configured = cib(next);
            Files.writeString(folder.resolve("after.xml"),
                    configured.substring(0, configured.indexOf("<status")).replaceFirst("<cib ", "<cib have-quorum=\"1\" ")
                            + running.substring(running.indexOf("<status")));
            String plan = simulate.run(folder, "-S", "-x", "after.xml", "-O", "running.xml").output();
            INTERRUPTED.matcher(plan).results().forEach(found -> interrupted.add(found.group(1)));
        }
        return interrupted;
    }

    private static String cib(Design design) {
        return new CibExporter().export(design, ExportOptions.DEFAULT).text();
    }
}
