package org.quorate.app.mode.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.app.widget.finding.Severities;
import org.quorate.diff.Consequence;
import org.quorate.diff.Hazard;
import org.quorate.diff.Reasons;
import org.quorate.diff.ResourceMove;
import org.quorate.diff.Survival;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ValueChange;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.rules.SurvivalCaveat;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The differences as lines, in groups.
///
/// @param toggled groups that are not as they come: folded ones unfolded, others folded
/// @param whole   whether nothing is folded
record Lines(Compared compared, Set<String> toggled, boolean whole) {

    private static final String REST = "rest";
    private static final String HARMLESS = "harmless";
    private static final String MOVES = "moves";
    private static final int MOST_MOVES = 4;
    private static final int MOST_COMMENTS = 8;

    /// By what they mean, the worst first; what means nothing by itself stands folded at the end.
    List<Line> byConsequence() {
        List<Line> lines = new ArrayList<>();
        Reasons reasons = compared.reasons().orElse(new Reasons(Map.of(), Map.of()));
        compared.impact().ifPresent(impact -> impact(lines, impact, reasons));
        rest(lines, reasons);
        List<ObjectChange> paperwork = compared.comparison().paperwork();
        if (!paperwork.isEmpty()) {
            ObjectChange.Part part = ObjectChange.Part.DESIGN;
            group(lines, "part " + part, part(part), icon(part), "unknown-icon", false, changed(paperwork));
        }
        comments(lines);
        compared.impact().ifPresent(impact -> survival(lines, impact.survival()));
        return lines;
    }

    private void impact(List<Line> lines, Impact impact, Reasons reasons) {
        impact.hazards().forEach(hazard -> group(lines, "unsafe " + hazard.what(), "Risk during the change: " + hazard.what(),
                Severities.code(Severity.ERROR), "error-icon", false, said(hazard)));
        consequences(lines, impact, reasons, severity -> severity.filter(known -> known != Severity.INFO).isPresent());
        impact.incompleteness()
                .ifPresent(text -> group(lines, "incomplete", text, "mdi2h-help-circle-outline", "unknown-icon", false, List.of()));
        kept(lines, reasons);
        consequences(lines, impact, reasons, severity -> severity.filter(known -> known == Severity.INFO).isPresent());
        consequences(lines, impact, reasons, Optional::isEmpty);
        moves(lines, impact, reasons);
    }

    /// They mean nothing to the cluster, but who chooses one of two versions loses those of the other.
    private void comments(List<Line> lines) {
        List<String> earlier = compared.earlier().file().comments().all();
        List<String> later = compared.later().file().comments().all();
        List<Line> inside = Stream.concat(only("before", earlier, later), only("now", later, earlier)).toList();
        // an import has no text, and leaves the comments where they are
        if (!inside.isEmpty() && !compared.earlier().file().comments().text().isEmpty()
                && !compared.later().file().comments().text().isEmpty()) {
            group(lines, "comments", Count.of(inside.size(), "comment") + " in only one of the two files",
                    "mdi2f-file-document-outline",
                    "unknown-icon", inside.size() > MOST_COMMENTS, inside);
        }
    }

    private static Stream<Line> only(String when, List<String> comments, List<String> others) {
        Set<String> both = Set.copyOf(others);
        return comments.stream().filter(comment -> !both.contains(comment)).map(comment -> new Line.Said("", when, comment, ""));
    }

    private void survival(List<Line> lines, List<Survival> tried) {
        if (!tried.isEmpty()) {
            boolean worse = tried.stream().anyMatch(row -> row.trend() > 0);
            group(lines, "survival", "Single failures by impact (before → now)", "mdi2f-flash-outline",
                    worse ? "warning-icon" : tried.stream().anyMatch(Survival::isUnchecked) ? "unknown-icon" : "ok-icon", false,
                    tried.stream().map(row -> (Line) new Line.Tried("", row)).toList());
        }
    }

    private static List<Line> said(Hazard hazard) {
        return hazard.instead().isEmpty() ? List.of() : List.of(new Line.Said("", "action", hazard.instead(), ""));
    }

    /// Object by object.
    List<Line> byObject() {
        List<Line> lines = new ArrayList<>();
        for (ObjectChange.Part part : ObjectChange.Part.values()) {
            List<ObjectChange> changes = compared.comparison().all().stream().filter(change -> change.part() == part).toList();
            if (!changes.isEmpty()) {
                group(lines, "part " + part, part(part), icon(part), "unknown-icon", false, changed(changes));
            }
        }
        comments(lines);
        return lines;
    }

