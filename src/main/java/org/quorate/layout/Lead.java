package org.quorate.layout;

import java.util.List;
import java.util.Optional;
import org.quorate.model.ElementId;
import org.quorate.text.Count;

/// One line that leaves a box: a cable, or all cables from the inside of a collapsed box to one other box.
///
/// @param to the visible box at the other end; empty: not stated
public record Lead(Optional<BoxId> to, List<Cable> cables) {

    public Lead {
        cables = List.copyOf(cables);
    }

    /// Whether this line stands for anything but a single cable of the box that it leaves.
    public boolean isBundle(BoxId from) {
        return cables.size() > 1 || !from.equals(BoxId.of(cables.getFirst().from().element()));
    }

    /// Whether it is a cable from one host to another.
    public boolean isDirect() {
        return cables.getFirst().farPort().isPresent();
    }

    /// Returns the network of each of its cables that has one.
    public List<ElementId> networks() {
        return cables.stream().flatMap(cable -> cable.network().stream()).toList();
    }

    /// Returns what the line carries: "ring1", "BMC", or for a bundle "4 cables".
    public String networkLabel(BoxId from) {
        return isBundle(from) ? Count.of(cables.size(), "cable") : cables.getFirst().label();
    }

    /// Returns the name of its switch. A bundle to a collapsed place can reach several: "tor-1 +2".
    public Optional<String> switchName() {
        List<String> names = cables.stream().flatMap(cable -> cable.switchName().stream()).distinct().toList();
        return names.stream().findFirst().map(first -> names.size() == 1 ? first : first + " +" + (names.size() - 1));
    }

    /// Returns the whole text beside the port: "ring1 → tor-h2".
    public String label(BoxId from) {
        return networkLabel(from) + switchName().map(name -> " → " + name).orElse("");
    }
}
