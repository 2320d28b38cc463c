package org.quorate.compose.impact;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Resources;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.drop.RoleChange;
import org.quorate.compose.drop.Room;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.diff.ResourceMoves;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// With the default answers, a change of role deletes no service. While the machine stays a node, each service keeps its scores
/// and preferences, and moves only between nodes of equal score, never off the changed machine.
/// A new error is about a fence device that the machine never had, or about the votes and hosts that the chosen role implies.
class RoleLawTest {

    private static final List<String> MACHINES = List.of("c2", "c3", "r1", "r2", "g1", "g2", "m1", "spare");
    private static final List<String> NODES = List.of("c1", "c2", "c3", "r1", "r2", "g1", "g2");
    private static final List<String> KINDS = List.of("cluster", "remote", "container");
    private static final List<String> SERVICES = List.of("one", "two", "both", "all-clone");
    private static final List<String> NO_FENCE_DEVICE = List.of("FEN-03", "FEN-04", "FEN-06");
    private static final List<String> OTHER_VOTES = List.of("DOM-01", "DOM-08", "FEN-42");
    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private final Map<String, List<String>> faults = new TreeMap<>();
    private final IdentityHashMap<Design, List<Finding>> errors = new IdentityHashMap<>();
    private String step = "";

    @Test
    void someDesigns() throws Exception {
        assertLaw(122, 1);
    }

    @Test
    @Tag("full")
    void manyDesigns() throws Exception {
        assertLaw(100, ProofSize.CURRENT.of(25));
    }

    @Test
    @Tag("full")
    void designsWithHardware() throws Exception {
        for (String file : List.of("samples/three-node-remotes-guests.yaml", "samples/three-roles-of-a-vm.yaml",
                "src/test/resources/cases/meeting/two-racks.yaml")) {
            Design design = DesignFile.read(Path.of(file)).design();
            for (Machine machine : design.topology().all(Machine.class).limit(9).toList()) {
                for (MachineRole role : MachineRole.values()) {
                    step = "%s, %s to %s".formatted(file, machine.name(), role);
                    checked(design, List.of(machine.name()), role);
                }
            }
        }
        assertNoFault();
    }

    /// Each machine gets each role. A second change then starts from one of the results, with a further machine.
    private void assertLaw(int first, int count) throws Exception {
        for (int seed = first; seed < first + count; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Design design = design(random);
            for (String name : MACHINES) {
                for (MachineRole role : MachineRole.values()) {
                    step = "seed %d, %s to %s".formatted(seed, name, role);
                    Design changed = checked(design, List.of(name), role);
                    if (random.nextInt(4) == 0) {
                        List<String> names = List.of(name, any(MACHINES, random));
                        MachineRole next = any(List.of(MachineRole.values()), random);
                        step += ", then %s to %s".formatted(names, next);
                        checked(changed, names, next);
                    }
                }
            }
        }
        assertNoFault();
    }

    private void assertNoFault() {
        assertThat(faults.entrySet().stream().map(each -> "%s: %d, such as %s".formatted(each.getKey(), each.getValue().size(),
                each.getValue().getFirst())).collect(Collectors.joining("\n"))).isEmpty();
    }

