package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.compose.Draft;
import org.quorate.compose.services.ResourceType;
import org.quorate.model.AgentName;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;

/// New resources whose agents need a clone.
class NeededTypeTest {

    @ParameterizedTest
    @CsvSource({"ocf:linbit:drbd, PROMOTABLE, notify, true", "ocf:heartbeat:galera, PROMOTABLE, promoted-max, 3",
            "ocf:pacemaker:ping, CLONE, interleave, true", "ocf:pacemaker:controld, CLONE, interleave, true",
            "ocf:heartbeat:pgsql, SINGLE, notify,"})
    void theCatalogueDecides(String agent, ResourceType type, String option, String value) {
        Design before = Designs.cluster().nodes(3).resource("ip").group("shop", "ip").design();
        Draft draft = new Draft(before, Room.facts(before), Design.EMPTY, Optional.of(AgentName.parse(agent)));
        Design after = Room.best(before, PaletteDrop.of(draft, PaletteItem.SERVICE, Optional.of(Designs.id("shop"))));
        Resource placed = Room.facts(after).resources().outermost(after.topology().all(Primitive.class).toList().getLast());

        assertThat(ResourceType.of(placed)).isEqualTo(type);
        assertThat(NvSet.text(placed.metaAttributes(), option)).isEqualTo(Optional.ofNullable(value));
    }

    @Test
    void onlyTheFirstAgentOfAServiceChangesItsType() {
        Design before = Designs.cluster().nodes(2).resource("new", "ocf:pacemaker:Dummy").resource("old", "ocf:pacemaker:ping").design();
        Design after = Edit.put("", Room.get(before, Primitive.class, "new").withAgent(AgentName.parse("ocf:pacemaker:ping")))
                .completed(NeededType::complete).apply(before);

        assertThat(after.topology().all(Clone.class).map(Clone::child)).containsExactly("new");
    }
}
