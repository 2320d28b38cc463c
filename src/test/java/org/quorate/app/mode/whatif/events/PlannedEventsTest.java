package org.quorate.app.mode.whatif.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.app.document.UsualFailure;
import org.quorate.designfile.DesignFile;
import org.quorate.layout.BoxId;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.Workloads;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.state.ClusterCondition;

class PlannedEventsTest {

    private final Facts facts = Facts.of(FixedDesigns.named("three-node-remotes-guests").topology());
    private final WhatIf whatIf = WhatIf.of(facts);

    private PlannedEvents after(String... words) throws UnclearEventException {
        ClusterCondition condition = whatIf.running();
        for (String each : words) {
            condition = whatIf.next(condition, List.of(whatIf.words().event(each))).after();
        }
        return new PlannedEvents(facts, whatIf.words(), condition);
    }

    /// `Standby > node1`
    private static List<String> texts(List<EventChoice> choices) {
        List<String> texts = new ArrayList<>();
        choices.forEach(choice -> {
            if (choice instanceof EventChoice.Several(String text, List<EventChoice> inner)) {
                texts(inner).forEach(each -> texts.add(text + " > " + each));
            } else {
                texts.add(choice.text());
            }
        });
        return texts;
    }

    private <E extends Element> ElementId id(Class<E> type, String name) {
        return facts.topology().all(type).filter(element -> element.name().equals(name)).findFirst().orElseThrow().id();
    }

    @Test
    void atTheBeginningNothingReturnsAndNothingJoins() throws Exception {
        assertThat(texts(after().all())).contains("Standby > node1", "Standby > guest1", "Maintenance > remote1", "Clean shutdown > node3", "Split the cluster network…")
                .noneMatch(text -> text.startsWith("Unstandby") || text.startsWith("Restore") || text.startsWith("Join") || text.startsWith("End") || text.startsWith("Ticket"))
                .doesNotContain("Clean shutdown > remote1");
    }

    @Test
    void aCableBetweenSitesIsCutAndAColdStartLacksASite() throws Exception {
        Facts ship = Facts.of(DesignFile.read(Path.of("src/test/resources/cases/window-ship/ship.yaml")).design().topology());
        PlannedEvents events = new PlannedEvents(ship, WhatIf.of(ship).words(), WhatIf.of(ship).running());
        String cut = "Cut cable between sites > Between sw-1 and sw-3";

        assertThat(texts(events.all())).contains(cut, "Cold start > Without site engine", "Cold start > Without site bridge");
        assertThat(texts(events.of(ElementId.of("sw-1")))).contains(cut);
        assertThat(texts(events.of(ElementId.of("sw-3")))).contains(cut);
    }

    @Test
    void replicationIsCutAndRestored() {
        Design design = Workloads.load("postgresql-paf");
        Play play = Play.on(design);
        play.then("cut:pgsqld@pg2");
        PlannedEvents events = new PlannedEvents(Facts.of(design.topology()), Play.engine(design).words(), play.then("pg1").after());

        assertThat(texts(events.all())).contains("Cut replication > pgsqld on pg3", "Restore replication > pgsqld on pg2", "Recover former primary > pgsqld")
                .doesNotContain("Cut replication > pgsqld on pg2");
    }

    @Test
    void whatWasDoneCanBeUndone() throws Exception {
        assertThat(texts(after("standby:node1", "maintenance:node2").all())).contains("Unstandby > node1", "End maintenance > node2")
                .doesNotContain("Standby > node1", "Maintenance > node2");
        assertThat(texts(after("split:node1+node2/node3").all())).contains("End the network split");
    }

    @Test
    void aFailedRackReturnsFirstAndTheNodesThatWereFencedThen() throws Exception {
        assertThat(texts(after("fail:rack-b").all())).contains("Restore > rack-b").doesNotContain("Standby > node2", "Clean shutdown > node2", "Restore > node:node2");
        assertThat(texts(after("fail:rack-b", "return:rack-b").all())).contains("Restore > node:node2").doesNotContain("Restore > rack-b");
    }

