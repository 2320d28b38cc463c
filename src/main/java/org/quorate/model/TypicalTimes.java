package org.quorate.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The typical durations of a resource's operations, in seconds. An empty value is unknown.
public record TypicalTimes(Optional<Integer> start, Optional<Integer> stop, Optional<Integer> promote) {

    public static final List<String> OPERATIONS = List.of("start", "stop", "promote");
    public static final TypicalTimes UNKNOWN = new TypicalTimes(Optional.empty(), Optional.empty(), Optional.empty());

    /// @throws IllegalArgumentException if a time is negative
    public TypicalTimes {
        if (Stream.of(start, stop, promote).flatMap(Optional::stream).anyMatch(seconds -> seconds < 0)) {
            throw new IllegalArgumentException("a typical time must be 0 or more seconds");
        }
    }

    /// Returns the time of the operation with this name.
    public Optional<Integer> of(String operation) {
        return switch (operation) {
            case "start" -> start;
            case "stop" -> stop;
            case "promote" -> promote;
            default -> Optional.empty();
        };
    }

    /// Fills in the unknown times from others.
    public TypicalTimes or(TypicalTimes others) {
        return new TypicalTimes(start.or(others::start), stop.or(others::stop), promote.or(others::promote));
    }
}
