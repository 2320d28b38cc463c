package org.quorate.designfile;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.designfile.yaml.InPlace;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Machine;
import org.quorate.model.Port;
import org.quorate.model.edit.Edit;

/// Changes the text of a design until it says another one, in as few places as can be.
///
/// A change can have consequences where a text leaves out what follows: a node's number follows from those of its neighbours. So the
/// changed text is read again, and changed where it says something else.
final class TextChange {

    private static final int MOST_ROUNDS = 5;

    private final Design next;
    private final boolean areDevicesFollowing;

    private TextChange(Design next, boolean areDevicesFollowing) {
        this.next = next;
        this.areDevicesFollowing = areDevicesFollowing;
    }

    /// Empty where there is no way but to write all of it anew.
    static Optional<String> of(String text, Design next) {
        return new TextChange(next, false).in(text);
    }

    /// The same, but devices that follow from the hosts become those that follow after the change, whatever the design has.
    static Optional<String> withFollowingDevices(String text, Design next) {
        return new TextChange(next, true).in(text);
    }

    private Optional<String> in(String text) {
        DesignText.Parsed old = parsed(text).orElseThrow();
        if (old.version() < FormatVersion.FIRST) {
            return Optional.empty();
        }
        Mapping present = DesignText.tree(old.design(), FormatVersion.FIRST);
        Mapping wanted = DesignText.tree(next, FormatVersion.FIRST);
        Cluster was = old.design().topology().cluster();
        Cluster now = next.topology().cluster();
        if (present.equals(wanted) && was.importedCib() == now.importedCib() && was.corosync().imported() == now.corosync().imported()) {
            return Optional.of(text);
        }
        int version = DesignText.versionAfterChange(old);
        return FewerDefaults.in(old, present, wanted).flatMap(TextChange::parsed).flatMap(fewer -> in(fewer, version))
                .or(() -> in(old, version));
    }

    private Optional<String> in(DesignText.Parsed old, int version) {
        Optional<String> withFewerMethods = areDevicesFollowing ? Optional.empty() : withFewerMethods(old, version);
        if (withFewerMethods.isPresent()) {
            return withFewerMethods;
        }
        return Stream.of(ShortForms.Keep.values())
                .limit(old.shortForms().isEmpty() ? 1 : ShortForms.Keep.values().length)
                .flatMap(keep -> rounds(old, version, keep).stream())
                .findFirst();
    }

    /// The key `fencing` cannot omit one device. Only the method that has lost a device is written out, if another one remains.
    private Optional<String> withFewerMethods(DesignText.Parsed old, int version) {
        return old.shortForms().rule().flatMap(rule -> FewerMethods.in(old, rule, next.topology())).flatMap(TextChange::parsed)
                .flatMap(fewer -> rounds(fewer, version, ShortForms.Keep.ALIKE));
    }

    private Optional<String> rounds(DesignText.Parsed first, int version, ShortForms.Keep keep) {
        DesignText.Parsed old = first;
        Mapping last = DesignText.tree(next, version);
        List<ClusterNode> followingPorts = nodesWithChangedPorts(first);
        boolean isSettled = false;
        for (int round = 0; round < MOST_ROUNDS; round++) {
            Mapping present = DesignText.tree(old.design(), old.version());
            // a node's addresses may follow from its ports, so they are written only if they still differ afterwards
            Mapping after =
                    round > 0 || followingPorts.isEmpty() ? last : DesignText.tree(Edit.put("", followingPorts).apply(next), version);
            ShortForms forms = old.shortForms();
            Set<String> devices = Stream.of(forms.devices(), first.shortForms().devices(), forms.devicesOf(next, old.design()))
                    .flatMap(Set::stream).collect(Collectors.toSet());
            if (isSame(present, after, devices)) {
                return Optional.of(old.comments().text());
            }
            if (keep.changesRanges() && forms.hasRanges()) {
                old = forms.cutsFor(present, after).in(old).orElse(old);
                forms = old.shortForms();
            }
            Set<String> followers = isSettled ? stillFollowing(forms.devicesAlike(present, after), old.design()) : devices;
            ShortForms.Pair trees = forms.inShapeOfText(present,
                    old.version() >= FormatVersion.OF_SHORT_FORMS ? forms.likeNeighbours(after, present) : after, keep, followers);
            Optional<DesignText.Parsed> changed = InPlace.change(old.comments().text(), trees.old(), trees.next(), old.comments())
                    .flatMap(TextChange::parsed);
            boolean isStuck = changed.isEmpty() || changed.get().comments().text().equals(old.comments().text());
            if (isStuck && (isSettled || areDevicesFollowing || !forms.isFencing())) {
                return Optional.empty();
            }
            // devices are written only where they differ from those that follow once all else is as it shall be
            isSettled |= isStuck;
            old = isStuck ? old : changed.get();
        }
        return Optional.empty();
    }

    /// Listed levels replace all that follow for their node. So a node that loses a level has its other levels written out.
    private Set<String> stillFollowing(Set<String> alike, Design present) {
        Set<FencingLevel.Target> reduced = present.topology().all(FencingLevel.class)
                .filter(level -> !next.topology().elements().contains(level.id())).map(FencingLevel::target).collect(Collectors.toSet());
        Set<String> following = new HashSet<>(alike);
        next.topology().all(FencingLevel.class).filter(level -> reduced.contains(level.target()))
                .forEach(level -> following.remove(level.id().value()));
        return following;
    }

    /// Returns the nodes in short form whose addresses change together with their ports, each with its old addresses.
    private List<ClusterNode> nodesWithChangedPorts(DesignText.Parsed old) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (ClusterNode node : next.topology().all(ClusterNode.class).toList()) {
            List<String> addresses =
                    old.design().topology().find(node.id(), ClusterNode.class).map(ClusterNode::addresses).orElse(node.addresses());
            if (old.shortForms().following().contains(node.id()) && !addresses.equals(node.addresses())
                    && !ports(old.design(), node).equals(ports(next, node))) {
                nodes.add(node.withAddresses(addresses));
            }
        }
        return nodes;
    }

    private static Optional<List<Port>> ports(Design design, ClusterNode node) {
        return design.topology().find(node.machine(), Machine.class).map(Machine::ports);
    }

    private boolean isSame(Mapping present, Mapping after, Set<String> devices) {
        return present.equals(after)
                || areDevicesFollowing && ShortForms.without(present, devices).equals(ShortForms.without(after, devices))
                || !devices.isEmpty() && ShortForms.devicesFirst(present, devices).equals(ShortForms.devicesFirst(after, devices));
    }

    /// Empty where it is no design.
    static Optional<DesignText.Parsed> parsed(String text) {
        try {
            return Optional.of(DesignText.parsePart("the design", text));
        } catch (UnusableFileException unusable) {
            return Optional.empty();
        }
    }
}
