package org.quorate.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The typical durations of a resource's operations, in seconds. An empty value is unknown.
///
/// @param migrate of a live migration
/// @param boot    from the end of a VM's start until its system serves
/// @param grace   for which clients still wait after the start
public record TypicalTimes(Optional<Integer> start, Optional<Integer> stop, Optional<Integer> promote, Optional<Integer> demote,
        Optional<Integer> migrate, Optional<Integer> boot, Optional<Integer> grace) {

    public static final List<String> OPERATIONS = List.of("start", "stop", "promote");
    /// The names of all times.
    public static final List<String> KEYS = List.of("start", "stop", "promote", "demote", "migrate", "boot", "grace");
    public static final TypicalTimes UNKNOWN = new TypicalTimes(Optional.empty(), Optional.empty(), Optional.empty());

    /// @throws IllegalArgumentException if a time is negative
    public TypicalTimes {
        if (Stream.of(start, stop, promote, demote, migrate, boot, grace).flatMap(Optional::stream).anyMatch(seconds -> seconds < 0)) {
            throw new IllegalArgumentException("a typical time must be 0 or more seconds");
        }
    }

    public TypicalTimes(Optional<Integer> start, Optional<Integer> stop, Optional<Integer> promote) {
        this(start, stop, promote, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /// Returns the time with one of the [#KEYS].
    public Optional<Integer> of(String operation) {
        return switch (operation) {
            case "start" -> start;
            case "stop" -> stop;
            case "promote" -> promote;
            case "demote" -> demote;
            case "migrate" -> migrate;
            case "boot" -> boot;
            case "grace" -> grace;
            default -> Optional.empty();
        };
    }

    /// Fills in the unknown times from others.
    public TypicalTimes or(TypicalTimes others) {
        return new TypicalTimes(start.or(others::start), stop.or(others::stop), promote.or(others::promote), demote.or(others::demote),
                migrate.or(others::migrate), boot.or(others::boot), grace.or(others::grace));
    }
}
