package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.headroom.CapacityShortage;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.state.Warning;

/// The rules on quorum, fencing, eligible nodes and capacity report a failure that they cover exactly if the prediction shows it.
class CheckAgreesWithSimulateTest {

    private static final int DESIGNS = Integer.getInteger("quorate.designs", 200);
    private static final int LEAST_PER_ANSWER = 5;
    private static final Rules RULES = RuleCatalogue.standard();

    private final List<String> differences = new ArrayList<>();
    private final Map<String, List<Boolean>> answers = new TreeMap<>();

    @Test
    void onRandomDesigns() {
        IntStream.range(0, DESIGNS).forEach(seed -> new Trial(seed).run());

        assertThat(differences).isEmpty();
        assertThat(answers.keySet()).hasSize(12);
        answers.forEach((law, shown) -> assertThat(
                Math.min(Collections.frequency(shown, true), Collections.frequency(shown, false))).as("the rarer answer of %s", law)
                .isGreaterThanOrEqualTo(LEAST_PER_ANSWER));
    }

    private final class Trial {

        private final int seed;
        private final Facts facts;
        private final WhatIf whatIf;
        private final List<Node> members;
        private final Map<String, List<Problem>> problems = new HashMap<>();
        private final Map<List<ElementId>, Outcome> outcomes = new HashMap<>();

        Trial(int seed) {
            this.seed = seed;
            Topology topology = RandomMachineRoom.of(seed).topology();
            facts = Facts.withoutFixes(topology, Optional.empty());
            whatIf = WhatIf.of(Facts.of(topology));
            members = facts.nodes().clusterNodes();
        }

        void run() {
            FailureDomains.of(facts).all().forEach(this::domain);
            facts.nodes().all().forEach(this::fencing);
            facts.resources().topLevel().forEach(this::eligibleNodes);
            agree("QUO-02", "", reports("QUO-02"), members.stream().map(this::after).anyMatch(outcome -> !hasQuorum(outcome)));
            agree("CAP-01", "", reports("CAP-01"), CapacityShortage.of(facts).nodesToFail().stream()
                    .map(this::after).anyMatch(outcome -> lacksCapacity(outcome)));
            if (members.size() == 2 && !reports("FEN-15") && !reports("FEN-42")) {
                Outcome split = Play.on(Design.of(facts.topology())).then("split:node1/node2");
                Outcome atLevelTwo = Play.on(Design.of(facts.topology())).then("fence-node1", "fence-node2", "split:node1/node2");
                agree("FEN-28, FEN-29", "", reports("FEN-28") || reports("FEN-29"), Stream.of(split, atLevelTwo)
                        .flatMap(outcome -> outcome.warnings().stream()).anyMatch(Warning.FencingRace.class::isInstance));
            }
        }

        private void domain(FailureDomain domain) {
            Outcome outcome = after(domain.element());
            if (domain.kind() != FailureDomain.Kind.HOST && domain.kind() != FailureDomain.Kind.NETWORK) {
                agree("DOM-01", domain, reports("DOM-01", domain.element()), !hasQuorum(outcome));
            }
            if (members.stream().filter(node -> domain.machines().contains(node.machine().orElseThrow())).count() > 1) {
                agree("DOM-11", domain, reports("DOM-11", domain.element()), lacksCapacity(outcome));
            }
            for (Node node : facts.nodes().all()) {
                if (!fencingFails(after(node), node) && !waitsForAnother(outcome, node)) {
                    agree("DOM-02", domain + " " + node.name(), reports("DOM-02", domain.element(), node.element()),
                            outcome.partitions().stream().anyMatch(PartitionOutcome::acts) && fencingFails(outcome, node));
                }
            }
        }

        private void fencing(Node node) {
            if (fencingOf(after(node), node).findAny().isEmpty()) {
                return;
            }
            boolean fails = fencingFails(after(node), node);
            agree("fencing matrix", node.name(), !FencingMatrix.of(facts).row(node.name()).orElseThrow().verdict().isPossible(), fails);
            if (fails && Stream.of("FEN-15", "FEN-17", "FEN-18", "FEN-49").noneMatch(this::reports)) {
                differences.add("seed %d: no rule reports that %s cannot be fenced".formatted(seed, node.name()));
            }
            for (FailureDomain domain : FailureDomains.of(facts).all()) {
                boolean isCovered = domain.kind() == FailureDomain.Kind.FEED
                        || (domain.kind() == FailureDomain.Kind.SWITCH && facts.fencing().levels(node.name()).size() > 1);
                if (!fails && isCovered && fencingOf(after(domain.element()), node).findAny().isEmpty()) {
                    secondFailure(domain, node);
                }
            }
        }

