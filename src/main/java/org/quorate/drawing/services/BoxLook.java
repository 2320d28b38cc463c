package org.quorate.drawing.services;

import static org.quorate.drawing.services.BoxContent.PADDING;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.drawing.services.BoxState.Condition;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Vertex;
import org.quorate.model.Resource;
import org.quorate.text.Abbreviations;

/// Draws one box.
record BoxLook(Vertex vertex, Rect bounds, BoxContent content, BoxState state, List<Finding> findings, Abbreviations names) {

    private static final double RADIUS = 4;
    private static final double CHIP_GAP = 4;
    private static final double BADGE = 18;

    /// Returns the chips that fit, with their places. A last chip counts the others.
    Map<Rect, Chip> chips() {
        Map<Rect, Chip> placed = new LinkedHashMap<>();
        List<Chip> chips = state.chips();
        double x = bounds.x() + PADDING;
        double right = bounds.right() - PADDING / 2;
        for (int i = 0; i < chips.size(); i++) {
            int rest = chips.size() - i - 1;
            double room = right - x - (rest == 0 ? 0 : more(rest).width() + CHIP_GAP);
            boolean fits = i == 0 || chips.get(i).within(room, names).text().equals(chips.get(i).brief()) || chips.get(i).width() <= room;
            Chip chip = fits ? chips.get(i).within(room, names)
                    : others(chips.get(i - 1), chips.subList(i, chips.size())).within(bounds.right() - 1 - x, names);
            placed.put(new Rect(x, bounds.bottom() - 8 - Chip.HEIGHT, chip.width(), Chip.HEIGHT), chip);
            x += chip.width() + CHIP_GAP;
            if (!fits) {
                break;
            }
        }
        return placed;
    }

    /// After a failed chip, a bare count would read as more failures.
    static Chip others(Chip previous, List<Chip> hidden) {
        List<Chip> running = hidden.stream().filter(chip -> chip.node().isPresent() || chip.tone() == Chip.Tone.RUNNING).toList();
        if (previous.tone() != Chip.Tone.FAILED || running.isEmpty()) {
            return more(hidden.size());
        }
        if (running.size() < hidden.size()) {
            return new Chip("some up", "…", Chip.Tone.STOPPED, Optional.empty());
        }
        return running.stream().allMatch(chip -> chip.node().isPresent())
                ? new Chip(running.size() + " running", running.size() + " up", Chip.Tone.RUNNING, Optional.empty())
                : new Chip("rest up", "…", Chip.Tone.RUNNING, Optional.empty());
    }

    private static Chip more(int count) {
        return Chip.of("+" + count, Chip.Tone.STOPPED);
    }

    String description() {
        return vertex.name() + ", " + content.subtitle() + ": " + state.chips().stream()
                .map(chip -> chip.text() + (chip.tone() == Chip.Tone.PROMOTED ? " (promoted)" : "")).collect(Collectors.joining(", "));
    }

    /// @param members the names of the selected members
    Group draw(boolean selected, boolean related, Set<String> members) {
        Sketch sketch = new Sketch();
        boolean dimmed = state.condition() == Condition.DIMMED || state.condition() == Condition.DISABLED;
        boolean headed = selected && members.isEmpty();
        frame(sketch, selected, related);
        if (headed) {
            sketch.rounded(new Rect(bounds.x(), bounds.y(), bounds.width(), BoxContent.HEADER), RADIUS, Token.ACCENT);
            sketch.add(new Shape.Fill(new Rect(bounds.x(), bounds.y() + BoxContent.HEADER - RADIUS, bounds.width(), RADIUS), Token.ACCENT));
        }
        double baseline = bounds.y() + (headed ? 18 : 21);
        double right = bounds.right() - PADDING;
        double kind = sketch.textBefore(right, baseline, content.kind(), Sketch.TEXT, headed ? Token.ACCENT_INK : Token.MUTED);
        sketch.icon(bounds.x() + PADDING - 1, baseline - 12.5, 16, content.icon(),
                headed ? Token.ACCENT_INK : dimmed ? Token.DIM : Token.SVC);
        double titleLeft = bounds.x() + BoxContent.TITLE_INDENT;
        double titleRight = content.kind().isEmpty() ? kind + 1 : kind - 6;
        sketch.text(titleLeft, baseline, title(titleRight - titleLeft), Sketch.NAME,
                headed ? Token.ACCENT_INK : dimmed ? Token.MUTED : Token.INK, titleRight);
        double outage = sketch.textBefore(right, bounds.y() + 41, state.outage(), Sketch.HEADING, Token.WARNING)
                - (state.outage().isEmpty() ? -1 : 6);
        if (content.members().isEmpty()) {
            sketch.text(bounds.x() + PADDING, bounds.y() + 41, content.subtitle(), Sketch.TEXT, Token.MUTED, outage);
        }
        for (int i = 0; i < content.members().size(); i++) {
            member(sketch, i, members.contains(content.members().get(i)), i == 0 ? outage : right + 1);
        }
        chips().forEach((place, chip) -> chip.draw(sketch, place.x(), place.y()));
        if (state.condition() != Condition.ROOT_CAUSE || findings.size() > 1) {
            badge(sketch, bounds.right() - BADGE + 7, bounds.y() - 8, state.condition() == Condition.DIMMED ? own() : findings);
        }
        return sketch.group(vertex.key(), description(), Group.Layer.ELEMENTS, bounds.grown(10));
    }