    @Test
    void aHostOffersItselfItsPartsAndItsNode() throws Exception {
        ElementId host = id(Host.class, "node1");
        assertThat(texts(after().of(host))).contains("Fail", "Fail component > BMC", "Standby", "Maintenance", "Clean shutdown", "Isolate from other nodes")
                .doesNotContain("Crash", "Restore", "Unstandby");
        assertThat(texts(after("fail:host:node1").of(host))).contains("Restore").doesNotContain("Fail", "Standby", "Clean shutdown");
        assertThat(texts(after("shutdown:node1").of(host))).contains("Start node1").doesNotContain("Clean shutdown");
    }

    @Test
    void aVirtualMachineCanCrash() throws Exception {
        assertThat(texts(after().of(id(VirtualMachine.class, "guest1")))).contains("Destroy", "Crash", "Standby").doesNotContain("Clean shutdown", "Isolate from other nodes");
    }

    @Test
    void aSplitByRackHasAGroupForEachRackAndTellsItsVotes() {
        SplitGroups groups = new SplitGroups(facts);
        assertThat(groups.event().groups()).extracting(List::copyOf).containsExactly(List.of("node1", "node2"), List.of("node3"));
        assertThat(groups.votes(0)).isEqualTo("2 of 3 votes, 2 required");
        assertThat(groups.canDivide(FailureDomain.Kind.SITE)).isFalse();
        groups.divide(FailureDomain.Kind.RACK);
        assertThat(groups.event().groups()).extracting(List::copyOf).containsExactly(List.of("node1"), List.of("node2"), List.of("node3"));
        groups.nodes().forEach(node -> groups.put(node, 1));
        assertThat(groups.isSplit()).isFalse();
    }

    @Test
    void theApiOfACloudCanFail() {
        Facts azure = Facts.of(Workloads.load("hana-scale-up").topology());
        WhatIf engine = WhatIf.of(azure);
        assertThat(texts(new PlannedEvents(azure, engine.words(), engine.running()).all())).contains("Fail cloud API > azure-api");
    }

    @Test
    void aCloneInstanceFailsOnlyOnItsNodeAndIsRestored() {
        Facts cloned = Designs.cluster().nodes(2).fenceEach().resource("a").resource("b").group("g", "a", "b").clone("c", "g").facts();
        WhatIf engine = WhatIf.of(cloned);
        for (String name : List.of("a", "g")) {
            BoxId box = BoxId.of(cloned.resources().find(name).orElseThrow().id(), name + ":1");
            UnaryOperator<ClusterCondition> click =
                    now -> engine.next(now, new PlannedEvents(cloned, engine.words(), now).toggleInstance(box).stream().toList()).after();
            ClusterCondition failed = click.apply(engine.running());

            assertThat(failed.placement()).containsKeys("a:0", "b:0").doesNotContainKeys("a:1", "b:1");
            assertThat(click.apply(failed).placement()).containsKeys("a:0", "b:0", "a:1", "b:1");
            assertThat(texts(new PlannedEvents(cloned, engine.words(), engine.running()).of(box)))
                    .contains("Fail on node2", "Crash on node2");
        }
    }

    @Test
    void aGatewayIsLostAndReturns() {
        Design design = CabledDesigns.design("gateway");
        PlannedEvents events = new PlannedEvents(Facts.of(design.topology()), Play.engine(design).words(),
                Play.on(design).then("unreachable:192.0.2.254@n1").after());

        assertThat(texts(events.all())).contains("Make address unreachable > 192.0.2.254 > From all nodes", "Fail switch > sw0",
                "Make address unreachable > 192.0.2.254 > From n2", "Make address reachable > 192.0.2.254 from n1")
                .doesNotContain("Make address unreachable > 192.0.2.254 > From n1");
        assertThat(texts(events.of(ElementId.of("n2")))).contains("Make address unreachable > 192.0.2.254")
                .noneMatch(text -> text.startsWith("Make address reachable"));
    }

    @Test
    void aManagedVmCrashesUnlessItIsDestroyed() throws Exception {
        ElementId vm = id(VirtualMachine.class, "guest1");
        assertThat(UsualFailure.of(facts, Part.of(vm))).isEqualTo(new Event.Crash(Part.of(vm)));
        assertThat(UsualFailure.of(facts, Part.of(id(Host.class, "node1")))).isInstanceOf(Event.Fail.class);
        assertThat(after().of(vm)).contains(new EventChoice.Play("Destroy", new Event.Fail(Part.of(vm))));
    }
}
