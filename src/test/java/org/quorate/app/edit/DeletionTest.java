package org.quorate.app.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.compose.copying.Contents;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Names;

class DeletionTest {

    private final Design design = FixedDesigns.named("three-node-remotes-guests");

    @Test
    void aMachineTakesItsResourceAndTheirConstraintsAlong() {
        ElementId guest = Names.of(design.topology().elements()).find("vm:guest1").stream()
                .findFirst().or(() -> Names.of(design.topology().elements()).find("guest1").stream().findFirst()).orElseThrow().id();
        Deletion deletion = Deletion.of(design, List.of(guest));
        assertThat(deletion.all()).hasSizeGreaterThan(1).contains(guest);
        assertThat(deletion.consequence()).contains("dependent object").contains("You can undo this.");
        assertThat(deletion.edit().apply(design).topology().elements().size()).isEqualTo(design.topology().elements().size() - deletion.all().size());
    }

    @Test
    void onlyManyOrUnseenThingsAreWorthAQuestion() {
        List<ElementId> all = List.copyOf(design.topology().elements().ids());
        assertThat(Deletion.of(design, all).isWorthAsking(true)).isTrue();
        ElementId note = design.topology().elements().of(org.quorate.model.Site.class).findFirst().orElseThrow().id();
        Deletion one = Deletion.of(design, List.of(note));
        assertThat(one.all()).containsExactly(note);
        assertThat(one.isWorthAsking(false)).isFalse();
    }

    @Test
    void oneHostIsNotCounted() {
        Design design = Designs.cluster().site("hall").rack("rack-1", "hall").host("node1")
                .change(Host.class, "node1", host -> host.withPlace(Optional.of(ElementId.of("rack-1")))).design();
        assertThat(Deletion.question(Contents.of(design, List.of(ElementId.of("rack-1"))))).contains("Delete rack-1 and its contents (host)?");
        assertThat(Deletion.question(Contents.of(design, List.of(ElementId.of("hall"))))).contains("Delete hall and its contents (rack and host)?");
    }

    @Test
    void theQuestionAboutARackSaysAllThatWouldGo() {
        List<ElementId> rack = List.of(ElementId.of("rack-b"));
        assertThat(Deletion.of(design, Contents.with(design, rack)).besides(Contents.of(design, rack)))
                .contains("2 PDUs", "2 hosts", "4 fence devices", " scenario").doesNotContain("rack");
    }
}
