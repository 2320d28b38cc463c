package org.quorate.analysis.fencing.availability;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.text.Count;
import org.quorate.text.Identifiers;
import org.quorate.text.Names;

/// Why a way to fence a node is tried in vain.
public sealed interface FenceFailure {

    /// It never works, as it is configured.
    record Always(Verdict.Reason reason) implements FenceFailure {
    }

    /// It does not work now.
    ///
    /// @param names what the sentence speaks of
    record Now(Kind kind, List<String> names) implements FenceFailure {

        public Now {
            names = List.copyOf(names);
        }

        /// The parts that cut the path of the device, which is named before them.
        public List<String> cutBy() {
            return switch (kind) {
                case DEVICE_CUT_OFF, DISKS_LOST, PING_FAILED, NO_PATH -> names.stream().skip(1).toList();
                default -> List.of();
            };
        }

        private String clause() {
            List<String> parts = cutBy();
            if (kind == Kind.NO_PATH) {
                return kind.text.formatted(names.getFirst(), Names.listed(parts));
            }
            if (kind == Kind.NO_EXECUTOR && names.size() > 1) {
                return "location constraints ban %s from all remaining nodes: %s".formatted(names.getFirst(),
                        Names.listed(names.subList(1, names.size()), 4));
            }
            String cause = parts.isEmpty() ? ""
                    : " because %s %s down".formatted(Names.listed(parts), Count.form(parts.size(), "is", "are"));
            return kind.text.formatted(names.toArray()) + cause;
        }
    }

    /// What is the matter.
    enum Kind {
        FENCING_DISABLED("fencing is disabled for the whole cluster"),
        NOT_COVERED("no fence device targets %s"),
        NO_SUCH_DEVICE("fence device %s does not exist"),
        NO_ADDRESS("%s has no address"),
        NO_EXECUTOR("no remaining node can reach %s"),
        DEVICE_FAILED("%s has failed"),
        DEVICE_POWER("%s has no power from %s"),
        UNIT_DEAD("%s, which %s depends on, is down"),
        DEVICE_CUT_OFF("%s is unreachable"),
        CONTROLLER_DEAD("the BMC of %s is down"),
        PDU_DEAD("%s is down"),
        HYPERVISOR_DEAD("hypervisor %s is down"),
        DISKS_LOST("most SBD disks are unreachable"),
        NO_CRASH("%s works only while %s writes a kernel crash dump"),
        SYSTEM_DEAD("the operating system of %s does not respond"),
        CLOUD_API_DOWN("%s cannot reach the %s API"),
        WATCHDOG_TIMES_OUT("the watchdog wait times out in Pacemaker 2.1.5 and earlier; set %s to %s"),
        NO_PATH("the network of %s is not carried by %s"),
        NO_ANSWER("%s cannot reach %s"),
        RESOURCE_STOPPED("%s depends on %s, which is stopped"),
        PING_FAILED("the ping of %s fails"),
        HOST_OF_VM_DEAD("%s cannot power off a VM on %s, which is down"),
        HOST_OF_VM_UNKNOWN("%s cannot power off %s if its unknown host is down");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    static FenceFailure of(Kind kind, String... names) {
        return new Now(kind, List.of(names));
    }

    /// @param nodes all that remain to fence the target
    static FenceFailure banned(String device, List<Node> nodes) {
        return new Now(Kind.NO_EXECUTOR, Stream.concat(Stream.of(device), nodes.stream().map(Node::name)).toList());
    }

    /// That of the first reason for which a verdict is that it cannot work; empty: it can.
    static Optional<FenceFailure> of(Verdict verdict) {
        return verdict.reasons().stream().filter(reason -> reason.cause().kind() == Verdict.Kind.IMPOSSIBLE).findFirst().map(Always::new);
    }

    /// The name that programs know it by: it stays when the text changes.
    default String word() {
        Enum<?> constant = switch (this) {
            case Always(Verdict.Reason reason) -> reason.cause();
            case Now(Kind kind, List<String> _) -> kind;
        };
        return Identifiers.of(constant);
    }

    /// Whether it speaks of a device, or of anything else, by this name.
    default boolean isAbout(String name) {
        return this instanceof Now(Kind _, List<String> names) && names.contains(name);
    }

    /// In words, as a clause.
    default String text() {
        return switch (this) {
            case Always(Verdict.Reason reason) -> reason.text();
            case Now now -> now.clause();
        };
    }
}
