package org.quorate.drawing.scene;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.layout.Arrangement;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;

/// The fence devices that come out from behind the shields of their nodes. A device without a target is behind none.
///
/// @param isOverlay whether they are shown for the fencing overlay, which omits the list of networks: its lines run there
public record ShownDevices(Set<ElementId> ids, boolean isOverlay) {

    public static final ShownDevices NONE = new ShownDevices(Set.of(), false);

    public ShownDevices {
        ids = Set.copyOf(ids);
    }

    /// Returns all devices for the fencing overlay; otherwise the selected ones, those of selected levels, and those on the paths.
    public static ShownDevices of(LinkSet wanted, Facts facts) {
        if (wanted.kinds().contains(LinkKind.FENCING)) {
            return new ShownDevices(Set.copyOf(devices(facts)), wanted.kinds().equals(Overlay.FENCING.kinds()));
        }
        Set<ElementId> named = new HashSet<>(wanted.of());
        wanted.paths().forEach(path -> path.stops().forEach(stop -> named.add(stop.element())));
        for (ElementId id : wanted.of()) {
            for (String device : facts.topology().find(id, FencingLevel.class).map(FencingLevel::devices).orElse(List.of())) {
                facts.fencing().device(device).ifPresent(found -> named.add(found.primitive().id()));
            }
        }
        return new ShownDevices(among(named, facts), false);
    }

    /// Adds the devices that have a finding.
    public ShownDevices with(List<Finding> findings, Facts facts) {
        Set<ElementId> subjects = findings.stream().flatMap(finding -> finding.subjects().stream()).collect(Collectors.toSet());
        return with(new ShownDevices(among(subjects, facts), false));
    }

    ShownDevices with(ShownDevices others) {
        Set<ElementId> both = new HashSet<>(ids);
        both.addAll(others.ids);
        return new ShownDevices(both, isOverlay || others.isOverlay);
    }

    /// Returns the boxes that are drawn.
    public Arrangement filter(Arrangement whole) {
        return whole.showing(ids, !isOverlay || ids.isEmpty());
    }

    private static Set<ElementId> among(Set<ElementId> named, Facts facts) {
        return named.isEmpty() ? Set.of() : devices(facts).stream().filter(named::contains).collect(Collectors.toUnmodifiableSet());
    }

    private static List<ElementId> devices(Facts facts) {
        return facts.fencing().devices().stream().map(device -> device.primitive().id()).toList();
    }
}
