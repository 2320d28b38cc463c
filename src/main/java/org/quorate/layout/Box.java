package org.quorate.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A box of the drawing with the boxes inside it.
///
/// @param rows   rows of text beside the children: volumes of a storage, lines of a note, rows that a host keeps free for
///               a guest that may arrive; for a fence device, the nodes whose shield stands for it
/// @param folded whether its children are hidden
/// @param hasFoot whether a host has a row for its power supplies and its memory
public record Box(BoxId id, Kind kind, List<Box> children, int rows, boolean folded, Cabling cabling, boolean hasFoot) {

    public Box {
        children = List.copyOf(children);
    }

    public Box(BoxId id, Kind kind, List<Box> children, int rows, boolean folded) {
        this(id, kind, children, rows, folded, Cabling.NONE, false);
    }

    public Box withChildren(List<Box> others) {
        return new Box(id, kind, others, rows, folded, cabling, hasFoot);
    }

    Box with(Cabling other) {
        return new Box(id, kind, children, rows, folded, other, hasFoot);
    }

    Box withRows(int others) {
        return new Box(id, kind, children, others, folded, cabling, hasFoot);
    }

    /// The same where its cables are drawn as part of a bundle.
    public Box withoutPorts() {
        return cabling.ports().isEmpty() ? this : with(new Cabling(List.of(), cabling.links(), 0, 0, cabling.tracks(), cabling.linkTracks(), cabling.tier()));
    }

    /// Returns the width that the longest label of its ports needs, or 0 if they are not labelled.
    public double labelWidth() {
        return cabling.width() == 0 ? 0 : Cabling.labelWidth(cabling.ports(), id);
    }

    /// Whether it is the canvas, or a site or rack that shows its contents.
    public boolean isOpenPlace() {
        return (kind == Kind.ROOT || kind == Kind.SITE || kind == Kind.RACK) && !folded;
    }

    /// What a box is. The order of the constants is the order in which a container shows its children.
    public enum Kind {
        ROOT,
        /// a switch, or the box for the missing switches of a network
        SWITCH,
        /// the label of a site link
        SITE_LINK,
        /// an entry of the list of networks
        NETWORK, SITE, RACK, HOST, VM, GROUP, SERVICE, STORAGE, QUORUM_DEVICE, PDU,
        /// the band of fence devices below the diagram, and the groups in it
        FENCE_STRIP, FENCE_DEVICE,
        /// what the cluster cannot start anywhere; if compact, a summary of the cards or cables of a place
        TRAY, NOTE;

        boolean isFoldable() {
            return this == SITE || this == RACK || this == HOST;
        }
    }

    /// The children of a kind.
    public Stream<Box> children(Kind wanted) {
        return children.stream().filter(child -> child.kind == wanted);
    }

    /// Itself and everything inside, parents before children.
    public Stream<Box> all() {
        List<Box> all = new ArrayList<>();
        addTo(all);
        return all.stream();
    }

    /// How many of [#all] are of a kind.
    public int count(Kind wanted) {
        int count = kind == wanted ? 1 : 0;
        for (int i = 0; i < children.size(); i++) {
            count += children.get(i).count(wanted);
        }
        return count;
    }

    private void addTo(List<Box> all) {
        all.add(this);
        for (Box child : children) {
            child.addTo(all);
        }
    }
}
