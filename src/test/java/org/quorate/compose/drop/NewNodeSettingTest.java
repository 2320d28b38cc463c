package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.compose.Verdict;
import org.quorate.compose.fencing.Setups;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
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
    void aFirstLevelKeepsTheOtherDevicesInUse() {
        Design two = Room.designs().fence("disk", "fence_sbd", "node1").design();
        Design after = Room.best(two, Room.drop(two, PaletteItem.FENCING_LEVEL, Optional.of(Room.id("node1"))));
        assertThat(Setups.levels(after, "node1")).containsExactly("1 fence-node1", "2 disk");
        assertThat(Room.drop(after, PaletteItem.FENCING_LEVEL, Optional.of(Room.id("node1"))).choices()).isEmpty();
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
