package org.quorate.compose.impact;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.RoleChange;
import org.quorate.compose.drop.Room;
import org.quorate.compose.services.NodeGroup;
import org.quorate.compose.services.ResourceSelection;
import org.quorate.designfile.DesignText;
import org.quorate.diff.Comparison;
import org.quorate.diff.ResourceMoves;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Remote nodes become guest nodes, while a rule keeps their service on remote nodes.
class EvictedServicesTest {

    private static String studio() throws Exception {
        return Files.readString(Path.of("src/test/resources/cases/meeting/remote-to-guest.yaml"));
    }

    private static Design read(String text) throws Exception {
        return DesignText.parse("studio.yaml", text).design();
    }

    private static Impact toGuests(Design design, String... names) {
        List<Machine> machines = Stream.of(names).map(name -> Room.get(design, Machine.class, name)).toList();
        Offer offer = RoleChange.of(design, Room.facts(design), machines, MachineRole.GUEST).choices().getFirst();
        return Impact.of(design, Room.facts(design), offer.edit(), offer.shows(), ResourceMoves::destinations);
    }

    @Test
    void theRuleIsAdaptedUnlessTheUserKeepsIt() throws Exception {
        Design design = read(studio());
        Impact impact = toGuests(design, "play1");
        Question question = impact.question().orElseThrow();

        assertThat(question.reason()).isEqualTo("The location rule only-remotes would ban playout from play1");
        assertThat(question.verbs()).containsExactly("Adapt rule", "Do not adapt");
        assertThat(impact.effects()).contains("playout stays on play1", "only-remotes has an adapted rule");
        assertThat(impact.with(question.answers().getLast()).effects()).contains("playout moves to play2");
    }

    @Test
    void pacemakerStartsTheServiceInItsGuestAndNowhereElse(@TempDir Path folder) throws Exception {
        Design design = read(studio());
        Design guests = toGuests(design, "play1", "play2").edit().apply(design);
        // A guest node gets its `#kind` and `#uname` with its state, which crm_simulate does not create.
        String state = "<node_state id='%1$s' uname='%1$s' remote_node='true'/>";
        Files.writeString(folder.resolve("cib.xml"), OnlineCib.of(new CibExporter().export(guests, ExportOptions.DEFAULT).text())
                .replace("</status>", state.formatted("play1") + state.formatted("play2") + "</status>"));
        RealTool simulate = RealTool.require("crm_simulate");
        simulate.run(folder, "--xml-file", "cib.xml", "--simulate", "--save-output", "up.xml");
        String output = simulate.run(folder, "--xml-file", "up.xml", "--run", "--show-scores").output();

        assertThat(output).contains("playout allocation score on play1: 100", "playout allocation score on play2: 0",
                "playout allocation score on ctl1: -INFINITY").containsPattern("playout.*Started play1");
    }

    private static String laboratory() throws Exception {
        return Files.readString(Path.of("src/test/resources/cases/meeting/laboratory.yaml"));
    }

    private static List<String> moves(Design before, Design after) {
        return Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard())).moves().stream()
                .map(move -> move.kind().word() + " " + move.resource() + " " + move.places()).toList();
    }

    @Test
    void oneAnswerKeepsEachServiceOnItsMachineDuringTheChange() throws Exception {
        Design design = read(laboratory());
        Impact impact = toGuests(design, "wren", "finch");
        Question question = impact.question().orElseThrow();
        Design guests = impact.edit().apply(design);

        assertThat(moves(design, guests)).contains("Restart labelprint finch", "Restart hl7feed wren");
        assertThat(question.reason()).endsWith("hl7feed and labelprint would start on another node during the change, and stay there");
        assertThat(question.answers()).allMatch(answer -> impact.with(answer).question().isEmpty());
        assertThat(guests.topology().all(LocationConstraint.class).filter(each -> each.resources().contains("hl7feed"))).hasSize(2);
        assertThat(impact.effects()).contains("labelprint stays on finch", "The score of labelprint-on-finch rises from 100 to 200",
                "hl7feed fails back when wren returns, which is a second outage");
    }

    @Test
    void withoutHigherScoresTheEffectsNameTheMovesOfDiff() throws Exception {
        Design design = read(laboratory());
        Impact impact = toGuests(design, "wren", "finch");
        Impact adapted = impact.with(impact.question().orElseThrow().answers("Adapt rule only").getFirst());

        assertThat(moves(design, adapted.edit().apply(design))).contains("Move labelprint finch -> pipit");
        assertThat(adapted.effects()).anyMatch(sentence -> sentence.matches(".*labelprint moves? to pipit"));
    }

    @Test
    void aConvertedHostRunsInItsRackOrElseInItsSite() throws Exception {
        Design design = read(laboratory());
        Impact impact = toGuests(design, "wren", "finch");
        Design smallIbis = read(laboratory().replaceFirst("memory: 131072", "memory: 8192"));

        assertThat(impact.effects()).contains("wren runs on ibis", "finch runs on heron");
        assertThat(moves(design, impact.edit().apply(design))).contains("Start vm-wren ibis", "Start vm-finch heron");
        assertThat(toGuests(smallIbis, "wren", "finch").effects()).contains("wren and finch run on heron");
    }

    @Test
    void aReusedRuleIsAdaptedWhereItIsDefined() throws Exception {
        Design design = read(studio().replace("  constraints:\n", """
                    - {primitive: other, agent: "systemd:other"}
                  constraints:
                    - {location: same, resource: other, rules: [{sameAs: shared}]}
                """).replace("[{score: -INFINITY", "[{id: shared, score: -INFINITY"));

        assertThat(Room.allowed(toGuests(design, "play1").edit().apply(design), "other")).containsExactlyInAnyOrder("play1", "play2");
    }

    @Test
    void aNewRestrictionReplacesTheAdaptedRule() throws Exception {
        Design design = read(studio());
        Design guest = toGuests(design, "play1").edit().apply(design);
        ResourceSelection playout = Room.select(guest, "playout");
        Design restricted = NodeGroup.of(playout).getFirst().restrict(playout).apply(guest);

        assertThat(restricted.topology().named(LocationConstraint.class, "only-remotes")).isEmpty();
        assertThat(Room.allowed(restricted, "playout")).containsExactly("ctl1", "ctl2", "ctl3");
    }
}
