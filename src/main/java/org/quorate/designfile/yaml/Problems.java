package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;

/// Collects what is wrong with one file, so that it is said at once.
public final class Problems {

    /// more than anybody reads
    private static final int LIMIT = 100;

    private final List<FileProblem> errors = new ArrayList<>();
    private final List<FileProblem> warnings = new ArrayList<>();

    private final Map<Place, Slip> slips = new HashMap<>();

    private boolean isAgain;
    private boolean isPastLimit;

    /// Reports the place at which reading stops. Later errors are dropped, because the unread rest would cause them.
    public void pastLimit(Place place, String message) {
        error(place, message);
        isPastLimit = true;
    }

    public boolean isPastLimit() {
        return isPastLimit;
    }

    /// Notes a typing mistake that is valid YAML. If it leads to an error at one of these places, it is reported instead of that error.
    void suspect(Slip slip, Place... places) {
        for (Place place : places) {
            slips.put(place, slip);
        }
    }

    public void error(Place place, String message) {
        Slip cause = slips.getOrDefault(place, new Slip(place, message));
        addError(cause.place(), cause.message());
    }

    private void addError(Place place, String message) {
        if (isPastLimit) {
            return;
        }
        if (!isAgain || errors.stream().noneMatch(error -> error.line() == place.line() && error.column() == place.column())) {
            add(errors, Severity.ERROR, place, message);
        }
    }

    /// Reads something for another time, with other numbers in it: what is wrong in a place is said once.
    public <T> T again(Supplier<T> reading) {
        isAgain = true;
        try {
            return reading.get();
        } finally {
            isAgain = false;
        }
    }

    public void warning(Place place, String message) {
        add(warnings, Severity.WARNING, place, message);
    }

    public boolean areFatal() {
        return !errors.isEmpty();
    }

    /// In the order of the file.
    public List<FileProblem> errors() {
        return sorted(errors);
    }

    /// In the order of the file.
    public List<FileProblem> warnings() {
        return sorted(warnings);
    }

    private static void add(List<FileProblem> problems, Severity severity, Place place, String message) {
        if (problems.size() < LIMIT) {
            problems.add(new FileProblem(severity, place.line(), place.column(), message));
        } else if (problems.size() == LIMIT) {
            problems.add(new FileProblem(severity, Integer.MAX_VALUE, 0, ""));
        }
    }

    private static List<FileProblem> sorted(List<FileProblem> problems) {
        return problems.stream().distinct()
                .sorted(Comparator.comparingInt(FileProblem::line).thenComparingInt(FileProblem::column))
                .map(problem -> problem.line() < Integer.MAX_VALUE ? problem
                        : new FileProblem(problem.severity(), 0, 0, "There are more messages. Only the first " + LIMIT + " are listed."))
                .toList();
    }
}
