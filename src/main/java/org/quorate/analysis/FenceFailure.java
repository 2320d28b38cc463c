package org.quorate.analysis;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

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
        NOT_COVERED("no device covers %s"),
        NO_SUCH_DEVICE("there is no fence device %s"),
        NO_ADDRESS("%s has no address"),
        NO_EXECUTOR("nobody is left who reaches %s"),
        DEVICE_FAILED("%s has failed"),
        DEVICE_POWER("%s has no power from %s"),
        UNIT_DEAD("%s, which %s works with, is dead"),
        DEVICE_CUT_OFF("%s is cut off: %s is dead"),
        CONTROLLER_DEAD("the management controller of %s is dead"),
        PDU_DEAD("%s is dead and cannot confirm"),
        HYPERVISOR_DEAD("the hypervisor %s is dead and cannot confirm"),
        DISKS_LOST("most of the SBD disks are out of reach"),
        NO_CRASH("%s hears %s only while it dumps its kernel after a crash"),
        SYSTEM_DEAD("the system of %s does not answer");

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
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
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
