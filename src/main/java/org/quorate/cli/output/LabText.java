package org.quorate.cli.output;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.lab.LabPlan;
import org.quorate.lab.LabState;
import org.quorate.lab.compare.Agreement;
import org.quorate.lab.compare.StepComparison;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Prints the state of a lab, and its comparison with the prediction.
public record LabText(TextOutput out) {

    public void plan(LabPlan plan) {
        out.line("The lab needs %s.".formatted(plan.cost().text()));
        plan.omissions().forEach(omission -> out.field("Not in the lab: ", omission.text()));
    }

    /// Returns a listener for the states of one step.
    public Consumer<LabState> following() {
        return new LabProgress(out);
    }

    public void status(LabState state, List<Unavailable> unavailable) {
        out.line(Style.BOLD, "The cluster %s and is %s.".formatted(state.isQuorate() ? "has quorum" : "has no quorum",
                state.isStable() ? "stable" : "still reacting"));
        state.partitions().forEach(each -> out.field("Partition: ",
                "%s (%s, %d required)".formatted(Names.listed(each.nodes()), Count.of(each.votes(), "vote"), each.quorum())));
        state.fenced().forEach(each -> out.field("Fencing:   ", each.node() + ": " + fencing(each)));
        unavailable.forEach(each -> out.line(Style.BAD,
                "%s on %s %s: %s.".formatted(each.resource(), each.node(), each.kind().text(1), each.reason())));
        TextTable table = new TextTable("NODE", "POWER", "STATUS", "RESOURCES");
        state.nodes().forEach(node -> table.row(node.name(), node.isPowered() ? "on" : "off", node.status().name().toLowerCase(Locale.ROOT),
                state.instances().stream().filter(each -> each.node().equals(node.name()))
                        .map(each -> each.resource() + (each.promoted() ? " (promoted)" : "")).collect(Collectors.joining(", "))));
        out.paragraph();
        table.print(out);
    }

    public void comparison(String title, StepComparison step) {
        out.paragraph();
        out.line(step.agrees() ? Style.GOOD : Style.BAD,
                title + (step.agrees() ? ": as predicted (times are not checked)" : ": differs from the prediction"));
        TextTable table = new TextTable("SUBJECT", "PREDICTED", "OBSERVED", "RESULT");
        row(table, "Quorum", listed(step.predictedQuorum(), "lost"), listed(step.observedQuorum(), "lost"), step.quorum());
        step.fencing().forEach(each -> row(table, "Fencing of " + each.node(), each.predicted().map(LabText::fencing).orElse("not fenced"),
                each.observed().map(LabText::fencing).orElse("not fenced"), each.agreement()));
        step.resources().stream().sorted(Comparator.comparing(each -> each.observed().downtime().orElse(Long.MAX_VALUE)))
                .forEach(each -> row(table, each.resource(), place(each.predicted()), place(each.observed()), each.agreement()));
        step.interruptions().forEach(each -> row(table, "Interruption of " + each.service(), listed(each.predicted(), "none"),
                listed(each.observed(), "none"), each.agreement()));
        table.print(out);
        step.earlyEnd().ifPresent(hint -> out.line(Style.WARNING, hint + " To see it, run 'quorate lab status' that long after 'lab do'."));
        out.paragraph();
        if (out.isVerbose() && !step.predicted().events().isEmpty()) {
            out.line("Predicted timeline:");
            step.predicted().timeline().forEach(each -> out.field("%6s  ".formatted(seconds(each.typical())), each.text()));
            out.paragraph();
        }
    }

    private static void row(TextTable table, String subject, String predicted, String observed, Agreement agreement) {
        table.row(agreement == Agreement.DIFFERENT ? Style.BAD : Style.PLAIN, subject, predicted, observed, switch (agreement) {
            case SAME -> "same";
            case TIE -> "equal score";
            case DIFFERENT -> "DIFFERENT";
        });
    }

    private static String fencing(LabState.Fenced fenced) {
        return (fenced.succeeded() ? fenced.level().map("level %d"::formatted).orElse(listed(fenced.devices(), "fenced")) : "fails")
                + " at "
                + seconds(fenced.millis());
    }

    private static String place(StepComparison.Place place) {
        return listed(place.nodes().stream().map(node -> place.promoted().contains(node) ? node + " (promoted)" : node).toList(), "stopped")
                + (place.unavailable().isEmpty() ? "" : ", unavailable on " + String.join(", ", place.unavailable()))
                + place.downtime().map(millis -> ", down " + seconds(millis)).orElse("");
    }

    private static String listed(List<String> names, String none) {
        return names.isEmpty() ? none : String.join(", ", names);
    }

    static String seconds(long millis) {
        return Downtime.toSeconds(millis) + " s";
    }
}
