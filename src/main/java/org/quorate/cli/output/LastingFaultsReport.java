package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.simulate.lasting.LastingFaults;
import org.quorate.simulate.lasting.LastingFaults.FailedStart;
import org.quorate.simulate.lasting.LastingFaults.FailedStops;
import org.quorate.simulate.lasting.OtherServices;
import org.quorate.simulate.lasting.StopResponse;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;
import tools.jackson.core.JsonGenerator;

/// Prints the faults that last, for people and for programs.
record LastingFaultsReport(LastingFaults faults) {

    /// More rows of one pattern become two, except with `--verbose`.
    private static final int MOST_ALIKE = 4;
    private static final int NAMED = 3;

    void text(TextOutput out) {
        if (faults.stops().isEmpty()) {
            return;
        }
        out.line(Style.BOLD, "Faults that last (not counted above, and not part of any goal):");
        printStarts(out);
        faults.stops().forEach(stops -> out.line(line(stops, out.isVerbose(), out.width())));
    }

    boolean affectsOtherServices() {
        return !faults.starts().isEmpty() || faults.stops().stream().anyMatch(stops -> stops.most() > 0);
    }

    private void printStarts(TextOutput out) {
        if (faults.starts().isEmpty()) {
            out.line("A resource that cannot start again stops no other service.");
        }
        TextTable table = new TextTable("CANNOT START AGAIN", "OTHER SERVICES");
        List<List<FailedStart>> rows = Groups.of(faults.starts(), FailedStart::others);
        for (List<List<FailedStart>> alike : Groups.of(rows, row -> pattern(row.getFirst().others()))) {
            boolean isFolded = alike.size() > MOST_ALIKE && !out.isVerbose();
            for (List<FailedStart> row : isFolded ? alike.subList(0, 1) : alike) {
                table.row(alternatives(row, out.isVerbose()), effects(row.getFirst().others(), out.isVerbose()));
            }
            if (isFolded) {
                table.row("%d similar faults".formatted(alike.stream().skip(1).mapToInt(List::size).sum()),
                        "%s each. Use --verbose to list them."
                                .formatted(Count.of(alike.getFirst().getFirst().others().count(), "service")));
            }
        }
        table.print(out);
    }

    private static List<Integer> pattern(OtherServices others) {
        return List.of(others.stopped().size(), others.interrupted().size());
    }

    private static String alternatives(List<FailedStart> same, boolean isVerbose) {
        int shown = isVerbose || same.size() <= NAMED ? same.size() : NAMED - 1;
        return same.stream().limit(shown).map(each -> each.resource() + (each.isInstance() ? " on " + each.node() : ""))
                .collect(Collectors.joining(" or ")) + (shown < same.size() ? " or %d others".formatted(same.size() - shown) : "");
    }

    private static String effects(OtherServices others, boolean isVerbose) {
        List<String> clauses = new ArrayList<>();
        if (!others.stopped().isEmpty()) {
            clauses.add(listed(others.stopped(), isVerbose) + Count.form(others.stopped().size(), " stays down", " stay down"));
        }
        if (!others.interrupted().isEmpty()) {
            clauses.add(listed(others.interrupted(), isVerbose) + Count.form(others.interrupted().size(), " restarts", " restart"));
        }
        return String.join("; ", clauses);
    }

    private static String listed(List<String> names, boolean isVerbose) {
        return isVerbose || names.size() <= NAMED ? Names.listed(names) : Ranges.sorted(names);
    }

    /// Counts the services if their names do not fit on the line.
    private static String line(FailedStops stops, boolean isVerbose, int width) {
        String start = "A failed stop on a %s %s".formatted(stops.nodeKind().term(),
                stops.responses().stream().map(StopResponse::text).collect(Collectors.joining(" or ")));
        if (stops.most() == 0) {
            return start + "; no other service stops.";
        }
        String named = "%s; %s.".formatted(start, effects(stops.others(), isVerbose));
        if (isVerbose || named.length() <= width) {
            return named;
        }
        int down = Math.min(stops.most(), stops.others().stopped().size());
        String most = Count.of(stops.most(), "other service");
        return down == 0 ? "%s; up to %s %s.".formatted(start, most, Count.form(stops.most(), "restarts", "restart"))
                : "%s; up to %s can stay down.".formatted(start, Count.of(down, "other service"));
    }

    void json(JsonGenerator json) {
        json.writeObjectPropertyStart("lastingFaults");
        json.writeArrayPropertyStart("starts");
        for (FailedStart start : faults.starts()) {
            json.writeStartObject();
            json.writeStringProperty("resource", start.resource());
            json.writeStringProperty("node", start.node());
            others(json, start.others());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayPropertyStart("stops");
        for (FailedStops stops : faults.stops()) {
            json.writeStartObject();
            json.writeStringProperty("nodeKind", stops.nodeKind().name().toLowerCase(Locale.ROOT));
            OutcomeJson.texts(json, "responses", stops.responses().stream().map(StopResponse::word).toList());
            others(json, stops.others());
            json.writeNumberProperty("mostServices", stops.most());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void others(JsonGenerator json, OtherServices others) {
        OutcomeJson.texts(json, "stopped", others.stopped());
        OutcomeJson.texts(json, "interrupted", others.interrupted());
    }
}
