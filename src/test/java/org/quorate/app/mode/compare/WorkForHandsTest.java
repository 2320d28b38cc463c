package org.quorate.app.mode.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.finding.LeftOut;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;

class WorkForHandsTest {

    private final Design before = FixedDesigns.named("three-node-remotes-guests");
    private final Rack rack = before.topology().named(Rack.class, "rack-b").orElseThrow();
    private final Design renamed = Edit.put("", Components.with(rack, "name", "row-7")).apply(before);
    private final Host moved = before.topology().named(Host.class, "node3").orElseThrow().withPlace(Optional.of(rack.id()));

    @Test
    void aRenamedRackChangesNothingThatStandsInIt() {
        assertThat(Differences.between(before, renamed)).extracting(ObjectChange::title).containsExactly("rack row-7");
    }

    @Test
    void aRackIsToldByItsPresentName() {
        assertThat(steps(renamed, Edit.put("", moved).apply(renamed))).singleElement().asString().contains("Move node3 to row-7");
    }

    @Test
    void aMoveHidesNoOtherChange() {
        Host both = moved.withController(moved.controller().map(controller -> controller.withAddress(Optional.of("10.0.9.99"))));
        assertThat(steps(before, Edit.put("", both).apply(before))).hasSize(2).last().asString().contains("BMC of node3", "10.0.9.99");
    }

    private static List<String> steps(Design before, Design after) {
        return ChangeScript.of(before, after, Differences.between(before, after), ExportOptions.DEFAULT).leftOut().stream()
                .map(LeftOut::message).toList();
    }
}
