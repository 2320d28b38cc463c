package org.quorate.app.mode.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.PingDesigns;
import org.quorate.app.files.Opened;
import org.quorate.diff.Consequence;
import org.quorate.diff.Reasons;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// No change of an object hides another one: each list has every value that differs, wherever it puts the object.
class LinesTest {

    @Test
    void aHostThatMovesAndChanges() {
        Design before = FixedDesigns.named("three-node-remotes-guests");
        Host host = before.topology().named(Host.class, "node3").orElseThrow();
        Host moved = host.withPlace(before.topology().named(Rack.class, "rack-b").map(Rack::id))
                .withController(host.controller().map(controller -> controller.withAddress(Optional.of("10.0.9.99"))));
        listsEveryValue(before, Edit.put("", Components.with(moved, "supplies", List.of())).apply(before));
    }

    @Test
    void aResourceWithManyNewValues() {
        var cluster = Designs.cluster().nodes(3).links(1).fenceEach().resource("web");
        Design before = cluster.design();
        for (int number : IntStream.range(0, 12).toArray()) {
            cluster = cluster.param("web", "option" + number, "on");
        }
        listsEveryValue(before, cluster.design());
    }

    @Test
    void fenceDevicesAreListedTogether() {
        Design before = Designs.cluster().nodes(3).fence("fence-old", "fence_ipmilan", "n3").design();
        Design after = Designs.cluster().nodes(3).fence("fence-a", "fence_ipmilan", "n1").resource("web")
                .fence("fence-b", "fence_ipmilan", "n2").resource("db").design();
        Compared compared = Compared.of(Opened.fresh(before, List.of()), Opened.fresh(after, List.of()),
                new Checker(RuleCatalogue.standard()));

        assertThat(new Lines(compared, Set.of(), true).byObject()).filteredOn(Line.Changed.class::isInstance)
                .extracting(line -> ((Line.Changed) line).change().key().name())
                .containsSequence("web", "db", "fence-a", "fence-b", "fence-old");
    }

    @Test
    void aCommentThatOnlyOneFileHas(@TempDir Path folder) throws Exception {
        String text = Files.readString(Path.of("src/test/resources/fixed-designs/two-node-qdevice.yaml"));
        Opened theirs = Opened.read(Files.writeString(folder.resolve("theirs.yaml"), text + "# not before Monday\n"));
        Opened mine = Opened.read(Files.writeString(folder.resolve("mine.yaml"), text));

        Lines lines = new Lines(Compared.of(theirs, mine, new Checker(RuleCatalogue.standard())), Set.of(), false);

        assertThat(List.of(lines.byConsequence(), lines.byObject(), lines.byFileLine())).allSatisfy(list -> assertThat(list)
                .filteredOn(Line.Said.class::isInstance).singleElement().asString().contains("before", "not before Monday"));
    }

    /// Returns the heading of each difference.
    private static Map<String, String> headings(Designs before, Designs after) {
        Compared compared = Compared.of(Opened.fresh(before.design(), List.of()), Opened.fresh(after.design(), List.of()),
                new Checker(RuleCatalogue.standard()));
        Map<String, String> headings = new HashMap<>();
        String heading = "";
        for (Line line : new Lines(compared.withImpact().with(compared.comparison().reasons(() -> false)), Set.of(), true)
                .byConsequence()) {
            if (line instanceof Line.Heading title) {
                heading = title.text();
            } else if (line instanceof Line.Changed changed) {
                headings.put(changed.change().title(), heading);
            }
        }
        return headings;
    }

    private static Designs web() {
        return Designs.cluster().nodes(3).links(1).fenceEach().resourceDefault("resource-stickiness", "100").resource("web")
                .location("web", "node1", "50");
    }

    @Test
    void onlyASimulatedDifferenceHasNoDirectImpact() {
        Designs pinging = PingDesigns.withBan(PingDesigns.withPing(web(), "ping", "10.0.0.1 10.0.0.2"), "web", "pingd");
        Designs dumping = web().fence("kdump", "fence_kdump", "node1").level("node1", 1, "kdump").level("node1", 2, "fence-node1");

        assertThat(headings(web(), web().location("web", "node2", "10")).values()).containsExactly("1 difference with no direct impact");
        assertThat(headings(web(), web().location("web", "node1", "-INFINITY")).values()).noneMatch(text -> text.contains("no direct"));
        assertThat(headings(web(), pinging)).hasSize(3).containsEntry("clone ping-clone", "Pushing the CIB interrupts no service")
                .containsEntry("constraint web-needs", "1 difference (impact not fully simulated)");
        assertThat(headings(web(), dumping)).containsEntry("fencing level 1 of node1", "Fencing time of node1");
    }

    private static void listsEveryValue(Design before, Design after) {
        Compared compared = Compared.of(Opened.fresh(before, List.of()), Opened.fresh(after, List.of()),
                new Checker(RuleCatalogue.standard()));
        assertThat(compared.comparison().changes()).hasSize(1);
        ObjectChange change = compared.comparison().changes().getFirst();
        assertThat(change.values()).hasSizeGreaterThan(2);
        List<Consequence> consequences = compared.comparison().consequences();
        Stream<Reasons> places = Stream.concat(Stream.of(new Reasons(Map.of(), Map.of())), consequences.stream().flatMap(
                each -> Stream.of(new Reasons(Map.of(each, List.of(change)), Map.of()), new Reasons(Map.of(), Map.of(change, each)))));
        Stream.concat(Stream.of(compared, compared.withImpact()), places.map(compared.withImpact()::with)).map(each -> new Lines(each, Set
                .of(), true))
                .flatMap(lines -> Stream.of(lines.byConsequence(), lines.byObject(), lines.byFileLine()))
                .forEach(list -> assertThat(
                        list.stream().flatMap(line -> line instanceof Line.Changed changed ? changed.value().stream() : Stream.empty()))
                        .containsExactlyInAnyOrderElementsOf(change.values()));
    }
}
