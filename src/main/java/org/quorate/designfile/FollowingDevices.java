package org.quorate.designfile;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.ClusterElement;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;

/// Fence devices and levels that a text has in one line. While a design is edited, they go on following from its hosts: a new node gets
/// its own, and a renamed one has them by its new name. What somebody has changed at a device itself stays, and so do the devices and
/// levels that a node brings along, as when it is pasted.
public final class FollowingDevices {

    /// none follow
    public static final FollowingDevices NONE = new FollowingDevices(Optional.empty());

    private final Optional<HostFencing> fencing;

    FollowingDevices(Optional<HostFencing> fencing) {
        this.fencing = fencing;
    }

    /// Returns the methods of the key `fencing`, as the file spells them.
    public List<String> methods() {
        return fencing.stream().flatMap(rule -> rule.by().stream()).map(Identifiers::of).toList();
    }

    /// An edit and what follows from it.
    public Edit with(Edit edit) {
        return fencing.isEmpty() ? edit
                : edit.completed((before, edited) -> after(fencing.get(), before, edited));
    }

    private static Design after(HostFencing fencing, Design before, Design edited) {
        if (edited.topology().equals(before.topology())) {
            return edited;
        }
        Map<ElementId, ClusterElement> old = following(fencing, before);
        Map<ElementId, ClusterElement> next = following(fencing, edited);
        Design design = edited;
        for (ClusterElement was : old.values()) {
            Optional<Element> present = design.topology().find(was.id());
            boolean hasFollowed = before.topology().find(was.id()).equals(Optional.of(was));
            if (!next.containsKey(was.id()) && hasFollowed && present.isPresent()) {
                design = Edit.remove("", List.of(was.id())).apply(design);
            }
        }
        Map<FencingLevel.Target, List<FencingLevel>> brought = levels(edited.topology().all(FencingLevel.class)
                .filter(level -> !before.topology().elements().contains(level.id())));
        Map<FencingLevel.Target, List<FencingLevel>> usual =
                levels(next.values().stream().filter(FencingLevel.class::isInstance).map(FencingLevel.class::cast));
        for (FencingLevel.Target node : List.copyOf(brought.keySet())) {
            List<FencingLevel> own = brought.getOrDefault(node, List.of());
            // the same ways in the same order need not be written down
            if (ways(own).equals(ways(usual.getOrDefault(node, List.of())))) {
                brought.remove(node);
                design = own.equals(usual.get(node)) ? design : Edit.remove("", own.stream().map(Element::id).toList()).apply(design);
            }
        }
        for (ClusterElement follower : next.values()) {
            Optional<Element> was = before.topology().find(follower.id());
            Optional<Element> present = design.topology().find(follower.id());
            boolean isNew = !old.containsKey(follower.id()) && was.isEmpty() && present.isEmpty()
                    && !(follower instanceof FencingLevel level && brought.containsKey(level.target()));
            boolean hasFollowed = was.isPresent() && was.equals(Optional.ofNullable(old.get(follower.id())));
            if (isNew ? isFree(follower, design) : hasFollowed && edited.topology().elements().contains(follower.id())) {
                Design renamed = Edit.rename(follower.id(), follower.name()).apply(design);
                // a level may have gone with a device above
                boolean isUntouched = isNew || present.isEmpty() || present.equals(was)
                        || renamed.topology().find(follower.id()).equals(Optional.of(follower));
                design = isUntouched ? Edit.put("", follower).apply(renamed) : design;
            }
        }
        return design;
    }

    private static Map<FencingLevel.Target, List<FencingLevel>> levels(Stream<FencingLevel> levels) {
        return levels.sorted(Comparator.comparing(FencingLevel::index))
                .collect(Collectors.groupingBy(FencingLevel::target, LinkedHashMap::new, Collectors.toList()));
    }

    private static List<List<String>> ways(List<FencingLevel> levels) {
        return levels.stream().map(FencingLevel::devices).toList();
    }

    private static Map<ElementId, ClusterElement> following(HostFencing fencing, Design design) {
        Map<ElementId, ClusterElement> following = new LinkedHashMap<>();
        fencing.all(design.topology()).forEach(element -> following.put(element.id(), element));
        return following;
    }

    /// Whether nothing else in the design has its name, or fences its node at its level.
    private static boolean isFree(ClusterElement follower, Design design) {
        return design.topology().all(ClusterElement.class)
                .filter(each -> !each.id().equals(follower.id()))
                .noneMatch(each -> each.name().equals(follower.name()) || each instanceof FencingLevel level
                        && follower instanceof FencingLevel own && level.target().equals(own.target())
                        && level.index().equals(own.index()));
    }
}
