package org.quorate.simulate.prevention;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Names;
import org.quorate.model.Topology;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.simulate.whatif.reach.CutFlows;
import org.quorate.text.Identifiers;

/// Events that do harm to a design: what remedies look at.
///
/// @param facts  of the design
/// @param outage what was dead at any of the instants
record Trouble(Design design, Facts facts, List<List<Event>> instants, List<Outcome> outcomes, Harm harm, Outage outage,
        Lazy<List<CutFlow>> cutFlows) {

    static Trouble of(Design design, WhatIf whatIf, List<List<Event>> instants, List<Outcome> outcomes) {
        Facts facts = whatIf.facts();
        Set<Part> failed = new LinkedHashSet<>();
        outcomes.forEach(outcome -> failed.addAll(outcome.after().failed()));
        Harm harm = Harm.of(whatIf, outcomes);
        return new Trouble(design, facts, instants, outcomes, harm, facts.faultTree().outage(failed),
                new Lazy<>(() -> cutFlows(facts, outcomes.getLast(), harm)));
    }

    private static List<CutFlow> cutFlows(Facts facts, Outcome outcome, Harm harm) {
        CutFlows elsewhere = new CutFlows(facts, outcome.after());
        harm.of(Harm.Kind.DOWN).stream().flatMap(name -> facts.resources().find(name).stream()).flatMap(facts.resources()::primitives)
                .forEach(elsewhere::addEligibleNodes);
        return Stream.concat(outcome.cutFlows(facts).stream(), elsewhere.all().stream()).toList();
    }

    /// Returns the cut flows, including those that keep a stopped resource off the remaining nodes.
    Stream<CutFlow> cuts() {
        return cutFlows.get().stream();
    }

    /// Returns the objects of a type that cut a flow.
    <E extends Element> Stream<E> cutting(Class<E> type) {
        return cuts().flatMap(cut -> cut.state().cutBy().stream()).filter(part -> part.aspect() == Part.Aspect.WHOLE).distinct()
                .flatMap(part -> topology().find(part.element(), type).stream());
    }

    String freeName(String wanted) {
        return Identifiers.unique(wanted, 2, name -> topology().named(Element.class, name).isEmpty());
    }

    /// As it is written; [#facts] have it as it is in force.
    Topology topology() {
        return design.topology();
    }

    Outcome last() {
        return outcomes.getLast();
    }

    String name(ElementId id) {
        return Names.of(topology().elements()).of(id);
    }

    /// The nodes that are lost and cannot be fenced.
    List<Node> unfenced() {
        return nodes(harm.of(Harm.Kind.UNFENCED));
    }

    List<Node> nodes(List<String> names) {
        return names.stream().flatMap(name -> facts.nodes().find(name).stream()).toList();
    }

    /// The nodes that could run something at the end: cluster nodes that are up, remote and guest nodes that are connected.
    Stream<Node> usable() {
        return facts.nodes().all().stream().filter(node -> last().after().up().contains(node.name()) || !node.isClusterNode() && !last().after().stuck().contains(node.name())
                && facts.topology().find(node.element()).filter(resource -> last().after().placement().containsKey(resource.name())).isPresent());
    }

    boolean works(Optional<ElementId> id) {
        return id.map(outage::works).orElse(true);
    }
}
