package org.quorate.fencing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.advice.Advisor;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Verdict;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.FencingTable;
import org.quorate.compose.fencing.PlannedLevel;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Pdu;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Engine;

/// A fix, suggestion or adding action that Quorate offers for a design.
///
/// @param source the rule of a fix, the palette item, or the kind of action
/// @param subjects the objects of the finding that a fix is for, or the object whose failure a suggestion is for
record OfferedChange(String source, String label, List<ElementId> subjects, Edit edit) {

    static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    /// The start of the addresses that the user enters.
    static final String ENTERED = "198.51.100.";

    static List<OfferedChange> all(Design design) {
        Facts facts = Facts.of(design.topology());
        return Stream
                .of(fixes(design, facts), suggestions(design, facts), drops(design, facts), links(design, facts), copies(design, facts),
                        addedLevels(design, facts)).flatMap(List::stream).toList();
    }

    private static OfferedChange of(String source, Edit edit) {
        return new OfferedChange(source, edit.label(), List.of(), edit);
    }

    private static List<OfferedChange> of(String source, Verdict verdict) {
        return verdict.choices().stream().map(offer -> new OfferedChange(source, offer.effect(), List.of(), offer.edit())).toList();
    }

    static List<OfferedChange> fixes(Design design, Facts facts) {
        return CHECKER.check(design, facts).findings().stream().flatMap(finding -> finding.fixes().stream()
                .map(fix -> new OfferedChange(finding.rule(), fix.label(), finding.subjects(), fix.edit()))).toList();
    }

    private static List<OfferedChange> suggestions(Design design, Facts facts) {
        WhatIf whatIf = WhatIf.of(facts, Engine.BUILT_IN);
        Set<Class<?>> kinds = new HashSet<>();
        List<OfferedChange> changes = new ArrayList<>();
        for (Part part : Sweep.of(facts, whatIf, false).candidates().reversed()) {
            if (design.topology().find(part.element()).filter(element -> kinds.add(element.getClass())).isPresent()) {
                List<List<Event>> events = List.of(List.of(new Event.Fail(part)));
                new Advisor(CHECKER, design, facts).forScenario(events).advice().stream().limit(1)
                        .forEach(advice -> changes
                                .add(new OfferedChange("suggestion", advice.edit().label(), List.of(part.element()), advice.edit())));
            }
        }
        return changes;
    }

    private static List<OfferedChange> drops(Design design, Facts facts) {
        List<Optional<ElementId>> places = new ArrayList<>(List.of(Optional.empty()));
        someObjects(design, facts).forEach(id -> places.add(Optional.of(id)));
        List<OfferedChange> changes = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (PaletteItem item : PaletteItem.values()) {
            places.forEach(place -> changes.addAll(of(item.name(), PaletteDrop.of(design, facts, item, place))));
        }
        changes.removeIf(change -> !seen.add(change.label()));
        return changes;
    }

    private static List<OfferedChange> links(Design design, Facts facts) {
        return design.topology().fenceDevices().limit(8).flatMap(device -> someNodes(facts).stream()
                .flatMap(node -> of("link", Linking.of(design, facts, device.id(), node)).stream())).toList();
    }

    private static List<OfferedChange> copies(Design design, Facts facts) {
        return someObjects(design, facts).stream().flatMap(id -> Copying.duplicate(design, List.of(id), Design.EMPTY).stream())
                .map(offer -> of("copy", offer.edit())).toList();
    }

    /// "Add level" with each method, before and after the user has entered its values.
    static List<OfferedChange> addedLevels(Design design, Facts facts) {
        FencingSetup read = FencingSetup.of(design, facts);
        List<OfferedChange> changes = new ArrayList<>();
        for (FencingMethod method : read.methodsFor(read.levels().size())) {
            FencingSetup added = read.adding(method);
            changes.add(new OfferedChange("level " + method, "without values", List.of(), added.edit()));
            changes.add(new OfferedChange("level " + method, "with values", List.of(), withValues(read, added, method).edit()));
        }
        return changes;
    }

    private static FencingSetup withValues(FencingSetup read, FencingSetup added, FencingMethod method) {
        if (method == FencingMethod.SCSI || method == FencingMethod.SBD_DISK) {
            int index = added.levels().stream().map(PlannedLevel::method).toList().indexOf(method);
            return added.with(index, Setting.DISKS, "/dev/disk/by-id/shared");
        }
        List<Table.Column> old = FencingTable.of(read).columns();
        FencingTable table = FencingTable.of(added);
        for (int row = 0; row < table.rowCount(); row++) {
            for (int column = 0; column < table.columns().size(); column++) {
                Position at = new Position(row, column);
                if (!old.contains(table.columns().get(column)) && table.cell(at).state() == Table.State.MISSING) {
                    table = table.with(at, ENTERED + (row + 1));
                }
            }
        }
        return table.setup();
    }

    private static List<ElementId> someNodes(Facts facts) {
        List<ElementId> all = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST)
                .map(node -> node.machine().orElse(node.element())).toList();
        return all.size() < 3 ? all : List.of(all.getFirst(), all.getLast());
    }

    private static List<ElementId> someObjects(Design design, Facts facts) {
        Stream<ElementId> hardware =
                Stream.of(Rack.class, Pdu.class).flatMap(kind -> design.topology().all(kind).limit(1).map(Element::id));
        return Stream.concat(someNodes(facts).stream(), hardware).toList();
    }
}
