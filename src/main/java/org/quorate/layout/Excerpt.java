package org.quorate.layout;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.layout.Box.Kind;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// Reduces a [Containment] for a picture that has no room for everything.
public final class Excerpt {

    private final Map<BoxId, Box> boxes = new HashMap<>();
    private final Map<BoxId, Box> parents = new HashMap<>();
    private final Set<BoxId> kept = new HashSet<>();

    private Excerpt(Box root) {
        for (Box box : root.all().toList()) {
            boxes.put(box.id(), box);
            box.children().forEach(child -> parents.put(child.id(), box));
        }
    }

    /// Keeps some objects with their contents, the hosts and places around them, and the switches that they are cabled to.
    public static Containment around(Collection<ElementId> objects, Containment whole, Topology topology) {
        Excerpt excerpt = new Excerpt(whole.root());
        for (ElementId object : objects) {
            whole.standIn(object).map(excerpt.boxes::get).map(excerpt::card).ifPresent(card -> card.all().forEach(excerpt::keep));
        }
        for (Box box : whole.root().children()) {
            boolean joinsKeptSites = box.kind() == Kind.SITE_LINK
                    && box.cabling().links().stream().flatMap(lead -> lead.to().stream()).allMatch(excerpt.kept::contains);
            if (joinsKeptSites) {
                excerpt.keep(box);
            }
        }
        Box root = excerpt.pruned(whole.root());
        return with(root, whole, topology, root.all().count() < excerpt.boxes.size());
    }

    /// Collapses each rack to its name and its numbers.
    public static Containment withRacksCollapsed(Containment whole, Topology topology) {
        return with(collapsed(whole.root()), whole, topology, whole.isExcerpt());
    }

    /// Omits all cables, and those boxes of the network that are not among some objects.
    public static Containment withoutNetwork(Containment whole, Collection<ElementId> objects) {
        return new Containment(uncabled(whole.root(), objects), whole.standIns(), whole.instances(), whole.promoted(), whole.placement(),
                true, whole.roles(), false);
    }

    private static Box uncabled(Box box, Collection<ElementId> objects) {
        List<Box> children = new ArrayList<>();
        for (Box child : box.children()) {
            boolean isNetwork = child.kind() == Kind.SWITCH || child.kind() == Kind.NETWORK || child.kind() == Kind.SITE_LINK;
            if (!isNetwork || child.id().element().filter(objects::contains).isPresent()) {
                children.add(uncabled(child, objects));
            }
        }
        return box.withChildren(children).with(Cabling.NONE);
    }

    private static Containment with(Box root, Containment whole, Topology topology, boolean isExcerpt) {
        return new Containment(CablingPlan.addTo(root, topology, whole.labelsPorts()), whole.standIns(), whole.instances(),
                whole.promoted(), whole.placement(), isExcerpt, whole.roles(), whole.labelsPorts());
    }

    private static Box collapsed(Box box) {
        return box.kind() == Kind.RACK ? new Box(box.id(), box.kind(), box.children(), box.rows(), true)
                : box.withChildren(box.children().stream().map(Excerpt::collapsed).toList());
    }

    /// Returns the box itself, or the outermost box around it that is no site or rack.
    private Box card(Box box) {
        Box parent = parents.get(box.id());
        return parent == null || parent.isOpenPlace() ? box : card(parent);
    }

    private void keep(Box first) {
        Deque<Box> open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            Box box = open.pop();
            if (!kept.add(box.id())) {
                continue;
            }
            Box parent = parents.get(box.id());
            if (parent != null) {
                open.add(parent);
            }
            List<Lead> leads = new ArrayList<>(box.cabling().ports());
            leads.addAll(box.cabling().links());
            leads.forEach(lead -> lead.to().map(boxes::get).ifPresent(open::add));
        }
    }

    private Box pruned(Box box) {
        return box.withChildren(box.children().stream().filter(child -> kept.contains(child.id())).map(this::pruned).toList());
    }
}