        /// These rules name one of the domains that a node's fencing depends on.
        private void secondFailure(FailureDomain domain, Node node) {
            Outcome outcome = after(domain.element(), node.element());
            if (fencingOf(outcome, node).findAny().isPresent() && !waitsForAnother(outcome, node)) {
                boolean fails = fencingFails(outcome, node);
                ElementId[] subjects = {node.element(), fails ? node.element() : domain.element()};
                agree("DOM-10, FEN-51", domain + " " + node.name(), reports("DOM-10", subjects) || reports("FEN-51", subjects), fails);
            }
        }

        private void eligibleNodes(Resource resource) {
            List<String> parts = facts.resources().primitives(resource).map(Primitive::name).toList();
            Optional<Idle> idle = Placement.estimate(facts).idle().stream().filter(each -> parts.contains(each.resource())).findFirst();
            if (facts.fencing().device(resource.name()).isPresent()) {
                agree("FEN-17", resource.name(), reports("FEN-17", resource.id()), idle.isPresent());
                return;
            }
            if (idle.filter(each -> each.root() == Reason.CAPACITY).isPresent() || facts.nodes().find(resource.name()).isPresent()) {
                return;
            }
            agree("eligible nodes", resource.name(), facts.locations().allowed(resource).isEmpty(), idle.isPresent());
            agree("RES-06, RES-22", resource.name(), Stream.concat(Stream.of(resource), facts.resources().primitives(resource))
                    .anyMatch(part -> reports("RES-22", part.id()) || reports("RES-06", part.id())), idle.isPresent());
            if (idle.isEmpty() && !(resource instanceof Clone)) {
                String instance = parts.getFirst();
                Outcome outcome = after(facts.nodes().find(whatIf.running().placement().getOrDefault(instance, "")).orElseThrow());
                if (hasQuorum(outcome) && outcome.fenced().stream().allMatch(each -> each.possible() && !each.isReset())
                        && !lacksCapacity(outcome)) {
                    agree("RES-28", resource.name(), reports("RES-28", resource.id()), !outcome.after().placement().containsKey(instance));
                }
            }
        }

        private Outcome after(Node node) {
            return after(node.machine().orElseThrow());
        }

        private Outcome after(ElementId... failed) {
            return outcomes.computeIfAbsent(List.of(failed),
                    all -> whatIf.next(whatIf.running(), all.stream().<Event>map(id -> new Event.Fail(Part.of(id))).toList()));
        }

        private boolean reports(String id, ElementId... subjects) {
            Rule rule = RULES.check(id).orElseThrow();
            return problems.computeIfAbsent(id, _ -> rule.missing(facts).isPresent() ? List.of() : rule.check(facts).toList()).stream()
                    .anyMatch(problem -> problem.subjects().containsAll(List.of(subjects)));
        }

        private void agree(String law, Object subject, boolean reported, boolean shown) {
            answers.computeIfAbsent(law, _ -> new ArrayList<>()).add(shown);
            if (reported != shown) {
                differences.add("%s %s: seed %d %s".formatted(law, reported ? "is not shown" : "is not reported", seed, subject));
            }
        }
    }

    private static boolean hasQuorum(Outcome outcome) {
        return outcome.partitions().stream().anyMatch(PartitionOutcome::quorate);
    }

    private static boolean lacksCapacity(Outcome outcome) {
        return outcome.fates().stream()
                .anyMatch(fate -> fate.from().isPresent() && fate.reason().equals(Optional.of(new FateReason.Unplaced(Reason.CAPACITY))));
    }

    private static boolean fencingFails(Outcome outcome, Node node) {
        return fencingOf(outcome, node).anyMatch(each -> !each.possible());
    }

    private static boolean waitsForAnother(Outcome outcome, Node node) {
        return fencingOf(outcome, node).anyMatch(each -> each.reason() instanceof FencingReason.Behind);
    }

    private static Stream<FencingOutcome> fencingOf(Outcome outcome, Node node) {
        return outcome.fenced().stream().filter(each -> each.node().equals(node.name()) && !each.isReset());
    }
}
