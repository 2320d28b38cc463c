package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.safety.CheckedDesign;

/// What a plan buys can be built: it has a place, power and cables if the hosts have them, and leaves no condition of its own.
class BuildablePlanLawTest {

    private static final Path CASES = Path.of("src/test/resources/cases");
    private static final Set<MissingFact> OF_HARDWARE = EnumSet.of(MissingFact.PLACE, MissingFact.SUPPLY, MissingFact.FEED,
            MissingFact.SWITCH, MissingFact.UPLINKS, MissingFact.SITE_LINKS, MissingFact.GATEWAY, MissingFact.PORTS);

    @Test
    void holdsForRoomsAndSomeDrafts() throws IOException {
        Map<String, Design> drafts = generated(3);
        drafts.putAll(rooms());
        assertLaw(drafts);
    }

    @Test
    @Tag("full")
    void holdsForAllCasesAndManyDrafts() throws IOException {
        Map<String, Design> drafts = generated(2 * ProofSize.CURRENT.of(6));
        try (Stream<Path> files = Files.list(CASES.resolve("drafts"))) {
            for (Path file : files.sorted().toList()) {
                drafts.put(file.getFileName().toString(), GoalCases.parsed(Files.readString(file)));
            }
        }
        assertLaw(drafts);
    }

    @Test
    void twoRoomsOnOneSwitchGetAllThreeLinksAndACabledQnetdHost() throws IOException {
        Design draft = GoalCases.parsed(twoRooms());
        CheckedDesign finished = Advise.goals(draft).advice().getLast().after();
        Topology built = finished.design().topology();

        assertThat(built.all(SiteLink.class)).extracting(SiteLink::name).containsExactlyInAnyOrder("east-west", "east-site1", "west-site1");
        assertThat(built.all(Switch.class)).as("one in each site").hasSize(3);
        assertThat(built.find(built.quorumDevice().flatMap(QuorumDevice::place), Host.class).orElseThrow().ports()).hasSize(1);
        assertThat(conditions(finished)).isEmpty();
    }

    @Test
    void anUndrawnLinkBetweenTwoEquippedRoomsStaysAQuestion() throws IOException {
        Design draft = GoalCases.parsed(withSwitchInWest(twoRooms()));
        Topology built = Advise.goals(draft).edit().orElseThrow().apply(draft).topology();
        List<ElementId> rooms = draft.topology().all(Site.class).map(Site::id).toList();

        assertThat(built.all(SiteLink.class)).noneMatch(link -> rooms.containsAll(List.of(link.from(), link.to())));
    }

    private static Map<String, Design> generated(int count) {
        Map<String, Design> drafts = new LinkedHashMap<>();
        for (int seed = 0; seed < count; seed++) {
            drafts.put("seed " + seed, FirstDraft.of(seed).design());
        }
        return drafts;
    }

    private static Map<String, Design> rooms() throws IOException {
        String cabled = withSwitchInWest(twoRooms()).replace("west, networks: [lan]", "west, networks: [lan], uplinks: [sw-east]");
        String powered = cabled.replace("  networks:\n",
                "  feeds: [{name: feed-east, site: east}, {name: feed-west, site: west}]\n  networks:\n")
                .replaceAll("place: (east|west),", "place: $1, supplies: [{source: feed-$1}],");
        return Map.of("rooms on one switch", GoalCases.parsed(twoRooms()), "rooms with a cable", GoalCases.parsed(cabled),
                "rooms with power", GoalCases.parsed(powered));
    }

    private static String twoRooms() throws IOException {
        return Files.readString(CASES.resolve("conditions/one-switch-two-rooms.yaml"));
    }

    private static String withSwitchInWest(String text) {
        return text.replace("  hosts:\n", "    - {name: sw-west, place: west, networks: [lan]}\n  hosts:\n")
                .replace("sw-east, address: 10.0.0.2", "sw-west, address: 10.0.0.2");
    }

    private static void assertLaw(Map<String, Design> drafts) {
        List<String> faults = new ArrayList<>();
        drafts.forEach((name, draft) -> {
            List<Advice> steps = Advise.goals(draft).advice();
            if (!steps.isEmpty()) {
                faults(steps.getFirst().before(), steps.getLast().after()).forEach(fault -> faults.add(name + ": " + fault));
            }
        });
        assertThat(faults).as("%d faults in %d drafts", faults.size(), drafts.size()).isEmpty();
    }

    private static List<String> faults(CheckedDesign draft, CheckedDesign finished) {
        Topology before = draft.facts().topology();
        Topology after = finished.facts().topology();
        Predicate<ElementId> isNew = id -> before.find(id).isEmpty();
        List<String> faults = new ArrayList<>();
        for (Assumption condition : conditions(finished)) {
            boolean isOwn = condition.object().filter(isNew).isPresent() || lacksLinkForNewSwitch(condition, before, after);
            if (isOwn && OF_HARDWARE.contains(condition.fact())) {
                faults.add("only if " + condition.condition());
            }
        }
        for (Equipment device : after.all(Equipment.class).filter(each -> isNew.test(each.id())).toList()) {
            if (!PlaceTree.of(after).isInMachine(device)) {
                compare(device, "place", each -> each.place().isPresent(), before, faults);
                compare(device, "power", each -> each.supplies().stream().anyMatch(cord -> cord.source().isPresent()), before, faults);
                if (!(device instanceof Switch)) {
                    compare(device, "cable", each -> Ports.of(each).stream().map(Port::through).anyMatch(end -> end.isPresent()), before,
                            faults);
                }
            }
        }
        if (showsPower(after) && !showsPower(before)) {
            faults.add("only the plan shows power");
        }
        if (before.all(Pdu.class).anyMatch(pdu -> pdu.feed().isPresent())) {
            after.all(Pdu.class).filter(pdu -> isNew.test(pdu.id()) && pdu.feed().isEmpty())
                    .forEach(pdu -> faults.add(pdu.name() + " has no feed"));
        }
        boolean hasNoHost = after.quorumDevice().filter(device -> isNew.test(device.id()) && after.find(device.place(), Host.class)
                .isEmpty())
                .isPresent();
        if (hasNoHost && before.all(Host.class).anyMatch(host -> !host.ports().isEmpty() || !host.supplies().isEmpty())) {
            faults.add("qnetd has no host");
        }
        return faults;
    }

    private static boolean showsPower(Topology topology) {
        return topology.all(Equipment.class).anyMatch(each -> !each.supplies().isEmpty());
    }

    private static boolean lacksLinkForNewSwitch(Assumption condition, Topology before, Topology after) {
        Predicate<Topology> hasSwitch =
                topology -> topology.all(Switch.class).anyMatch(each -> PlaceTree.of(topology).site(each).equals(condition.object()));
        return condition.fact() == MissingFact.SITE_LINKS && hasSwitch.test(after) && !hasSwitch.test(before);
    }

    private static void compare(Equipment device, String fact, Predicate<Equipment> has, Topology before, List<String> faults) {
        boolean isStated = before.all(Host.class).findAny().isPresent() && before.all(Host.class).allMatch(has);
        if (isStated && !has.test(device)) {
            faults.add("%s has no %s".formatted(device.name(), fact));
        }
    }

    private static List<Assumption> conditions(CheckedDesign design) {
        return design.goals().required().stream().flatMap(cell -> cell.conditions().stream()).filter(Assumption::isOpen)
                .map(each -> each.withKinds(List.of())).distinct().toList();
    }
}