    /// In the order of the design's file; what is gone from it, in the order of the earlier one.
    List<Line> byFileLine() {
        List<Line> lines = new ArrayList<>();
        List<ObjectChange> changes = compared.comparison().all();
        inFile(lines, "now", "In the new file", changes.stream().filter(change -> change.kind() != Kind.REMOVED).toList(),
                compared.later());
        inFile(lines, "before", "Only in the old file",
                changes.stream().filter(change -> change.kind() == Kind.REMOVED).toList(),
                compared.earlier());
        comments(lines);
        return lines;
    }

    private void inFile(List<Line> lines, String group, String title, List<ObjectChange> changes, FileLines file) {
        List<Line.Changed> found = changes.stream().flatMap(change -> changed(List.of(change)).stream())
                .map(Line.Changed.class::cast)
                .map(line -> new Line.Changed(group, line.change(), line.value(), true,
                        file.of(line.change(), line.value().filter(_ -> line.change().kind() == Kind.CHANGED))))
                .sorted(Comparator.comparing(line -> line.at().orElse(Integer.MAX_VALUE))).toList();
        if (!found.isEmpty()) {
            group(lines, group, title, "mdi2f-file-outline", "unknown-icon", false, List.copyOf(found));
        }
    }

    private static String part(ObjectChange.Part part) {
        return switch (part) {
            case MACHINE_ROOM -> "Hardware (manual changes)";
            case COROSYNC -> "corosync.conf and SBD";
            case CIB -> "Pacemaker configuration (CIB)";
            case DESIGN -> "Design only (no effect on the cluster)";
        };
    }

    private static String icon(ObjectChange.Part part) {
        return switch (part) {
            case MACHINE_ROOM -> "mdi2s-server";
            case COROSYNC -> "mdi2s-switch";
            case CIB -> "mdi2c-cog-outline";
            case DESIGN -> "mdi2f-file-document-outline";
        };
    }

    private void consequences(List<Line> lines, Impact impact, Reasons reasons, Predicate<Optional<Severity>> wanted) {
        for (Consequence consequence : impact.consequences()) {
            if (wanted.test(consequence.severity())) {
                List<Line> inside = new ArrayList<>();
                Optional<SurvivalCaveat> caveat = Optional.ofNullable(impact.caveats().get(consequence));
                boolean isCertain = caveat.isEmpty() && !consequence.isUnchecked();
                Optional<Severity> worse = consequence.severity().filter(_ -> consequence.isRegression());
                boolean isInHeadline = consequence.isUnchecked() && consequence.earlierFinding().isPresent();
                if (!consequence.before().isEmpty() && !consequence.now().isEmpty() && !isInHeadline) {
                    String style = worse.map(severity -> "said-" + severity.word()).orElse(isCertain ? "said-gain" : "");
                    inside.add(new Line.Said("", "before", consequence.before(), ""));
                    inside.add(new Line.Said("", "now", consequence.now(), style));
                    caveat.ifPresent(each -> inside.add(new Line.Said("", "", each.text(), "muted")));
                }
                List<ObjectChange> own =
                        reasons.firstUnder(consequence).stream().filter(compared.comparison().changes()::contains).toList();
                List<String> others = reasons.because().getOrDefault(consequence, List.of()).stream()
                        .filter(change -> !own.contains(change)).map(ObjectChange::title).toList();
                if (!others.isEmpty()) {
                    inside.add(new Line.Said("", "cause", Names.listed(others, 3), "muted"));
                }
                inside.addAll(changed(own));
                group(lines, consequence.key(), consequence.headline(),
                        worse.map(Severities::code).orElse(isCertain ? "mdi2c-check-circle" : "mdi2h-help-circle-outline"),
                        worse.map(Severities::style).orElse(isCertain ? "ok-icon" : "unknown-icon"), false, inside);
            }
        }
    }

