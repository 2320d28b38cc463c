package org.quorate.layout;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Laid.Child;

/// Measures the free strips that lines need around the racks or sites of a place, in world units.
record Corridors(Box place) {

    /// Above contents that are side by side.
    double above() {
        int tracks = trunks() + horizontalLinks();
        return tracks == 0 ? 0 : (tracks + 1) * Cabling.TRACK;
    }

    /// Above a single column of contents. Most lines run beside it, so only those of the place's own switches need a track.
    double aboveColumn() {
        List<Cabling> switches = place.children(Kind.SWITCH).map(Box::cabling).toList();
        int lowest = switches.stream().mapToInt(Cabling::tier).min().orElse(0);
        int uplinks = switches.stream().filter(device -> device.tier() == lowest).mapToInt(Cabling::linkTracks).sum();
        return (switches.stream().mapToInt(Cabling::tracks).sum() + uplinks / 2) * Cabling.TRACK;
    }

    /// In a single column, the trunks of the place's own switches run straight through the racks that use them.
    double betweenRows(int perRow) {
        if (perRow > 1) {
            return (trunks() + horizontalLinks()) * Cabling.TRACK;
        }
        Set<BoxId> common = commonSwitches();
        long straight = place.children(Kind.SWITCH).filter(device -> common.contains(device.id())).count();
        return Math.max(trunks() - straight, Math.min(trunks(), 1)) * Cabling.TRACK;
    }

    /// Right of several rows of racks. A trunk that every rack uses passes through the racks instead.
    double beside(List<Child> contents) {
        List<Child> racks = contents.stream().filter(child -> child.laid().box().kind() == Kind.RACK).toList();
        double firstRow = racks.stream().mapToDouble(Child::y).min().orElse(0);
        List<Box> lower = racks.stream().filter(rack -> rack.y() > firstRow).map(rack -> rack.laid().box()).toList();
        if (lower.isEmpty()) {
            return 0;
        }
        int uplinks = lower.stream().mapToInt(rack -> rack.cabling().linkTracks() + rack.cabling().links().size()).sum();
        return (Math.max(0, trunks() - commonSwitches().size()) + Math.min(uplinks, place.cabling().linkTracks())) * Cabling.TRACK;
    }

    /// The switches to which all racks are cabled.
    private Set<BoxId> commonSwitches() {
        List<Box> racks = place.children(Kind.RACK).toList();
        Set<BoxId> common = racks.isEmpty() ? new HashSet<>() : switchesOf(racks.getFirst());
        for (int i = 1; i < racks.size() && !common.isEmpty(); i++) {
            common.retainAll(switchesOf(racks.get(i)));
        }
        return common;
    }

    private static Set<BoxId> switchesOf(Box rack) {
        Set<BoxId> switches = new HashSet<>();
        for (Box card : rack.children()) {
            for (Lead lead : card.cabling().ports()) {
                lead.to().ifPresent(switches::add);
            }
        }
        return switches;
    }

    private int trunks() {
        return place.cabling().tracks() - place.cabling().linkTracks();
    }

    /// Links arrive from the left and from the right, so two of them share a track.
    private int horizontalLinks() {
        return Math.ceilDiv(place.cabling().linkTracks(), 2);
    }
}
