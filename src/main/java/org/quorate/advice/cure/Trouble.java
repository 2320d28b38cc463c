package org.quorate.advice.cure;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.Draft;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Names;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.simulate.whatif.reach.CutFlows;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.text.Identifiers;

/// A simulation that ends badly, with its cause. Cures read it.
public final class Trouble {

    private final CheckedDesign unchanged;
    private final Design design;
    private final WhatIf whatIf;
    private final List<Outcome> outcomes;
    private final CauseChain cause;
    private final Outage outage;
    private final Lazy<List<CutFlow>> cutFlows = new Lazy<>(this::findCutFlows);
    private final Lazy<Optional<PowerLoss>> powerLoss = new Lazy<>(() -> PowerLoss.in(this));
    private final Map<String, List<Finding>> findingsByRule = new HashMap<>();

    /// @param unchanged the design for which advice is sought
    /// @param design    the same after the changes so far
    /// @param outcomes  those of the steps up to the one that ends badly
    public Trouble(CheckedDesign unchanged, Design design, WhatIf whatIf, List<Outcome> outcomes, CauseChain cause) {
        this.unchanged = unchanged;
        this.design = design;
        this.whatIf = whatIf;
        this.outcomes = outcomes;
        this.cause = cause;
        outage = FaultTree.of(whatIf.facts()).outage(outcomes.stream().flatMap(each -> each.after().failed().stream()).distinct().toList());
    }

    private List<CutFlow> findCutFlows() {
        CutFlows elsewhere = new CutFlows(facts(), last().after());
        Harm.of(whatIf, last()).lost().stream().flatMap(name -> facts().resources().find(name).stream())
                .flatMap(facts().resources()::primitives).forEach(elsewhere::addEligibleNodes);
        return Stream.concat(last().cutFlows(facts()).stream(), elsewhere.all().stream()).toList();
    }

    CheckedDesign unchanged() {
        return unchanged;
    }

    /// Returns a finding of the unchanged design as it is after the changes so far; empty if they have removed it.
    Optional<Finding> current(Finding old) {
        if (facts() == unchanged.facts()) {
            return Optional.of(old);
        }
        return findingsByRule.computeIfAbsent(old.rule(), rule -> unchanged.after(design, facts()).findingsOf(rule)).stream()
                .filter(finding -> finding.id().equals(old.id())).findFirst();
    }

    Design design() {
        return design;
    }

    Facts facts() {
        return whatIf.facts();
    }

    /// Returns the topology as it is written; the facts have the effective one.
    Topology topology() {
        return design.topology();
    }

    List<Outcome> outcomes() {
        return outcomes;
    }

    Outcome last() {
        return outcomes.getLast();
    }

    CauseChain cause() {
        return cause;
    }

    /// Returns all that was down in any step.
    Outage outage() {
        return outage;
    }

    /// Returns the outermost resources in the chain of causes, the one nearest to the cause first.
    List<Resource> resources() {
        return cause.links().reversed().stream().flatMap(link -> facts().topology().find(link.element(), Resource.class).stream())
                .map(facts().resources()::outermost).distinct().toList();
    }

    /// Returns the cut flows, including those that keep a stopped resource off the remaining nodes.
    Stream<CutFlow> cuts() {
        return cutFlows.get().stream();
    }

    Optional<PowerLoss> powerLoss() {
        return powerLoss.get();
    }

    /// Returns the objects of a type that cut a flow.
    <E extends Element> Stream<E> cutting(Class<E> type) {
        return cuts().flatMap(cut -> cut.state().cutBy().stream()).filter(part -> part.aspect() == Part.Aspect.WHOLE).distinct()
                .flatMap(part -> topology().find(part.element(), type).stream());
    }

    /// Returns an edit that is worked out again only for another design than this one.
    Edit edit(String label, Function<Draft, Edit> author) {
        Edit own = author.apply(new Draft(design, facts()));
        Design result = own.apply(design);
        return Edit.of(label, other -> other.equals(design) ? result : author.apply(new Draft(other, Facts.of(other.topology()))).apply(
                other))
                .assuming(own.assumed());
    }

    String freeName(String wanted) {
        return Identifiers.unique(wanted, 2, name -> topology().named(Element.class, name).isEmpty());
    }

    String name(ElementId id) {
        return Names.of(topology().elements()).of(id);
    }

    /// Returns the nodes that are lost and cannot be fenced, although there is quorum. The nodes without any fencing join them, and are
    /// also returned if the cluster starts nothing for lack of a fence device. Unknown devices are not missing.
    List<Node> unfenced() {
        Predicate<Node> isStuck = node -> last().isQuorate() && last().after().stuck().contains(node.name());
        Fencing fencing = facts().fencing();
        boolean needsFencing = fencing.isEnabled() && fencing.isKnown()
                && (!fencing.hasMeans() || facts().nodes().all().stream().anyMatch(isStuck));
        return facts().nodes().all().stream().filter(isStuck.or(node -> needsFencing && !fencing.isCovered(node))).toList();
    }

    /// Returns the cluster nodes that are up at the end, and the remote and guest nodes that are connected.
    Stream<Node> usable() {
        ClusterCondition after = last().after();
        return facts().nodes().all().stream().filter(node -> node.isClusterNode() ? after.up().contains(node.name())
                : !after.stuck().contains(node.name())
                        && topology().find(node.element()).map(Element::name).filter(after.placement()::containsKey).isPresent());
    }

    boolean works(Optional<ElementId> id) {
        return id.map(outage::works).orElse(true);
    }
}
