package org.quorate.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.Operation;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Score;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.template.Parameter;
import org.quorate.template.Template;
import org.quorate.template.Templates;

/// A design of any shape and a small size, with a mistake that people make.
///
/// @param name what it is
record Fault(String name, Design design) {

    static Fault any(long seed) {
        // neighbouring seeds of Random begin alike
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Template template = any(Templates.all(), random);
        Map<String, Integer> counts = new HashMap<>();
        for (Parameter parameter : template.parameters()) {
            // some shapes have an odd number of nodes, others an even one
            int more = parameter.name().equals("nodes") ? 2 * random.nextInt(2) : random.nextInt(4);
            counts.put(parameter.name(), parameter.least() + more);
        }
        Design design = template.create(counts);
        Edit edit = new Faults(design, random).any();
        return new Fault("%s in %s %s".formatted(edit.label(), template.name(), counts), edit.apply(design));
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// The mistakes that a design can have.
    private record Faults(Design design, Random random) {

        Edit any() {
            return Fault.any(Fault.any(List.of(cluster(), fencing(), resources(), relations()), random), random).get();
        }

        private List<Supplier<Edit>> cluster() {
            ClusterNode node = any(ClusterNode.class);
            return List.of(() -> Remedy.setProperty("stonith-enabled", "false"),
                    () -> Remedy.setProperty(word("maintenance-mode", "stop-all-resources", "stonit-enabled"), "true"),
                    () -> Remedy.setProperty("no-quorum-policy", word("ignore", "suicide", "freeze")),
                    () -> Remedy.setProperty("placement-strategy", word("balanced", "utilization")),
                    () -> Remedy.setProperty("symmetric-cluster", "false"),
                    () -> Remedy.setQuorumOption(word("two_node", "auto_tie_breaker", "last_man_standing", "expected_votes"), "1"),
                    () -> Remedy.setTotemOption(word("token", "consensus"), word("500", "90000")),
                    () -> Remedy.removeProperty(word("stonith-watchdog-timeout", "stonith-enabled", "have-watchdog")),
                    () -> Edit.of("Use udpu", each -> Changes.corosync(each, corosync -> corosync.withTransport(Optional.of("udpu")))),
                    () -> Remedy.change("Rename %s by hand".formatted(node.name()), node.id(), ClusterNode.class,
                            each -> Components.with(each, "name", "alpha")),
                    () -> Remedy.change("Take the id of " + node.name(), node.id(), ClusterNode.class,
                            each -> each.withNodeId(Optional.empty())),
                    () -> Remedy.change("Give %s two votes".formatted(node.name()), node.id(), ClusterNode.class,
                            each -> each.withVotes(Optional.of(2))),
                    () -> design.topology().all(QuorumDevice.class).findFirst()
                            .map(device -> random.nextBoolean() ? Remedy.algorithm(device.id(), "lms")
                                    : Remedy.deviceVotes(device.id(), Optional.of(3)))
                            .orElseGet(() -> Remedy.remove(node)),
                    () -> Remedy.remove(any(Element.class)));
        }

        private List<Supplier<Edit>> fencing() {
            Primitive device = device();
            Primitive other = device();
            FencingLevel level = any(FencingLevel.class);
            return List.of(() -> Remedy.remove(device), () -> Remedy.remove(level),
                    () -> Remedy.setMeta(device, "target-role", "Stopped"),
                    () -> ResourceRemedy.setParameter(device, "pcmk_host_list", other.parameter("pcmk_host_list").orElse("elsewhere")),
                    () -> ResourceRemedy.setParameter(device, "ip", other.parameter("ip").orElse("192.0.2.99")),
                    () -> ResourceRemedy.setParameter(device, "pcmk_host_check", word("none", "static-list", "dynamic-list")),
                    () -> ResourceRemedy.setParameter(device, "pcmk_delay_base", "30s"),
                    () -> ResourceRemedy.removeParameter(device, word("pcmk_host_list", "pcmk_host_map", "ip", "username")),
                    () -> ResourceRemedy.ban(device.name(), any(ClusterNode.class).name()),
                    () -> Remedy.change("Move " + level.name(), level.id(), FencingLevel.class,
                            each -> each.withIndex(word("1", "3", "10"))),
                    () -> Remedy.change("Add %s to %s".formatted(device.name(), level.name()), level.id(), FencingLevel.class,
                            each -> each.withDevices(List.of(each.devices().getFirst(), device.name()))));
        }

        private List<Supplier<Edit>> resources() {
            Primitive service = service();
            Primitive other = service();
            return List.of(() -> Remedy.remove(service),
                    () -> Remedy.setMeta(service, word("is-managed", "allow-migrate"), "false"),
                    () -> Remedy.setMeta(service, "target-role", word("Stopped", "Promoted")),
                    () -> Remedy.setMeta(service, "remote-node", word("guest1", "node1", "guest9")),
                    () -> Remedy.setMeta(service, "migration-threshold", "1"),
                    () -> operations("Do not monitor ", service, service.operations().stream()
                            .filter(each -> !each.name().equals("monitor")).toList()),
                    () -> operations("Hurry ", service, List.of(Operation.of("start", "0s", Map.of("timeout", "2s")),
                            Operation.of("stop", "0s", Map.of("timeout", "2s")), Operation.of("monitor", "10s", Map.of()))),
                    () -> operations("Fence for a failed monitor of ", service,
                            List.of(Operation.of("monitor", "10s", Map.of("on-fail", "fence")))),
                    () -> ResourceRemedy.setParameter(service, "ip", other.parameter("ip").orElse("10.0.0.1")),
                    () -> ResourceRemedy.setParameter(service, word("server", "reconnect_interval", "nonsense"), "10"),
                    () -> ResourceRemedy.removeParameter(service, word("ip", "server", "config", "device", "directory")));
        }

        private List<Supplier<Edit>> relations() {
            Primitive one = random.nextInt(4) == 0 ? device() : service();
            Primitive two = service();
            return List.of(() -> ResourceRemedy.ban(one.name(), any(ClusterNode.class).name()),
                    () -> ResourceRemedy.colocate("Tie %s to %s".formatted(one.name(), two.name()), one.name(), two.name(), Score.INFINITY),
                    () -> ResourceRemedy.colocate("Keep %s from %s".formatted(one.name(), two.name()), one.name(), two.name(),
                            Score.MINUS_INFINITY),
                    () -> Edit.put("Start %s after %s".formatted(two.name(), one.name()), new OrderConstraint(ElementId.of("late"), "late",
                            one.name(), Optional.empty(), two.name(), Optional.empty(), Optional.empty(), Optional.empty(), Foreign.NONE)),
                    () -> Edit.put("Clone " + one.name(), new Clone(ElementId.of("copies"), "copies", Optional.empty(), one.name(),
                            List.of(), List.of(), false, List.of(), Foreign.NONE)),
                    () -> Edit.put("Group %s and %s".formatted(one.name(), two.name()), new Group(ElementId.of("both"), "both",
                            Optional.empty(), List.of(one.name(), two.name()), List.of(), List.of(), Foreign.NONE)),
                    () -> design.topology().all(Constraint.class).findAny().map(_ -> Remedy.remove(any(Constraint.class)))
                            .orElseGet(() -> Remedy.remove(one)));
        }

        private static Edit operations(String verb, Primitive primitive, List<Operation> operations) {
            return Remedy.change(verb + primitive.name(), primitive.id(), Primitive.class,
                    each -> each.withOperationSet(each.operationSet().withList(operations)));
        }

        private Primitive device() {
            return Fault.any(design.topology().fenceDevices().toList(), random);
        }

        private Primitive service() {
            return Fault.any(design.topology().all(Primitive.class).filter(each -> !design.topology().isFenceDevice(each)).toList(),
                    random);
        }

        private <E extends Element> E any(Class<E> type) {
            return Fault.any(design.topology().all(type).toList(), random);
        }

        private String word(String... words) {
            return Fault.any(List.of(words), random);
        }
    }
}
