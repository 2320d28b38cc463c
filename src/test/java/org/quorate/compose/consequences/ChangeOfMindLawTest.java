package org.quorate.compose.consequences;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.address.Subnet;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.compose.drop.RoleChange;
import org.quorate.compose.drop.Room;
import org.quorate.compose.impact.Impact;
import org.quorate.compose.naming.Naming;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.edit.Edit;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;

/// A design that reaches its state through renames, new subnets and changes of role exports the same cluster as one drawn at once.
class ChangeOfMindLawTest {

    private static final int STEPS = 8;
    private static final List<MachineRole> HOST_ROLES = List.of(MachineRole.MEMBER, MachineRole.REMOTE, MachineRole.OUTSIDE);
    private static final List<MachineRole> VM_ROLES =
            List.of(MachineRole.GUEST, MachineRole.OPAQUE, MachineRole.MEMBER, MachineRole.REMOTE, MachineRole.OUTSIDE);
    private static final Set<String> NAMED_BY_ID = Set.of("primitive", "group", "clone");

    @Test
    void someMeetings() throws Exception {
        assertLaw(0, 12);
    }

    @Test
    void aClusterThatShrinksFromSixNodes() throws Exception {
        assertLaw(161, 1);
    }

    @Test
    @Tag("full")
    void manyMeetings() throws Exception {
        assertLaw(1000, ProofSize.CURRENT.of(2000));
    }

    private static void assertLaw(int first, int count) throws Exception {
        List<String> faults = new ArrayList<>();
        for (int seed = first; seed < first + count; seed++) {
            firstFault(seed).ifPresent(faults::add);
        }
        assertThat(String.join("\n", faults)).isEmpty();
    }

    private static Optional<String> firstFault(int seed) throws Exception {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Sketch sketch = new Sketch(random);
        Design design = sketch.drawn();
        for (int step = 0; step < STEPS; step++) {
            Edit edit = switch (random.nextInt(4)) {
                case 0 -> rename(sketch, design, random, step);
                case 1 -> newSubnet(sketch, design, random, step);
                default -> newRole(sketch, design, random);
            };
            design = Consequences.added(edit, design, _ -> false, UnaryOperator.identity()).apply(design);
            List<String> changed = exported(design);
            List<String> drawn = exported(sketch.drawn());
            if (!changed.equals(drawn)) {
                return Optional.of("seed %d, %s: has %s; lacks %s".formatted(seed, edit.label(), without(changed, drawn),
                        without(drawn, changed)));
            }
        }
        return Optional.empty();
    }

    private static Edit rename(Sketch sketch, Design design, Random random, int step) {
        Sketch.Box box = Sketch.any(sketch.boxes, random);
        ElementId id = box.in(design).id();
        box.name = "name" + step;
        return Naming.of(design, id, box.name).choices().getFirst().edit();
    }

    private static Edit newSubnet(Sketch sketch, Design design, Random random, int step) {
        String name = Sketch.any(Sketch.NETWORKS, random);
        Subnet subnet = Subnet.parse("172.%d.4.%s".formatted(16 + step, Sketch.any(List.of("0/24", "0/22", "0/25"), random))).orElseThrow();
        sketch.subnets.put(name, subnet);
        return Edit.put("New subnet", Components.with(Room.get(design, Network.class, name), "subnet", Optional.of(subnet.toString())));
    }

    /// The service of a VM that is no longer a node is deleted. Each other question gets its default answer.
    private static Edit newRole(Sketch sketch, Design design, Random random) {
        Sketch.Box box = Sketch.any(sketch.boxes.subList(1, sketch.boxes.size()), random);
        Machine machine = box.in(design);
        MachineRole old = box.role;
        box.role = Sketch.any((box.isVm() ? VM_ROLES : HOST_ROLES).stream().filter(role -> role != old).toList(), random);
        sketch.dropWhatCannotStay();
        Facts facts = Room.facts(design);
        Edit edit = RoleChange.of(design, facts, List.of(machine), box.role).choices().getFirst().edit();
        Impact impact = Impact.of(design, facts, edit, List.of(machine.id()));
        Impact answered = impact.question().stream().flatMap(question -> question.answers("Delete service" + box.number).stream())
                .findFirst()
                .map(impact::with).orElse(impact);
        return Edit.of(old + " to " + box.role, answered.edit()::apply);
    }

    /// One line for each value of the CIB and of corosync.conf, without ids and order. The resource of a VM counts by the VM's name.
    private static List<String> exported(Design design) throws Exception {
        String cib = new CibExporter().export(design, ExportOptions.DEFAULT).text().replace("\"vm-", "\"");
        List<String> lines = new ArrayList<>();
        flatten(DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(cib)))
                .getDocumentElement(),
                "", lines);
        String corosync = new CorosyncExporter().export(design, ExportOptions.DEFAULT).text().replaceAll("nodeid: \\d+", "");
        assertThat(corosync).contains("ring1_addr", "host: ");
        Pattern.compile("[{}]").splitAsStream(corosync).map(block -> block.strip().replaceAll("\\s+", " ")).forEach(lines::add);
        return lines.stream().sorted().toList();
    }

    private static void flatten(Node element, String parent, List<String> lines) {
        Map<String, String> values = new TreeMap<>();
        NamedNodeMap attributes = element.getAttributes();
        for (int i = 0; i < attributes.getLength(); i++) {
            values.put(attributes.item(i).getNodeName(), attributes.item(i).getNodeValue());
        }
        if (!NAMED_BY_ID.contains(element.getNodeName())) {
            values.remove("id");
        }
        String path = parent + "/" + element.getNodeName() + (values.isEmpty() ? "" : values);
        lines.add(path);
        for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child.getNodeType() == Node.ELEMENT_NODE) {
                flatten(child, parent.isEmpty() ? "cib" : path, lines);
            }
        }
    }

    private static List<String> without(List<String> all, List<String> others) {
        List<String> rest = new ArrayList<>(all);
        others.forEach(rest::remove);
        return rest;
    }
}
