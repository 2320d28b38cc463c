package org.quorate.compose.cabling;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.MissingSiteLinks;
import org.quorate.compose.drop.Relocation;
import org.quorate.compose.drop.Room;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Ports;
import org.quorate.model.PowerSupply;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.History;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.search.GoalSearch;

/// Moves racks, hosts and arrays from a cabled room to other sites, and accepts the offer to reconnect them.
class SecondRoomLawTest {

    private static final Set<MissingFact> OF_CABLES = Set.of(MissingFact.SWITCH, MissingFact.SWITCHES, MissingFact.UPLINKS,
            MissingFact.SITE_LINKS, MissingFact.GATEWAY, MissingFact.PORTS, MissingFact.SUPPLY, MissingFact.FEED, MissingFact.PLACE);

    static IntStream seeds() {
        // The last seeds have found faults.
        return IntStream.concat(IntStream.range(0, Integer.getInteger("room.seeds", 10)), IntStream.of(40, 62, 101));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aMoveTakesItsNetworkAlong(int seed) throws Exception {
        Random random = new Random(seed * 7919L);
        Design before = room(random);
        Set<MissingFact> open = conditions(before);
        for (String moved : List.of(pick(random, "r2", "r2", "node1"), pick(random, "r3", "node3", "san"))) {
            String place = moved.startsWith("r") ? pick(random, "west", "west", "north") : pick(random, "west", "w1");
            Design dropped =
                    Room.best(before, Relocation.of(before, Room.facts(before), List.of(Room.id(moved)), Optional.of(Room.id(place))));
            History history = new History(dropped);
            Replugging.after(before.topology(), dropped.topology()).ifPresent(offer -> history.commit(offer.edit(), Instant.EPOCH,
                    _ -> true));
            Design after = history.present();

            SoftAssertions softly = new SoftAssertions();
            softly.assertThat(crossings(after.topology())).as("cables to another site").isEmpty();
            for (Element device : before.topology().elements()) {
                softly.assertThat(shape(after.topology().find(device.id()).orElseThrow(), after.topology()))
                        .as("connections of %s", device.name()).isEqualTo(shape(device, before.topology()));
            }
            softly.assertThat(after.topology().all(Switch.class)).as("switches without power").noneMatch(each -> sources(each).isEmpty());
            softly.assertThat(conditions(after)).as("new conditions").isSubsetOf(open);
            softly.assertThat(MissingSiteLinks.of(Room.facts(after)).all()).as("sites without a link").isEmpty();
            softly.assertThat(Replugging.after(before.topology(), after.topology())).as("second offer").isEmpty();
            softly.assertThat(DesignText.parse("design.yaml", DesignText.print(after, Comments.NONE)).warnings()).isEmpty();
            softly.assertAll();
            history.undo();
            assertThat(history.present()).isEqualTo(dropped);
            before = after;
        }
    }

    private static Set<MissingFact> conditions(Design design) {
        return Set.copyOf(GoalSearch.of(Facts.of(design.topology())).required(design, LocalDate.EPOCH).cells().stream()
                .flatMap(cell -> cell.conditions().stream()).map(Assumption::fact).filter(OF_CABLES::contains).toList());
    }

    /// Returns the network cables, uplinks and power cords whose ends are in different sites.
    static List<String> crossings(Topology topology) {
        PlaceTree places = PlaceTree.of(topology);
        List<String> found = new ArrayList<>();
        for (Element device : topology.elements()) {
            Stream.concat(switches(device).stream(), sources(device).stream()).filter(end -> !places.site(end).equals(places.site(device)))
                    .forEach(end -> found.add(device.name() + " to " + end));
        }
        return found;
    }

    private static List<ElementId> switches(Element device) {
        return device instanceof Switch lower ? lower.uplinks() : Ports.all(device).stream().flatMap(port -> port.through().stream())
                .toList();
    }

    private static List<ElementId> sources(Element device) {
        return switch (device) {
            case Equipment equipment -> equipment.supplies().stream().flatMap(supply -> supply.source().stream()).toList();
            case Pdu pdu -> pdu.feed().stream().toList();
            default -> List.of();
        };
    }

    /// Describes the connections of a device without the names of their other ends.
    private static List<String> shape(Element device, Topology topology) {
        List<String> shape = new ArrayList<>(List.of(switches(device).size() + " cables", sources(device).size() + " cords",
                Set.copyOf(sources(device)).size() + " sources"));
        Ports.all(device).forEach(port -> topology.find(port.through(), Switch.class).ifPresent(end -> shape.add(
                "%s at %s, one of %d, carried: %s, powered: %s".formatted(port.network(), port.address(),
                        CablingDraft.switchesOn(device, port.network()).size(), end.carries(port.network()), !sources(end).isEmpty()))));
        for (Switch one : bonded(device, topology)) {
            shape.add("linked: " + !SwitchPairs.uplinksInSite(topology, one).isEmpty());
        }
        return shape;
    }

    private static List<Switch> bonded(Element device, Topology topology) {
        return Ports.of(device).stream().filter(port -> CablingDraft.switchesOn(device, port.network()).size() > 1)
                .flatMap(port -> topology.find(port.through(), Switch.class).stream()).toList();
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /// The switches are in any rack or in the site, and on PDUs or feeds.
    private static Design room(Random random) throws Exception {
        List<String> pdus = new ArrayList<>();
        for (String rack : random.nextBoolean() ? List.of("r1", "r2", "r3") : List.of("r1", "r2", "r3", "w1")) {
            Stream.of("a", "b").forEach(side -> pdus.add(
                    "{name: %s%s, rack: %1$s, feed: %s%2$s}".formatted(rack, side, rack.equals("w1") ? "w" : "e")));
        }
        Design bare = DesignText.parse("design.yaml", """
                quorate: 7
                goals: [{services: [app], survive: [host, network, rack, site]}]
                topology:
                  sites: [{name: east}, {name: west}, {name: north}]
                  racks: [{name: r1..r3, site: east}, {name: w1, site: west}]
                  feeds:
                    - {name: ea, site: east, letter: A}
                    - {name: eb, site: east, letter: B}
                    - {name: wa, site: west, letter: A}
                    - {name: wb, site: west, letter: B}
                  pdus: %s
                  storage: [{name: san, place: r%d, protocol: %s, supplies: [{source: ea}, {source: eb}]}]
                  hosts:
                    - name: node1..node3
                      place: 'r{n}'
                      controller: {address: '10.9.0.{n}'}
                      supplies: [{source: 'r{n}a'}, {source: 'r{n}b'}]
                cluster:
                  name: law
                  nodes: [{node: node1..node3}]
                  fencing: {by: [controller], secret: bmc-password}
                  resources: [{primitive: app, agent: 'systemd:app', operations: [{name: monitor, interval: 30s}]}]
                """.formatted(pdus, random.nextInt(1, 4), pick(random, "FC", "iSCSI"))).design();
        CablingSetup setup = new CablingSetup(bare, Room.facts(bare), Stream.of("r1", "r2", "r3").map(Room::id).toList());
        CablePattern usual = CablePattern.GENERAL.get(random.nextInt(CablePattern.GENERAL.size()));
        Design cabled = setup.result(setup.proposal().stream().map(row -> {
            List<CablePattern> patterns = CablePattern.of(row.purpose());
            return row.withPattern(random.nextBoolean() ? usual : patterns.get(random.nextInt(patterns.size())));
        }).toList()).design();
        List<Switch> powered = new ArrayList<>();
        for (Switch device : cabled.topology().all(Switch.class).toList()) {
            String own = device.place().orElseThrow().toString();
            String place = own.equals("east") ? pick(random, "east", "r1", "r2", "r3") : own;
            String source = place.equals("east") ? pick(random, "e", "r2") : place;
            powered.add(device.withPlace(Optional.of(Room.id(place))).withSupplies(
                    Stream.of("a", "b").map(side -> new PowerSupply(Optional.of(Room.id(source + side)), Optional.empty())).toList()));
        }
        return Edit.put("", powered).apply(cabled);
    }
}