    private void kept(List<Line> lines, Reasons reasons) {
        List<Line> inside = new ArrayList<>();
        reasons.kept().forEach((change, without) -> {
            inside.addAll(changed(List.of(change)));
            inside.add(new Line.Said("", "without", without.now().isEmpty() ? without.headline() : without.now(), "muted"));
        });
        if (!inside.isEmpty()) {
            group(lines, "kept", Count.of(reasons.kept().size(), "difference prevents", "differences prevent") + " a problem",
                    "mdi2c-check-circle", "ok-icon", false,
                    inside);
        }
    }

    private void moves(List<Line> lines, Impact impact, Reasons reasons) {
        List<ResourceMove> moves = impact.moves();
        if (!moves.isEmpty()) {
            long interrupted = impact.interrupted();
            List<Line> inside = new ArrayList<>();
            moves.forEach(move -> inside.add(new Line.Said("", move.kind().word().toLowerCase(java.util.Locale.ROOT),
                    move.resource() + " (" + move.places() + ")" + move.why().map(cause -> ", after " + cause).orElse(""), "")));
            inside.addAll(changed(reasons.acting()));
            String heading = "Pacemaker interrupts " + Count.of(interrupted, "resource");
            String style = "warning-icon";
            if (impact.interruptsNothing()) {
                heading = "Pushing the CIB interrupts no service";
                style = "ok-icon";
            } else if (interrupted == 0) {
                heading = "Pacemaker plans no interruption, but Quorate cannot rule one out";
                style = "unknown-icon";
            }
            group(lines, MOVES, heading, "mdi2r-restart", style, moves.size() > MOST_MOVES, inside);
        }
    }

    private void rest(List<Line> lines, Reasons reasons) {
        List<ObjectChange> rest =
                compared.reasons().isEmpty() ? compared.comparison().changes() : reasons.without(compared.comparison().changes());
        boolean isFolded = compared.reasons().isPresent() && !lines.isEmpty();
        List<ObjectChange> unknown = rest.stream().filter(change -> !reasons.harmless().contains(change)).toList();
        if (!unknown.isEmpty()) {
            String reason = compared.reasons().isEmpty() ? " (analysing impact…)"
                    : compared.comparison().triesEach() ? " (impact not fully simulated)" : " (too many to analyse individually)";
            group(lines, REST, Count.of(unknown.size(), "difference") + reason, "mdi2m-minus", "unknown-icon", isFolded, changed(unknown));
        }
        if (!reasons.harmless().isEmpty()) {
            group(lines, HARMLESS, Count.of(reasons.harmless().size(), "difference") + " with no direct impact", "mdi2m-minus",
                    "unknown-icon", isFolded, changed(reasons.harmless()));
        }
    }

    private void group(List<Line> lines, String group, String text, String icon, String style, boolean folded, List<Line> inside) {
        boolean open = whole || folded == toggled.contains(group);
        lines.add(new Line.Heading(group, text, icon, style, open));
        if (open) {
            inside.forEach(line -> lines.add(switch (line) {
                case Line.Heading heading -> heading;
                case Line.Said said -> new Line.Said(group, said.when(), said.text(), said.style());
                case Line.Changed changed -> new Line.Changed(group, changed.change(), changed.value(), changed.first(), changed.at());
                case Line.Tried tried -> new Line.Tried(group, tried.survival());
            }));
        }
    }

    /// Of what changes every value, so that none hides another; of what comes or goes as a whole the first one.
    private List<Line> changed(List<ObjectChange> changes) {
        List<Line> lines = new ArrayList<>();
        for (ObjectChange change : changes.stream().sorted(Comparator.comparingInt(this::fencingRank)).toList()) {
            List<ValueChange> values = change.values().stream().filter(value -> !change.isInTitle(value))
                    .limit(change.kind() == Kind.CHANGED ? Long.MAX_VALUE : 1).toList();
            lines.add(new Line.Changed("", change, values.stream().findFirst(), true, Optional.empty()));
            values.stream().skip(1).forEach(value -> lines.add(new Line.Changed("", change, Optional.of(value), false, Optional.empty())));
        }
        return lines;
    }

    /// Fence devices are listed together after the other objects, and then the fencing levels.
    private int fencingRank(ObjectChange change) {
        Design design = change.kind() == Kind.REMOVED ? compared.comparison().before() : compared.comparison().after();
        return switch (change.element().flatMap(design.topology()::find).orElse(null)) {
            case Primitive primitive when design.topology().isFenceDevice(primitive) -> 1;
            case FencingLevel _ -> 2;
            case null, default -> 0;
        };
    }
}