    private Design checked(Design design, List<String> names, MachineRole role) throws Exception {
        Draft before = new Draft(design, Room.facts(design));
        List<Machine> machines = names.stream().distinct().map(name -> Room.get(design, Machine.class, name)).toList();
        Design changed = design;
        for (Offer offer : RoleChange.of(design, before.facts(), machines, role).choices()) {
            Edit answered = Impact.of(design, before.facts(), offer.edit(), offer.shows(), ResourceMoves::destinations).edit();
            changed = Consequences.PLAIN.completed(answered, design).apply(design);
        }
        Design saved = DesignText.parse("saved.yaml", DesignText.print(changed, Comments.NONE)).design();
        Draft after = new Draft(saved, Room.facts(saved));
        expect(changed.equals(design) || machines.stream().allMatch(machine -> after.role(machine) == role), "wrong role", "");
        boolean keepsNodes = before.facts().nodes().all().stream().allMatch(node -> after.facts().nodes().find(node.name()).isPresent());
        List<String> converted = machines.stream().filter(each -> before.role(each) != role).map(Machine::name).toList();
        Resources resources = before.facts().resources();
        for (Resource service : resources.topLevel().filter(each -> before.placedWith(each).isPresent()).toList()) {
            Optional<Resource> now = after.facts().resources().find(service.name());
            if (resources.primitives(service).allMatch(each -> each.machine().isEmpty())) {
                expect(now.isPresent(), "deleted", service.name());
                now.filter(_ -> keepsNodes).ifPresent(kept -> compare(before, after, kept, converted));
            }
        }
        List<ElementId> withoutDevice = machines.stream().filter(each -> !role.isManaged() && !hasFenceDevice(before, each))
                .flatMap(each -> after.facts().nodes().find(each.name()).stream()).map(Node::element).toList();
        boolean changesVotes = before.facts().nodes().clusterNodes().size() != after.facts().nodes().clusterNodes().size();
        for (Finding error : errors(saved)) {
            boolean isExpected = errors(design).stream().anyMatch(old -> isSame(old, error)) || isAboutNewGuest(error, after, converted)
                    || (NO_FENCE_DEVICE.contains(error.rule()) && !Collections.disjoint(error.subjects(), withoutDevice))
                    || (OTHER_VOTES.contains(error.rule()) && changesVotes);
            expect(isExpected, "new error " + error.rule() + " " + role, error.message());
        }
        return saved;
    }

    private static boolean isSame(Finding old, Finding now) {
        return old.rule().equals(now.rule()) && (old.subjects().isEmpty() || !Collections.disjoint(old.subjects(), now.subjects()));
    }

    /// A machine with an instance of a clone can share a host with another one as soon as it is a VM.
    private static boolean isAboutNewGuest(Finding error, Draft after, List<String> converted) {
        return error.rule().equals("DOM-05") && converted.stream().flatMap(name -> after.facts().nodes().find(name).stream())
                .anyMatch(node -> node.kind() == Node.Kind.GUEST && error.subjects().contains(node.element()));
    }

    private void compare(Draft before, Draft after, Resource service, List<String> changed) {
        Locations old = before.facts().locations();
        Locations now = after.facts().locations();
        Optional<String> place = Transition.place(before, service).map(Node::name);
        for (Node node : before.facts().nodes().all()) {
            Node successor = after.facts().nodes().find(node.name()).orElseThrow();
            String where = service.name() + " on " + node.name();
            if (old.allows(service, node)) {
                int gain = now.score(service, successor).orElse(-1) - old.score(service, node).orElseThrow();
                boolean isHome = changed.contains(node.name()) && place.equals(Optional.of(node.name()));
                expect(gain == 0 || (gain > 0 && isHome), "other score", where);
            } else {
                expect(changed.contains(node.name()) || !now.allows(service, successor), "opened", where);
            }
        }
        before.all(LocationConstraint.class).filter(each -> each.resources().contains(service.name()))
                .forEach(each -> expect(after.topology().elements().contains(each.id()), "lost constraint", each.name()));
        if (place.filter(changed::contains).flatMap(after.facts().nodes()::find).flatMap(node -> now.score(service, node))
                .filter(score -> score < Score.LIMIT).isPresent()) {
            Optional<Node> end = new Transition(before, after, ResourceMoves::destinations).destination(service);
            expect(end.isEmpty(), "moved by the change", service.name() + " to " + end.map(Node::name));
        }
        Optional<String> next = Transition.place(after, service).map(Node::name);
        if (place.isPresent() && !place.equals(next)) {
            Optional<Integer> own = place.flatMap(after.facts().nodes()::find).flatMap(node -> now.score(service, node));
            boolean isTie = own.equals(next.flatMap(after.facts().nodes()::find).flatMap(node -> now.score(service, node)));
            boolean canBeHeld = changed.contains(place.get()) && own.orElse(0) < Score.LIMIT;
            expect(isTie && !canBeHeld, "moved", "%s from %s to %s".formatted(service.name(), place, next));
        }
    }

    private void expect(boolean holds, String fault, String detail) {
        if (!holds) {
            faults.computeIfAbsent(fault, _ -> new ArrayList<>()).add(step + ": " + detail);
        }
    }

    private static boolean hasFenceDevice(Draft draft, Machine machine) {
        return draft.nodeOn(machine).filter(node -> node.kind() != Node.Kind.GUEST && draft.facts().fencing().isCovered(node)).isPresent();
    }

