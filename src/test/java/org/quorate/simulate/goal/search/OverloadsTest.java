package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.model.FailureKind.HOST;
import static org.quorate.model.FailureKind.NODES;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalVerdict;

/// VMs on hosts without a placement strategy. Sizes are in GiB.
class OverloadsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static String text(List<Integer> hosts, List<Integer> vms) {
        StringBuilder text = new StringBuilder("""
                quorate: 4
                design: {title: overloads, pacemaker: 2.1.7}
                goals: [{survive: [host]}]
                topology:
                  storage: [{name: san}]
                  hosts:
                """);
        for (int i = 1; i <= hosts.size(); i++) {
            text.append("    - {name: n%d, memory: %d, controller: {address: 10.0.9.%1$d}}\n".formatted(i, hosts.get(i - 1) * 1024));
        }
        text.append("  virtualMachines:\n");
        for (int i = 1; i <= vms.size(); i++) {
            text.append("    - {name: g%d, memory: %d, storage: [san]}\n".formatted(i, vms.get(i - 1) * 1024));
        }
        text.append("cluster:\n  name: prod\n  resourceDefaults: {resource-stickiness: 100}\n  nodes:\n");
        for (int i = 1; i <= hosts.size(); i++) {
            text.append("    - {node: n%d, nodeId: %1$d}\n".formatted(i));
        }
        text.append("  fencing: {by: [controller], secret: bmc}\n  resources:\n");
        for (int i = 1; i <= vms.size(); i++) {
            text.append(
                    "    - {primitive: vm%d, agent: 'ocf:heartbeat:VirtualDomain', parameters: {config: /etc/g%1$d.xml}, machine: g%1$d}\n"
                            .formatted(i));
        }
        return text.toString();
    }

    private static Design read(String text) {
        try {
            return DesignText.parse("overloads", text).design();
        } catch (UnusableFileException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    private static List<GoalCell> cells(String text) {
        Design design = read(text);
        return DesignCheck.of(CHECKER, design).verdicts().including(List.of(HOST)).required();
    }

    private static List<Integer> alike(int count, int size, Integer... more) {
        List<Integer> sizes = new ArrayList<>(Collections.nCopies(count, size));
        sizes.addAll(List.of(more));
        return sizes;
    }

    @Test
    void anOverloadThatNeedsAnEarlierMoveMissesTheGoal() {
        List<GoalCell> cells = cells(text(alike(4, 64), alike(2, 40)));

        assertThat(cells).extracting(cell -> cell.verdict().orElseThrow()).containsExactly(GoalVerdict.NOT_MET, GoalVerdict.UNKNOWN);
        assertThat(cells.getFirst().value()).isEqualTo("Does not fit");
    }

    @Test
    void alikeServicesShareNoCheck() {
        List<GoalCell> cells = cells(text(alike(5, 34), alike(30, 4)));

        assertThat(cells).anyMatch(cell -> cell.value().equals("Does not fit")).noneMatch(cell -> cell.is(GoalVerdict.MET));
    }

    @Test
    void theChosenNodeIsCheckedAmongManyVms() {
        assertThat(cells(text(alike(4, 256, 30), alike(35, 4)))).anyMatch(cell -> cell.value().equals("Does not fit"));
    }

    @Test
    void aSearchThatIsTooLargeGivesNoMetGoal() {
        assertThat(cells(text(alike(10, 64), alike(39, 2, 40)))).allMatch(cell -> cell.detail().equals("may not fit"));
    }

    @Test
    void manyVmsWithEnoughCapacityNeedNoSearch() {
        assertThat(cells(text(alike(10, 64), alike(40, 4)))).allMatch(cell -> cell.is(GoalVerdict.MET));
    }

    @Test
    void theChosenNodeIsCheckedAlthoughAnotherVmFitsNowhere() {
        assertThat(cells(text(List.of(128, 16, 64), List.of(100, 8, 32)))).hasSize(3)
                .allMatch(cell -> cell.value().equals("Does not fit"));
    }

    @Test
    void aVmIsInDoubtIfAnotherOneOverloadsItsHost() {
        String text = text(List.of(128, 32, 128), List.of(30, 8)).replace("{survive:", "{services: [vm2], survive:")
                + "  constraints: [{location: home, resource: vm2, node: n2, score: 1000}]\n";

        assertThat(cells(text)).singleElement().extracting(GoalCell::detail).isEqualTo("host is full");
    }

    @Test
    void aHostNeedsMemoryItself() {
        assertThat(cells(text(alike(3, 96), List.of(96))).getFirst().gap().orElseThrow().text()).contains("no memory for the host itself");
        assertThat(cells(text(alike(3, 96), List.of(90))).getFirst().verdict()).contains(GoalVerdict.MET);
    }

    @Test
    void aVmOutsideTheClusterTakesMemoryFromItsHost() {
        String text = text(alike(3, 96), List.of(90)).replace("\ncluster:", "\n    - {name: other, memory: 16384, host: n2}\ncluster:");

        assertThat(cells(text).getFirst().verdict()).contains(GoalVerdict.NOT_MET);
    }

    @Test
    void aVmOutsideTheClusterWithoutASizeIsACondition() {
        String text = text(alike(3, 96), List.of(90)).replace("\ncluster:", "\n    - {name: other, host: n2}\ncluster:");

        assertThat(cells(text).getFirst().gap().orElseThrow().text()).endsWith("the VMs fit (the memory of other is unknown).");
    }

    @ParameterizedTest
    @CsvSource({"3, 7, false", "5, 9, false", "3, 8, true", "5, 11, true"})
    void noNodeGetsMoreVmsThanTheBound(int hosts, int vms, boolean areGuestNodes) {
        String text = text(alike(hosts, 64), alike(vms, 1)).replace("goals:", "intentions: {survive: %d}\ngoals:".formatted(hosts / 2));
        Design design = read(areGuestNodes ? text.replaceAll("machine: (g\\d+)", "$0, meta: {remote-node: $1}") : text);
        Facts facts = Facts.of(design.topology());
        SearchContext context = GoalSearch.of(facts).context();
        EvenSpread spread = new EvenSpread(context);
        KindFailures failures = KindFailures.of(context, NODES, false);
        assertThat(spread.hasEnoughCapacity(failures)).isTrue();

        List<StableState> states = new ArrayList<>(List.of(context.places().start()));
        context.places().moves().forEach(move -> context.places().reach(move).ifPresent(arrival -> states.add(arrival.state())));
        for (StableState state : states) {
            for (GoalFailure failure : failures.in(state.condition()).toList()) {
                Map<String, String> placement = context.whatIf().next(state.condition(), failure.events()).after().placement();
                for (Node node : facts.nodes().clusterNodes()) {
                    assertThat(Capacity.of(facts).vms().filter(vm -> node.name().equals(placement.get(vm.name()))))
                            .as("%s, %s", state.steps(), failure.name())
                            .hasSizeLessThanOrEqualTo(spread.mostVms(node, hosts - hosts / 2) + (state.steps().isEmpty() ? 0 : 1));
                }
            }
        }
    }
}
