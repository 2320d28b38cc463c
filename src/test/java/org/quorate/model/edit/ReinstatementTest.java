package org.quorate.model.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Host;
import org.quorate.model.Primitive;

class ReinstatementTest {

    private static final Design BEFORE = FixedDesigns.named("three-node-remotes-guests");
    private static final Design AFTER = Edit.remove("Cut", List.of(ElementId.of("remote2"))).apply(BEFORE);

    private static ElementId resource(String name) {
        return BEFORE.topology().named(Primitive.class, name).orElseThrow().id();
    }

    static Stream<Edit> meanwhile() {
        return Stream.of(Edit.of("Nothing", design -> design),
                Edit.of("Nudge",
                        design -> design.withDiagram(design.diagram().with(Map.of(ElementId.of("rack-a"), Diagram.Spot.at(20, 0))))),
                Edit.put("Add", Host.named(ElementId.of("spare"), "spare")), Edit.rename(resource("backup-2"), "archive"),
                Edit.rename(resource("remote1"), "far"), Edit.remove("Delete", List.of(resource("backup-2"), ElementId.of("pdu-b1"))),
                Edit.remove("Delete a host", List.of(ElementId.of("node3"))));
    }

    @ParameterizedTest
    @MethodSource("meanwhile")
    void itIsAsIfOnlyTheLaterEditHadBeenMade(Edit edit) {
        assertThat(Reinstatement.of(BEFORE, AFTER, edit.apply(AFTER))).contains(edit.apply(BEFORE));
    }

    @Test
    void aMemberReturnsToItsPlaceInAGroupThatHasGrown() {
        Design before = Designs.cluster().resource("a").resource("b").resource("c").resource("d").group("g", "a", "b", "c").design();
        Design after = Edit.remove("Cut", List.of(Designs.id("b"))).apply(before);
        Group group = after.topology().named(Group.class, "g").orElseThrow();
        Design back = Reinstatement.of(before, after, Edit.put("", group.withMembers(List.of("a", "c", "d"))).apply(after)).orElseThrow();
        assertThat(back.topology().named(Group.class, "g").orElseThrow().members()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void whatIsThereAgainOrHasLostItsNameDoesNotComeBack() {
        assertThat(Reinstatement.of(BEFORE, AFTER, BEFORE)).isEmpty();
        assertThat(Reinstatement.of(BEFORE, AFTER, Edit.put("", Host.named(ElementId.of("other"), "remote2")).apply(AFTER))).isEmpty();
    }
}
