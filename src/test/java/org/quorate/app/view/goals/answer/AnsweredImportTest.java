package org.quorate.app.view.goals.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advice;
import org.quorate.advice.Advise;
import org.quorate.advice.Plan;
import org.quorate.analysis.Facts;
import org.quorate.compose.Offer;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.designfile.DesignText;
import org.quorate.diff.Comparison;
import org.quorate.export.ExportOptions;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.Assumption;

/// An imported cluster with guests must survive a rack. Its hosts and its array are in racks of their own.
class AnsweredImportTest {

    private static String text() throws Exception {
        return Files.readString(Path.of("src/test/resources/conditions/imported-guests.yaml"));
    }

    private static Design parse(String text) throws Exception {
        return DesignText.parse("design.yaml", text).design();
    }

    private static SwitchAnswers answers(Design design) {
        return new SwitchAnswers(design, Facts.of(design.topology()));
    }

    private static Design withTwoSwitches(Design design) {
        Design cabled = answers(design).edit(CablePattern.TWO_SWITCHES).apply(design);
        for (int number = 1; number <= 2; number++) {
            Optional<ElementId> rack = Optional.of(cabled.topology().named(Rack.class, "rack-" + number).orElseThrow().id());
            cabled = Changes.element(cabled, cabled.topology().named(Switch.class, "sw-" + number).orElseThrow().id(), Switch.class,
                    each -> each.withPlace(rack));
        }
        return cabled;
    }

    @Test
    void theSwitchesOfARunningClusterBringNoInventedSubnetOrAddress() throws Exception {
        Design design = parse(text());
        Design cabled = withTwoSwitches(design);

        assertThat(cabled.topology().all(Network.class).map(Network::name)).containsExactly("ring0", "ring1", "storage", "management");
        assertThat(cabled.topology().elements().stream().flatMap(each -> Ports.all(each).stream()).flatMap(port -> port.address().stream()))
                .allMatch(text()::contains);
        assertThat(answers(design).sideEffects())
                .contains("ring0 (10.61.0.0/24), ring1 (10.62.0.0/24), storage and management (10.63.0.0/24)");
    }

    @Test
    void noNewRackIsSuggestedForTheOnlyCopy() throws Exception {
        Plan plan = Advise.goals(parse(text().replace("place: rack-4, ", "").replace(", {name: rack-4}", "")));

        assertThat(plan.questions()).map(Assumption::condition).contains("the data on san-1 survives the failure of its rack");
    }

    @Test
    void thePlanMovesNothingAndInstallsTheMirrorLikeTheArray() throws Exception {
        Design design = withTwoSwitches(parse(text()));
        SharedStorage array = design.topology().all(SharedStorage.class).findFirst().orElseThrow();
        Plan plan = Advise.goals(design);
        Design after = plan.edit().orElseThrow().apply(design);

        assertThat(plan.advice()).flatMap(Advice::changes).hasSize(2).noneMatch(change -> change.startsWith("Move"));
        assertThat(plan.questions()).isEmpty();
        assertThat(after.topology().all(SharedStorage.class)).hasSize(2).allSatisfy(each -> assertThat(each.ports()).map(Port::through)
                .containsExactlyInAnyOrderElementsOf(array.ports().stream().map(Port::through).toList()));
    }

    @Test
    void aMirrorInAnotherSiteGetsAnAddressPowerAndAWitness() throws Exception {
        Design design = parse(text().replaceAll("(?s)  racks:.*  virtualMachines", """
                  sites: [{name: east}, {name: west}, {name: lobby}]
                  feeds: [{name: east-a, site: east}, {name: west-a, site: west}]
                  networks: [{name: san, purpose: storage, subnet: 10.0.3.0/24}]
                  storage: [{name: san-1, place: east, ports: [{network: san, address: 10.0.3.11}]}]
                  hosts: [{name: mill1, place: east, supplies: [{source: east-a}]},
                          {name: mill2, place: west, supplies: [{source: west-a}]},
                          {name: mill3, place: west, supplies: [{source: west-a}]}]
                  virtualMachines\
                """).replace("[rack]", "[storage]"));
        Topology after = Advise.first(design).after().design().topology();
        SharedStorage mirror = after.named(SharedStorage.class, "san-2").orElseThrow();

        assertThat(mirror.ports()).map(Port::address).containsExactly(Optional.of("10.0.3.12"));
        assertThat(mirror.supplies()).isEqualTo(after.named(Host.class, "mill2").orElseThrow().supplies());
        assertThat(after.named(SharedStorage.class, "san-1").orElseThrow().luns().getFirst().witness())
                .isEqualTo(after.named(Site.class, "lobby").map(Site::id));
    }

    @Test
    void theDefinitionOfANewGuestIsBesideThoseOfTheOthers() throws Exception {
        Design before = parse(text().replace("/etc/libvirt/qemu/", "/etc/pacemaker/vm/"));
        Offer guest = PaletteDrop.of(before, Facts.of(before.topology()), PaletteItem.GUEST_NODE, Optional.empty()).choices().getFirst();
        Design after = guest.edit().apply(before);

        assertThat(after.topology().all(Primitive.class).flatMap(each -> each.parameter("config").stream())).hasSize(3)
                .allMatch(path -> path.startsWith("/etc/pacemaker/vm/"));
        assertThat(Comparison.of(before, after, Optional.empty(), Advise.CHECKER).script(ExportOptions.DEFAULT).text())
                .contains("Copy its definition to /etc/pacemaker/vm/");
    }

    @Test
    void anArrayThatIsAddedAfterTheSwitchesIsCabledByDefault() throws Exception {
        Design cabled = withTwoSwitches(parse(text().replaceAll("  storage: .*\n", "").replace(", storage: [san-1]", "")));
        SharedStorage array = parse(text()).topology().all(SharedStorage.class).findFirst().orElseThrow();
        Design design = Edit.put("", array).apply(cabled);
        CablingSetup setup = new CablingSetup(design, Facts.of(design.topology()), List.of());

        assertThat(setup.result(setup.proposal()).design().topology().all(SharedStorage.class)).noneMatch(each -> each.ports().isEmpty());
    }
}
