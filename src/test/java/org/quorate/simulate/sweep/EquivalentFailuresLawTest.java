package org.quorate.simulate.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.FailureKind;
import org.quorate.model.Machine;
import org.quorate.simulate.sweep.RandomRacks.Difference;
import org.quorate.simulate.sweep.RandomRacks.Workload;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.Services;

/// The shortcuts of a sweep give the same results as a simulation of each failure. `-Dquorate.sweep.seeds=N` tries more designs.
class EquivalentFailuresLawTest {

    private static final int PAIRS = 30;

    /// 60 consecutive seeds combine each workload with each difference.
    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("quorate.sweep.seeds", 15));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shortcutsChangeNoResult(int seed) {
        Facts facts = RandomRacks.of(List.of(Workload.values()).get(seed % Workload.values().length),
                List.of(Difference.values()).get(seed % Difference.values().length), seed);
        WhatIf whatIf = WhatIf.of(facts);
        SingleFailures singles = SingleFailures.of(whatIf);
        CombinedFailures combined = new CombinedFailures(singles, true);

        for (List<Event> alike : singles.equivalents().classes(singles.events())) {
            assertThat(alike.stream().map(event -> compare(whatIf, combined, List.of(event))).distinct()).as("%s", alike).hasSize(1);
        }
        List<Part> machines = new ArrayList<>(facts.topology().all(Machine.class).map(each -> Part.of(each.id())).toList());
        Random random = new Random(seed);
        for (int i = 0; i < PAIRS; i++) {
            Collections.shuffle(machines, random);
            compare(whatIf, combined, List.of(new Event.Fail(machines.get(0)), new Event.Fail(machines.get(1))));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CLONE", "PAIRS", "GUESTS"})
    void alikeNodesShareAClass(Workload workload) {
        Facts facts = RandomRacks.of(workload, Difference.NONE, 1);
        List<Event> machines =
                facts.remotes().stream().<Event>map(each -> new Event.Fail(Part.of(each.node().machine().orElseThrow()))).toList();

        assertThat(SingleFailures.of(facts).equivalents().classes(machines)).hasSizeLessThan(machines.size());
    }

    /// Without sharing, the work for ports and crashes grows with the square of the nodes.
    @ParameterizedTest
    @CsvSource({"clone, ''", "pairs, ''", "guests, ''", "clone, migration-threshold: 1", "pairs, migration-threshold: 1",
            "guests, migration-threshold: 1"})
    void portsAndCrashesShareTheirResults(String workload, String meta) throws UnusableFileException {
        Facts facts = Facts.of(DesignText.parse(workload, cabled(workload, meta)).design().topology());
        SingleFailures singles = SingleFailures.of(facts);
        CombinedFailures combined = new CombinedFailures(singles, true);

        for (FailureKind kind : List.of(FailureKind.NETWORK, FailureKind.CRASH)) {
            List<List<Event>> classes = singles.equivalents().classes(FailureList.of(facts).of(kind, singles.whatIf().running()));
            boolean shares = classes.stream().anyMatch(alike -> alike.size() > 1 && !singles.result(alike.getFirst()).effects().isEmpty());
            boolean hasOnlyVirtualPorts = kind == FailureKind.NETWORK && workload.equals("guests");
            assertThat(shares).as("%s", kind).isEqualTo(!hasOnlyVirtualPorts);
            classes.forEach(alike -> alike.forEach(event -> compare(singles.whatIf(), combined, List.of(event))));
        }
    }

    /// Twelve remote or guest nodes, each with one port.
    private static String cabled(String workload, String meta) {
        boolean hasGuests = workload.equals("guests");
        StringBuilder machines = new StringBuilder(hasGuests ? "  virtualMachines:\n" : "");
        StringBuilder resources = new StringBuilder();
        StringBuilder constraints = new StringBuilder();
        for (int i = 1; i <= 12; i++) {
            if (hasGuests) {
                machines.append("    - {name: far%d, ports: [{network: lan, address: 10.0.1.%1$d}]}\n".formatted(i));
                resources.append(("    - {primitive: vm-far%d, agent: 'ocf:heartbeat:VirtualDomain', parameters: {config: /far%1$d.xml}, "
                        + "meta: {remote-node: far%1$d, remote-addr: 10.0.1.%1$d}}\n").formatted(i));
            } else {
                machines.append(("    - {name: far%d, controller: {address: 10.9.1.%1$d}, "
                        + "ports: [{network: lan, through: sw%2$d, address: 10.0.1.%1$d}]}\n").formatted(i, 1 + i % 2));
                resources.append(
                        "    - {primitive: far%d, agent: 'ocf:pacemaker:remote', parameters: {server: 10.0.1.%1$d}}\n".formatted(i));
            }
            String carrier = (hasGuests ? "vm-far" : "far") + i;
            constraints.append("    - {location: holder%d, resource: %s, node: head1, score: 10}\n".formatted(i, carrier));
            int app = hasGuests ? i : 1 + (i - 1) % 6;
            if (!workload.equals("clone")) {
                constraints.append("    - {location: at-far%d, resource: app%2$d, node: far%1$d, score: %3$d, discovery: exclusive}\n"
                        .formatted(i, app, app == i ? 100 : 50));
            }
            if (!workload.equals("clone") && app == i) {
                resources.append("""
                            - {primitive: ip%d, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.0.2.%1$d}}
                            - {primitive: server%1$d, agent: 'systemd:server'}
                            - {group: app%1$d, members: [ip%1$d, server%1$d]}
                        """.formatted(i));
            }
        }
        if (workload.equals("clone")) {
            resources.append("    - {primitive: worker, agent: 'systemd:worker'}\n    - {clone: workers, of: worker}\n");
        }
        return """
                quorate: 4
                topology:
                  networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/16}]
                  switches: [{name: sw0, networks: [lan]}, {name: sw1, networks: [lan]}, {name: sw2, networks: [lan]}]
                  hosts:
                    - name: head1..head3
                      controller: {address: "10.9.0.{n}"}
                      ports: [{network: lan, through: sw0, address: "10.0.0.{n}"}]
                %scluster:
                  name: far
                  nodes: [{node: head1..head3}]
                  resourceDefaults: {resource-stickiness: 100, %s}
                  fencing: {by: [controller]}
                  resources:
                    - {primitive: queue, agent: 'systemd:queue'}
                %s  constraints:
                %s""".formatted(machines, meta, resources, constraints);
    }

    /// Compares a result with its simulation, and returns what equivalent failures have in common.
    private static List<?> compare(WhatIf whatIf, CombinedFailures combined, List<Event> events) {
        CombinedFailures.Effect effect = combined.effect(events);
        FencingPlan plan = whatIf.plan(whatIf.running(), events);
        Outcome outcome = whatIf.next(whatIf.running(), events);
        ServiceImpact impact = ServiceImpact.of(whatIf, outcome);
        List<String> down = impact.results().units(ServiceEffect::isDown).stream().map(Services.Unit::name).toList();
        RecoveryTimes times = RecoveryTimes.of(outcome, impact);

        if (plan.failures().condition().paths().failedMonitors().isEmpty()) {
            assertThat(whatIf.plan(events).situation()).as("%s", events).isEqualTo(plan.situation());
        }
        assertThat(effect.failure().down()).as("%s", events).containsExactlyInAnyOrderElementsOf(down);
        if (events.size() == 1) {
            assertThat(effect.failure().times()).as("%s", events).contains(times);
            assertThat(effect.failure().effects()).as("%s", events).isEqualTo(new EffectReader(whatIf).of(outcome, impact.results()));
        }
        plan.winner().ifPresent(winner -> compareFencing(whatIf, effect.endangered(), plan));
        return List.of(times, down.size(), outcome.fenced().size());
    }

    private static void compareFencing(WhatIf whatIf, List<Node> endangered, FencingPlan plan) {
        List<Node> executors = whatIf.fencingStage().nodes(plan.membership().partitions().get(plan.winner().orElseThrow()));
        Outage outage = plan.failures().outage();
        List<Node> expected = whatIf.facts().nodes().of(Node.Kind.REMOTE)
                .filter(node -> !FenceAvailability.of(whatIf.facts()).outlook(node, executors, outage).possible()).toList();

        assertThat(endangered.stream().filter(node -> !node.isClusterNode()).toList())
                .as("%s", outage.failed()).isEqualTo(expected);
    }
}
