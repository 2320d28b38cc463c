package org.quorate.compose.cabling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Ports;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Applies random patterns to random selections, several times in a row, so that later rounds meet partly cabled designs.
class CablePatternLawTest {

    private static final int SEEDS = Integer.getInteger("cabling.seeds", 24);
    private static final int ROUNDS = 3;

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void patternsOnlyAddWhatIsMissing(int seed) throws Exception {
        Random random = new Random(seed * 7919L);
        Design before = DesignText.parse("design.yaml", randomDesign(random)).design();
        for (int round = 0; round < ROUNDS; round++) {
            boolean isForAll = random.nextBoolean();
            List<ElementId> selection =
                    before.topology().all(Host.class).filter(_ -> !isForAll && random.nextBoolean()).map(Host::id).toList();
            CablingSetup setup = setup(before, selection);
            List<CableRow> rows = setup.proposal().stream()
                    .map(row -> row.withWanted(random.nextInt(4) > 0).withPattern(List.of(CablePattern.values()).get(random.nextInt(3))))
                    .toList();
            CablingResult result = setup.result(rows);
            Design after = result.design();

            assertThat(setup(after, selection).result(rows).design()).as("applied twice").isEqualTo(after);
            assertCablesStay(before, after);
            assertThat(cables(after).size() - cables(before).size()).isEqualTo(result.cableCount());
            assertNothingCrossesSites(after.topology());
            assertNoNewErrors(before, after);
            assertThat(DesignText.parse("design.yaml", DesignText.print(after, Comments.NONE)).warnings()).isEmpty();
            before = after;
        }
    }

    private static CablingSetup setup(Design design, List<ElementId> selection) {
        return new CablingSetup(design, Facts.of(design.topology()), selection);
    }

    /// With only one ring, FEN-26 rightly reports a site link that also carries the fencing.
    private static void assertNoNewErrors(Design before, Design after) {
        List<String> allowed = new ArrayList<>(errors(before));
        if (after.topology().cluster().corosync().links().size() == 1 && after.topology().all(SiteLink.class).findAny().isPresent()) {
            allowed.add("FEN-26");
        }
        assertThat(errors(after)).isSubsetOf(allowed);
    }

    private static List<String> errors(Design design) {
        return new Checker(RuleCatalogue.standard()).check(design).findings().stream().filter(finding -> finding.severity()
                == Severity.ERROR)
                .map(Finding::rule).toList();
    }

    private static List<String> cables(Design design) {
        return design.topology().elements().stream().flatMap(element -> Ports.all(element).stream()
                .flatMap(port -> port.through().map(device -> element.id() + " " + port.network() + " " + device).stream())).toList();
    }

    private static void assertCablesStay(Design before, Design after) {
        List<String> missing = new ArrayList<>(cables(before));
        cables(after).forEach(missing::remove);
        assertThat(missing).isEmpty();
    }

    private static void assertNothingCrossesSites(Topology topology) {
        Map<ElementId, Set<ElementId>> sitesBySwitch = new HashMap<>();
        for (Element element : topology.elements()) {
            List<ElementId> ends =
                    element instanceof Switch device ? Stream.concat(Stream.of(device.id()), device.uplinks().stream()).toList()
                            : Ports.all(element).stream().flatMap(port -> port.through().stream()).toList();
            DevicePlace.of(topology, element).site()
                    .ifPresent(site -> ends.forEach(end -> sitesBySwitch.computeIfAbsent(end, _ -> new HashSet<>()).add(site)));
        }
        assertThat(sitesBySwitch).allSatisfy((_, sites) -> assertThat(sites).hasSize(1));
    }

    private static String randomDesign(Random random) {
        int sites = random.nextInt(4);
        int racks = 1 + random.nextInt(4);
        int nodes = 2 + random.nextInt(4);
        StringBuilder text = new StringBuilder("quorate: 4\ntopology:\n  sites: [");
        IntStream.range(0, sites).forEach(site -> text.append("{name: s%d}, ".formatted(site)));
        text.append("]\n  networks: [{name: lan, purpose: service}]\n  racks:\n");
        for (int rack = 0; rack < racks; rack++) {
            text.append("    - {name: r%d%s}\n".formatted(rack, sites == 0 ? "" : ", site: s" + rack % sites));
        }
        if (sites > 1) {
            text.append("  siteLinks: [{name: fibre, from: s0, to: s1%s}]\n".formatted(random.nextBoolean() ? ", networks: [lan]" : ""));
        }
        Supplier<String> place = () -> random.nextInt(6) == 0 ? "" : ", place: r" + random.nextInt(racks);
        text.append("  pdus: [{name: pdu, rack: r0, address: 10.9.0.99}]\n  switches: [");
        for (int i = random.nextInt(4); i > 0; i--) {
            text.append("{name: old%d%s%s}, ".formatted(i, place.get(), random.nextBoolean() ? ", networks: [lan]" : ""));
        }
        text.append("]\n  storage: [{name: san, protocol: %s%s}]\n".formatted(random.nextBoolean() ? "FC" : "iSCSI", place.get()));
        text.append("  hosts:\n    - {name: remote1%s}\n".formatted(place.get()));
        for (int i = 1; i <= nodes; i++) {
            String ports = String.join(", ", Collections.nCopies(random.nextInt(3), "{network: lan}"));
            text.append("    - {name: node%d%s, controller: {address: 10.9.0.%d}, ports: [%s]}\n".formatted(i, place.get(), i, ports));
        }
        List<String> addresses = List.of("", "'10.0.0.{n}'", "'10.0.2.{n}', '10.5.0.{n}'", "'node{n}.example.com'", "'fd00::{n}'");
        String chosen = addresses.get(random.nextInt(addresses.size()));
        return text + """
                cluster:
                  name: c
                  nodes: [{node: node1..node%d%s}]
                  fencing: {by: [controller]}
                  resources:
                    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.%d.200}}
                    - {primitive: remote1, agent: "ocf:pacemaker:remote", machine: remote1, parameters: {server: 10.0.%d.61}}
                """.formatted(nodes, chosen.isEmpty() ? "" : ", addresses: [" + chosen + "]", random.nextInt(3), random.nextInt(3));
    }
}