    /// The title of a fold keeps what follows its first name.
    private String title(double room) {
        String whole = content.name();
        if (Sketch.width(whole, Sketch.NAME) <= room) {
            return whole;
        }
        String first = vertex.resources().stream().map(Resource::name).filter(whole::startsWith)
                .max(Comparator.comparingInt(String::length)).orElse(whole);
        String rest = whole.substring(first.length());
        return Sketch.fitted(first, names, Sketch.NAME, room - Sketch.width(rest, Sketch.NAME) - 1) + rest;
    }

    /// The finding of a root cause also names its dependents; they do not repeat it.
    private List<Finding> own() {
        return findings.stream().filter(finding -> vertex.contents().contains(finding.subjects().getFirst())).toList();
    }

    private void frame(Sketch sketch, boolean selected, boolean related) {
        if (vertex.isFold()) {
            sketch.card(bounds.moved(6, 6), RADIUS, Token.SERVICE, Token.LINE_STRONG, 1);
            sketch.card(bounds.moved(3, 3), RADIUS, Token.SERVICE, Token.LINE_STRONG, 1);
        }
        if (selected) {
            sketch.card(bounds.grown(4), RADIUS + 3, Token.SERVICE, Token.ACCENT, 2);
        }
        if (state.condition() == Condition.ROOT_CAUSE) {
            sketch.card(bounds, RADIUS, Token.WARNING_SOFT, Token.WARNING, 2);
        } else if (selected || related) {
            sketch.card(bounds, RADIUS, selected ? Token.SERVICE : Token.SEL_ROW, Token.ACCENT, selected ? 1 : 2);
        } else if (state.condition() == Condition.DIMMED) {
            sketch.add(new Shape.Fill(bounds, Token.CANVAS));
            sketch.dashedFrame(bounds, Token.DIM);
        } else if (state.condition() == Condition.DISABLED) {
            sketch.card(bounds, RADIUS, Token.CANVAS, Token.DIM, 1);
        } else {
            sketch.card(bounds, RADIUS, Token.SERVICE, Token.SERVICE_LINE, 1);
        }
    }

    private void member(Sketch sketch, int index, boolean selected, double right) {
        Rect row = BoxContent.member(bounds, index);
        String name = content.members().get(index);
        boolean stopped = state.stopped().contains(name);
        if (selected) {
            sketch.rounded(row, 2, Token.ACCENT);
        }
        Token muted = selected ? Token.ACCENT_INK : Token.MUTED;
        if (stopped && state.condition() == Condition.RUNNING) {
            sketch.icon(bounds.x() + PADDING + 2, row.y() + 1, 14, Icon.STOPPED,
                    selected || state.disabled().contains(name) ? muted : Token.WARNING);
        } else {
            sketch.textBefore(bounds.x() + BoxContent.MEMBER_INDENT - 12, row.y() + 12, Integer.toString(index + 1), Sketch.SMALL, muted);
        }
        sketch.name(bounds.x() + BoxContent.MEMBER_INDENT, row.y() + 12, name, names, Sketch.TEXT,
                selected || stopped ? muted : Token.INK, right);
    }

    /// Draws the sign of the worst finding, if there is one.
    static void badge(Sketch sketch, double x, double y, List<Finding> findings) {
        findings.stream().map(Finding::severity).min(Comparator.naturalOrder()).ifPresent(worst -> {
            if (findings.stream().allMatch(finding -> finding.has(Trait.PENDING))) {
                sketch.add(new Shape.Fill(new Rect(x + 2, y + 2, BADGE - 4, BADGE - 4), Token.HOST));
                sketch.icon(x, y, BADGE, Icon.UNDER_WAY, Token.MUTED);
                return;
            }
            sketch.add(new Shape.Fill(new Rect(x + 7, y + 6, 4, 8), Token.HOST));
            sketch.icon(x, y, BADGE, worst == Severity.ERROR ? Icon.ERROR : Icon.WARNING,
                    worst == Severity.ERROR ? Token.ERROR : Token.WARNING);
        });
    }
}
