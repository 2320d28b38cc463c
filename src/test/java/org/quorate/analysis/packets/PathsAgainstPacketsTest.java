package org.quorate.analysis.packets;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.packets.Bridges.Packet;
import org.quorate.analysis.packets.Probes.Probe;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Routes;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Topology;

/// Compares the paths of random designs with packets in network namespaces.
class PathsAgainstPacketsTest {

    private static final int FAILURES = 20;
    /// A model that ignores one of these keys must disagree with the packets.
    private static final Map<String, String> BROKEN_MODELS = Map.of("uplinks", ", uplinks: \\[.*?]", "mirrors", ", mirrors: \\[.*?]",
            "networks of links", "(?<=to: site\\d), networks: \\[.*?]");

    private record Verdict(Route.Status status, boolean hasArrived, Flow flow, List<Part> failed) {

        boolean disagrees() {
            return status == (hasArrived ? Route.Status.CUT : Route.Status.WORKS);
        }

        String text() {
            return "%s (%s) from %s to %s: %s after %s".formatted(flow.purpose(), flow.subject(), flow.source().name(),
                    flow.destinations().getFirst().name(), status,
                    failed.stream().map(part -> part.element().value() + part.suffix()).toList());
        }
    }

    private record Measurement(String hostOfGuest, List<Probe> probes, List<List<Part>> failures, List<Set<Packet>> arrived) {

        List<Verdict> compareWith(Facts facts) {
            List<Outage> outages = failures.stream().map(FaultTree.of(facts)::outage).toList();
            List<Verdict> verdicts = new ArrayList<>();
            for (Probe probe : probes) {
                Route route = Routes.of(facts).of(probe.flow().apply(Flows.of(facts)), Map.of("vm", hostOfGuest));
                for (int round = 0; round < failures.size(); round++) {
                    Route.Status status = route.state(outages.get(round)).status();
                    assertThat(route.isOpen(outages.get(round))).isEqualTo(status != Route.Status.CUT);
                    verdicts.add(new Verdict(status, probe.packets().stream().anyMatch(arrived.get(round)::contains), route.flow(),
                            failures.get(round)));
                }
            }
            return verdicts;
        }
    }

    @TempDir
    Path folder;

    @Test
    @Tag("realcluster")
    void aSample() throws Exception {
        // In 52, a VM has a port on a network where its host has none. In 191, a port's switch is in another site than its host.
        compare(0, 1, 2, 3, 52, 191);
    }

    @Test
    @Tag("full")
    void twoHundredTopologies() throws Exception {
        compare(IntStream.range(0, 200).toArray());
    }

    private void compare(int... seeds) throws Exception {
        Map<Route.Status, Integer> counts = new EnumMap<>(Route.Status.class);
        Map<String, Long> errorsOfBrokenModels = new TreeMap<>();
        List<String> disagreements = new ArrayList<>();
        for (int seed : seeds) {
            String design = RandomCabling.withoutRings(seed);
            Facts facts = read(design);
            Measurement measured = measure(facts, new Random(seed));
            List<Verdict> verdicts = measured.compareWith(facts);
            verdicts.forEach(each -> counts.merge(each.status(), 1, Integer::sum));
            List<String> wrong = verdicts.stream().filter(Verdict::disagrees).map(Verdict::text).limit(3).toList();
            if (!wrong.isEmpty()) {
                disagreements.add("Seed %d, guest on %s: %s%n%s".formatted(seed, measured.hostOfGuest(), wrong, design));
            }
            for (Map.Entry<String, String> broken : BROKEN_MODELS.entrySet()) {
                List<Verdict> blind = measured.compareWith(read(design.replaceAll(broken.getValue(), "")));
                errorsOfBrokenModels.merge(broken.getKey(), blind.stream().filter(Verdict::disagrees).count(), Long::sum);
            }
        }
        System.out.printf("%d topologies: %s; errors of broken models: %s%n", seeds.length, counts, errorsOfBrokenModels);
        assertThat(disagreements).isEmpty();
        assertThat(errorsOfBrokenModels).doesNotContainValue(0L);
        int assumed = counts.getOrDefault(Route.Status.ASSUMED, 0);
        assertThat(counts.get(Route.Status.WORKS)).isGreaterThan(2 * assumed);
        assertThat(counts.get(Route.Status.CUT)).isGreaterThan(2 * assumed);
    }

    private Measurement measure(Facts facts, Random random) throws IOException {
        List<List<Part>> failures = failures(facts.topology(), random);
        String hostOfGuest = random.nextBoolean() ? "n1" : "n2";
        Installation installation = new Installation(facts.topology(), facts.topology().named(Host.class, hostOfGuest).orElseThrow().id());
        List<Probe> probes = Probes.of(facts, installation, hostOfGuest).stream().filter(each -> !each.packets().isEmpty()).toList();
        List<Packet> packets = probes.stream().flatMap(each -> each.packets().stream()).distinct().toList();
        return new Measurement(hostOfGuest, probes, failures, installation.bridges().send(packets, failures, folder));
    }

    /// Returns no failure, and then failures of one to three parts.
    private static List<List<Part>> failures(Topology topology, Random random) {
        List<Part> parts = new ArrayList<>();
        topology.all(PhysicalElement.class).forEach(each -> parts.add(Part.of(each.id())));
        topology.all(Host.class).forEach(host -> parts.add(Part.controller(host.id())));
        topology.all(Machine.class).forEach(
                machine -> IntStream.rangeClosed(1, machine.ports().size()).forEach(port -> parts.add(Part.port(machine.id(), port))));
        List<List<Part>> failures = new ArrayList<>(List.of(List.of()));
        while (failures.size() <= FAILURES) {
            Collections.shuffle(parts, random);
            failures.add(List.copyOf(parts.subList(0, random.nextInt(1, 4))));
        }
        return failures;
    }

    private Facts read(String design) throws IOException, UnusableFileException {
        return Facts.of(DesignFile.read(Files.writeString(folder.resolve("design.yaml"), design)).design().topology());
    }
}
