package org.quorate.analysis;

import java.util.List;
import java.util.Optional;
import org.quorate.text.Identifiers;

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
        DEVICE_CUT_OFF("%s is unreachable because %s is down"),
        CONTROLLER_DEAD("the BMC of %s is down"),
        PDU_DEAD("%s is down"),
        HYPERVISOR_DEAD("hypervisor %s is down"),
        DISKS_LOST("most SBD disks are unreachable"),
        NO_CRASH("%s works only while %s writes a kernel crash dump"),
        SYSTEM_DEAD("the operating system of %s does not respond"),
        CLOUD_API_DOWN("%s cannot reach the %s API"),
        WATCHDOG_TIMES_OUT("the watchdog wait times out in Pacemaker 2.1.5 and earlier; set %s to %s");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    static FenceFailure of(Kind kind, String... names) {
        return new Now(kind, List.of(names));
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
            case Now(Kind kind, List<String> names) -> kind.text.formatted(names.toArray());
        };
    }
}
