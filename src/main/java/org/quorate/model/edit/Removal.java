package org.quorate.model.edit;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Topology;

/// Taking elements out of a design, together with what cannot be without them, and with every reference to them.
/// Objects that shared a part with them get a copy of that part, and members keep what they inherited.
public final class Removal {

    private Removal() {
    }

    /// What goes when these go: their constraints, the virtual machines' resources, clones and groups that would be
    /// empty, fencing levels without devices, fence devices without targets or without their PDU. The order is that of the design.
    public static Set<ElementId> closure(Design design, Collection<ElementId> ids) {
        Elements elements = design.topology().elements();
        Set<ElementId> gone = new HashSet<>(ids);
        boolean grew = true;
        while (grew) {
            grew = false;
            References lost = References.to(elements, gone);
            for (Element element : elements) {
                if (!gone.contains(element.id()) && lost.isFatalFor(element)) {
                    gone.add(element.id());
                    grew = true;
                }
            }
        }
        Set<ElementId> ordered = new LinkedHashSet<>(elements.ids());
        ordered.retainAll(gone);
        return ordered;
    }

    /// Elements that come from elsewhere, without their references by id to elements that are not there, and without those
    /// among them that cannot be without such a one.
    public static List<Element> withoutDangling(List<Element> elements, Predicate<ElementId> there) {
        References lost = References.toNothing(there);
        return elements.stream().filter(element -> !lost.isFatalFor(element)).map(lost::droppedFrom).toList();
    }

    /// The same for a whole design.
    public static Design withoutDangling(Design design) {
        Topology topology = design.topology();
        Elements kept = Elements.of(withoutDangling(topology.elements().stream().toList(), topology.elements()::contains));
        if (kept.size() < topology.elements().size()) {
            return withoutDangling(design.withTopology(topology.withElements(kept)));
        }
        return design.withTopology(topology.withElements(kept).withCluster(References.toNothing(kept::contains).droppedFrom(topology.cluster())))
                .withDiagram(design.diagram().without(design.diagram().spots().keySet().stream().filter(id -> !kept.contains(id)).collect(Collectors.toSet())));
    }

    static Design of(Design design, Collection<ElementId> ids) {
        Set<ElementId> gone = closure(design, ids);
        Elements elements = design.topology().elements();
        References lost = References.to(elements, gone);
        // A device can lose a list of targets that another one shares. That one gets a copy, and then loses the same targets.
        Elements others = elements.without(gone).with(Unwrapping.orphans(design.topology(), gone));
        List<Element> primitives = others.of(Primitive.class).map(lost::droppedFrom).toList();
        Topology left = new Resolution(design.topology()).keptIn(design.topology().withElements(others.with(primitives)));
        Elements done = Elements.of(primitives);
        List<Element> rest = left.elements().stream()
                .map(each -> done.find(each.id()).filter(each::equals).orElseGet(() -> lost.droppedFrom(each))).toList();
        Design after = design.withTopology(left.withElements(Elements.of(rest)).withCluster(lost.droppedFrom(left.cluster())))
                .withDiagram(design.diagram().without(gone)).withScenarios(lost.kept(design.scenarios(), elements));
        return GoalReferences.removed(elements, TaskReferences.removed(elements, lost.withoutUncoveredTargets(after)));
    }
}
