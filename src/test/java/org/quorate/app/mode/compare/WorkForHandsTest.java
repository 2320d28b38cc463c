package org.quorate.app.mode.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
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
        assertThat(Differences.between(renamed, Edit.put("", moved).apply(renamed))).extracting(ScriptPane::hands)
                .containsExactly("host node3 moves to row-7");
    }

    @Test
    void aMoveHidesNoOtherChange() {
        Host both = moved.withController(moved.controller().map(controller -> controller.withAddress(Optional.of("10.0.9.99"))));
        assertThat(Differences.between(before, Edit.put("", both).apply(before))).extracting(ScriptPane::hands)
                .containsExactly("host node3 moves to rack-b and has changed settings (controller)");
    }
}
