package org.quorate.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.failover.Drift;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.Element;
import org.quorate.model.Network;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.MemorySize;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Provides the paragraphs below the table of tolerated failures.
record FailureNotes(Review review, FailureResults results) {

    Stream<String> all() {
        return Stream.of(crashes(), room(), loose(), unused(), links()).flatMap(Optional::stream);
    }

    private Optional<String> crashes() {
        return Optional.of((review.granted().hosts().isEmpty() ? "Here a host failure is a crash: the host keeps its power. "
                : "Here a host failure is a crash of one node's VM: its hypervisor continues to run. ")
                + "Power sources, networks, switches, racks and sites that are not in the design were not simulated.")
                .filter(_ -> ExternalRisks.isPowerUnknown(review));
    }

    private Optional<String> links() {
        if (review.facts().nodes().clusterNodes().size() < 2) {
            return Optional.empty();
        }
        boolean hasNetworks = review.design().topology().all(Network.class).findAny().isPresent();
        return Optional.of(oneLink() + " The failure of a whole network was not simulated" + (hasNetworks
                ? ". To simulate it for each network in the design, run quorate sweep --all." : ", because the design has no networks."));
    }

    /// A link can fail even if the design has no port for it.
    private String oneLink() {
        Facts facts = review.facts();
        SingleFailures singles = SingleFailures.of(review.fresh());
        List<Failure> links =
                FaultTree.of(facts).parts().stream().filter(part -> part.aspect() == Part.Aspect.LINK && facts.origins().corosync())
                        .map(part -> singles.result(new Event.Fail(part))).toList();
        if (links.isEmpty()) {
            return "Corosync link failures were not simulated.";
        }
        if (!links.stream().allMatch(link -> isRecovered(link, singles.plan(link.events())))) {
            return "The failure of a node's Corosync link can stop services. For details, run quorate sweep --all.";
        }
        return "If a node loses one Corosync link, %s node is fenced."
                .formatted(links.stream().noneMatch(link -> link.times().orElseThrow().fences()) ? "no" : "a");
    }

    private static boolean isRecovered(Failure link, FencingPlan plan) {
        return link.isHarmless() && plan.warnings().stream().noneMatch(Warning.FencingRace.class::isInstance);
    }

    /// The storages whose failure seems harmless, perhaps only because nothing says what is on them.
    private Optional<String> unused() {
        List<String> names = results.all().stream().filter(each -> each.trials().isEmpty() && each.failure().restart().isEmpty())
                .flatMap(each -> each.failure().parts().stream())
                .filter(part -> part.aspect() == Part.Aspect.WHOLE)
                .flatMap(part -> review.design().topology().find(part.element(), SharedStorage.class).stream())
                .filter(_ -> !StorageUse.of(review.facts()).unlinked().isEmpty()).map(Element::name).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("The design links no service to %s. If that storage fails, any service with data on it stops."
                        .formatted(Ranges.of(names)));
    }

    /// A sentence on the services that neither a preference nor a stickiness holds where they run.
    private Optional<String> loose() {
        List<String> idle = review.idle();
        List<String> names = Drift.loose(review.facts()).stream()
                .filter(resource -> review.facts().resources().primitives(resource).anyMatch(each -> !idle.contains(each.name())))
                .map(Element::name).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("No resource-stickiness is set for " + Ranges.of(names)
                        + ". Unless a constraint prevents it, Pacemaker may move such a service to balance the load "
                        + "when a node returns or another resource fails, even a fence device. Set resource-stickiness to prevent this.");
    }

    /// What is left for further virtual machines after the worst of these failures; empty where no capacity is known.
    private Optional<String> room() {
        Map<String, Integer> least = new TreeMap<>();
        review.failures().failures().stream().filter(Failure::isHarmless)
                .forEach(failure -> failure.spare().forEach((name, amount) -> least.merge(name, amount, Math::min)));
        List<String> missing =
                least.entrySet().stream().filter(each -> each.getValue() < 0).map(each -> amount(each.getKey(), -each.getValue())).toList();
        if (!missing.isEmpty()) {
            return Optional
                    .of("Capacity: after the worst tolerated failure, the remaining nodes lack %s.".formatted(Names.listed(missing)));
        }
        return Optional.of(least).filter(each -> !each.isEmpty())
                .map(each -> "Capacity: after any tolerated failure, the nodes have at least %s free for more VMs."
                        .formatted(Names.listed(each.entrySet().stream().map(one -> amount(one.getKey(), one.getValue())).toList())));
    }

    private static String amount(String name, int amount) {
        return name.equals(Capacity.MEMORY) ? new MemorySize(amount) + " of memory" : "%d %s".formatted(amount, name);
    }
}