    private List<Finding> errors(Design design) {
        return errors.computeIfAbsent(design,
                _ -> CHECKER.check(design).findings().stream().filter(finding -> finding.severity() == Severity.ERROR).toList());
    }

    private static Design design(Random random) throws Exception {
        boolean isSymmetric = random.nextInt(5) > 0;
        StringBuilder constraints = new StringBuilder();
        for (String service : SERVICES) {
            List<String> nodes = new ArrayList<>(NODES);
            Collections.shuffle(nodes, random);
            for (String node : nodes.subList(0, random.nextInt(3))) {
                constraints.append("    - {location: %1$s-%2$s, resource: %1$s, node: %2$s, score: %3$s}\n".formatted(service, node,
                        any(List.of("50", "100", "INFINITY"), random)));
            }
            for (int rule = random.nextInt(3); rule > 0; rule--) {
                constraints.append("    - {location: %1$s-rule%2$d, resource: %1$s, rules: [%3$s]}\n".formatted(service, rule,
                        rule(random, any(isSymmetric ? List.of("-INFINITY", "-INFINITY", "70") : List.of("0", "70"), random))));
            }
        }
        return DesignText.parse("roles.yaml", """
                quorate: 7
                topology:
                  hosts:
                    - {name: c1..c3, controller: {address: "10.0.9.{n}"}}
                    - {name: r1..r2, controller: {address: "10.0.9.6{n}"}}
                    - {name: spare, controller: {address: 10.0.9.70}}
                  virtualMachines: [{name: g1}, {name: g2}, {name: m1}]
                cluster:
                  name: studio
                  properties: {symmetric-cluster: "%s"}
                  nodes:
                    - {node: c1}
                    - {node: c2, attributes: {room: east}}
                    - {node: c3}
                    - {entry: r1, attributes: {room: east}}
                    - {entry: g1, attributes: {room: east}}
                  resources:
                    - {primitive: r1, agent: "ocf:pacemaker:remote", machine: r1, parameters: {server: 10.0.0.61}}
                    - {primitive: r2, agent: "ocf:pacemaker:remote", machine: r2, parameters: {server: 10.0.0.62}}
                    - {primitive: vm-g1, agent: "ocf:heartbeat:VirtualDomain", machine: g1, parameters: {config: /g1.xml},
                       meta: {remote-node: g1, remote-addr: 10.0.0.71}}
                    - {primitive: vm-g2, agent: "ocf:heartbeat:VirtualDomain", machine: g2, parameters: {config: /g2.xml},
                       meta: {remote-node: g2, remote-addr: 10.0.0.72}}
                    - {primitive: m1, agent: "ocf:heartbeat:VirtualDomain", machine: m1, parameters: {config: /m1.xml}}
                    - {primitive: one, agent: "systemd:one"}
                    - {primitive: two, agent: "systemd:two"}
                    - {primitive: first, agent: "systemd:first"}
                    - {primitive: second, agent: "systemd:second"}
                    - {group: both, members: [first, second]}
                    - {primitive: all, agent: "systemd:all"}
                    - {clone: all-clone, of: all}
                  constraints:
                    - location: infrastructure
                      pattern: "^(vm-g|r[12]|m1|fence)"
                      rules: [{score: %s, expressions: [{attribute: "#kind", operation: %s, value: cluster}]}]
                %s
                  fencing: {by: [controller], secret: bmc-password}
                """.formatted(isSymmetric, isSymmetric ? "-INFINITY" : "0", isSymmetric ? "ne" : "eq", constraints)).design();
    }

    private static String rule(Random random, String score) {
        List<String> tests = new ArrayList<>(List.of(kindTest(random)));
        if (random.nextBoolean()) {
            tests.add(any(List.of(kindTest(random), "{attribute: room, operation: not_defined}",
                    "{attribute: room, operation: eq, value: east}"), random));
        }
        return "{score: %s, join: %s, expressions: %s}".formatted(score, any(List.of("and", "or"), random), tests);
    }

    private static String kindTest(Random random) {
        return "{attribute: '#kind', operation: %s, value: %s}".formatted(any(List.of("ne", "ne", "eq"), random), any(KINDS, random));
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}
