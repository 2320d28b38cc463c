package org.quorate.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;

class NewNodeSettingTest {

    private final Design room = Room.design();

    @Test
    void aSecondLocationConstraintIsForAnotherNode() {
        assertThat(twice(PaletteItem.LOCATION, Room.id(room, Primitive.class, "web")).topology().all(LocationConstraint.class))
                .extracting(LocationConstraint::name).containsExactly("location-web-node1-100", "location-web-node2-100");
    }

    @Test
    void levelsAreNumberedInTurn() {
        assertThat(twice(PaletteItem.FENCING_LEVEL, Room.id("node1")).topology().all(FencingLevel.class))
                .extracting(FencingLevel::index, FencingLevel::devices)
                .containsExactly(tuple("1", List.of("fence-node1")), tuple("2", List.of("fence-node1")));
    }

    @Test
    void aLevelNeedsADeviceThatFencesTheNode() {
        assertThat(Room.drop(room, PaletteItem.FENCING_LEVEL, Optional.of(Room.id("node2")))).isInstanceOf(Verdict.Refusal.class);
    }

    @Test
    void aRemoteNodeGetsOneEntryForItsAttributes() {
        Optional<ElementId> remote = Optional.of(Room.id("remote1"));
        Design after = Room.best(room, Room.drop(room, PaletteItem.NODE_ATTRIBUTES, remote));

        assertThat(after.topology().all(RemoteNodeEntry.class)).extracting(RemoteNodeEntry::name).containsExactly("remote1");
        assertThat(Room.drop(after, PaletteItem.NODE_ATTRIBUTES, remote)).isInstanceOf(Verdict.Refusal.class);
    }

    private Design twice(PaletteItem item, ElementId onto) {
        Design once = Room.best(room, Room.drop(room, item, Optional.of(onto)));
        return Room.best(once, Room.drop(once, item, Optional.of(onto)));
    }
}
