package org.quorate.simulate.invariants;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Bundle;
import org.quorate.simulate.explain.FateReasons;
import org.quorate.simulate.invariants.PacemakerInvariants.Violation;
import org.quorate.simulate.schedule.StatusWriting;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ImpactStage;

/// Applies the invariants to the loss and return of each node of a CIB, and to the crash of each bundle.
final class LossTrials {

    private final XmlElement configuration;
    private final Predicate<String> selected;
    private final Path folder;
    private final Map<String, List<Violation>> violations = new LinkedHashMap<>();
    private int comparedWaits;

    /// @param selected chooses the losses by their labels
    LossTrials(XmlElement cib, Predicate<String> selected, Path folder) {
        configuration = new XmlElement("cib", cib.attributes(), cib.children().stream().filter(each -> !each.name().equals("status"))
                .toList());
        this.selected = selected;
        this.folder = folder;
    }

    /// Returns the violations of each case.
    Map<String, List<Violation>> run() throws IOException, UnusableFileException {
        List<Node> nodes = facts(configuration).nodes().all();
        boolean hasRemoteNodes = nodes.stream().anyMatch(node -> node.kind() == Node.Kind.REMOTE);
        for (FencingSetup setup : FencingSetup.values()) {
            if (setup != FencingSetup.FAILS_FOR_REMOTE_NODES || hasRemoteNodes) {
                run(setup, setup.applyTo(configuration, nodes));
            }
        }
        return violations;
    }

    int comparedWaits() {
        return comparedWaits;
    }

    private static Facts facts(XmlElement cib) throws UnusableFileException {
        return Facts.of(Importer.read(List.of(new NamedText("cib.xml", XmlText.of(cib))), true).design().topology());
    }

    private void run(FencingSetup setup, XmlElement cib) throws IOException, UnusableFileException {
        Facts facts = facts(cib);
        WhatIf whatIf = WhatIf.of(facts);
        ConfiguredResources resources = new ConfiguredResources(cib);
        Set<String> unfenceable = facts.nodes().all().stream().filter(setup::failsFor).map(Node::name).collect(Collectors.toSet());
        XmlElement running = StatusWriting.withProbes(whatIf.running().running());
        for (Node node : facts.nodes().all()) {
            String resource = facts.topology().find(node.element()).orElseThrow().name();
            String holder = whatIf.running().placement().get(resource);
            String label = setup + " loss of " + node.name();
            if (!node.isClusterNode() && holder == null || !selected.test(label)) {
                continue;
            }
            Part part = Part.of(node.element());
            boolean stopFails = node.kind() == Node.Kind.GUEST && setup == FencingSetup.FAILS;
            Event event = node.kind() == Node.Kind.GUEST ? new Event.Crash(part, Optional.empty()) : new Event.Fail(part);
            List<Event> events = stopFails ? List.of(event, new Event.StopFails(resource)) : List.of(event);
            Outcome loss = whatIf.next(whatIf.running(), events);
            PacemakerInvariants invariants = checked(whatIf, resources, loss, label);
            invariants.checkLoss(node.name(), unfenceable);
            boolean schedulerSurvives = facts.nodes().all().stream().anyMatch(other -> other.isClusterNode() && !other.equals(node));
            if (!stopFails && schedulerSurvives) {
                String failure = node.isClusterNode() ? "--node-fail=" + node.name()
                        : "--op-inject=%s_monitor_10000@%s=%d".formatted(resource, holder, node.kind() == Node.Kind.GUEST ? 7 : 1);
                Optional<CrmGraph> graph = CrmGraph.of(running, List.of(failure, "--quorum=" + loss.isQuorate()), folder);
                invariants.checkOrder(graph.orElse(CrmGraph.EMPTY));
                graph.ifPresent(found -> invariants.checkGuests(found, node.name()));
                comparedWaits += invariants.comparedWaits();
            }
            if (setup == FencingSetup.AS_CONFIGURED) {
                checked(whatIf, resources, whatIf.next(loss.after(), List.of(new Event.Return(part))), "return of " + node.name());
            }
        }
        for (Bundle bundle : facts.topology().all(Bundle.class).filter(_ -> setup == FencingSetup.AS_CONFIGURED).toList()) {
            Outcome crash = whatIf.next(whatIf.running(), List.of(new Event.Crash(Part.of(bundle.id()), Optional.empty())));
            checked(whatIf, resources, crash, "crash of " + bundle.name()).checkCrash(bundle.name());
        }
    }

    /// Checks what holds after any event, and records the case, to which further checks can add.
    private PacemakerInvariants checked(WhatIf whatIf, ConfiguredResources resources, Outcome outcome, String label) {
        PacemakerInvariants invariants = new PacemakerInvariants(resources, outcome);
        invariants.checkOutages(ImpactStage.after(whatIf, outcome));
        invariants.checkReasons(FateReasons.of(whatIf.facts(), outcome)::text, outcome.after().up());
        violations.put(label, invariants.violations());
        return invariants;
    }
}
