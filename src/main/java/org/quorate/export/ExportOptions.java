package org.quorate.export;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.effective.Observed;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.shape.Palette;
import org.quorate.finding.Finding;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// What to export, and for what.
///
/// @param target   `pcs-0.11`, `pacemaker-2.1` ...; empty: the design's, else the format's default
/// @param section  the one section wanted; empty: all
/// @param select   the only elements wanted; empty: all
/// @param style    `plain` or `guarded`, for a format that has styles; empty: its default
/// @param look     of a picture
/// @param findings what is wrong with the design, a sentence each, to be told in the head of the text
/// @param build    `pcs` or `cib`: how the guarded script builds the configuration; empty: with pcs
/// @param runner   the name of the file beside the guarded script that holds its runner; empty: the script contains the runner
/// @param goals    the verdict on the goals of the design, a sentence each, for the header
/// @param interruptions the services that a change script interrupts, as sentences for the start of its header
/// @param needs    the elements of `select` that were not chosen, but that the chosen ones depend on
public record ExportOptions(Optional<String> target, Optional<String> section, List<ElementId> select, Optional<String> style,
                            Look look, List<String> findings, Optional<String> build, Optional<String> runner, List<String> goals,
                            List<String> interruptions, List<ElementId> needs) {
    public static final ExportOptions DEFAULT = new ExportOptions(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), Look.PRINT, List.of(),
            Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());

    /// How a picture is drawn.
    ///
    /// @param legend whether it says below the drawing what the signs mean
    /// @param scale  1: as the window shows it at 100 %; below, less is drawn, so that all can be read
    /// @param marks  the findings that it shows
    /// @param seen   how the cluster stands; empty: as after a fresh start
    public record Look(Palette palette, Overlay overlay, boolean legend, double scale, List<Finding> marks, Optional<Observed> seen,
                       ViewPicture view) {
        public static final Look PRINT = new Look(Palette.PRINT, Overlay.NONE, false, 1, List.of(), Optional.empty());

        public Look {
            marks = List.copyOf(marks);
            if (!(scale > 0 && scale <= MOST)) {
                throw new IllegalArgumentException("The picture scale must be greater than 0 and at most %d, but is %s.".formatted(MOST, scale));
            }
        }

        /// A look of the Hardware view.
        public Look(Palette palette, Overlay overlay, boolean legend, double scale, List<Finding> marks, Optional<Observed> seen) {
            this(palette, overlay, legend, scale, marks, seen, HardwarePicture.NORMAL);
        }

        public Look withView(ViewPicture newView) {
            return new Look(palette, overlay, legend, scale, marks, seen, newView);
        }

        public Look withColours(Palette newPalette) {
            return new Look(newPalette, overlay, legend, scale, marks, seen, view);
        }

        /// @param newMarks the findings that the overlay may speak of
        public Look withOverlay(Overlay newOverlay, List<Finding> newMarks) {
            return new Look(palette, newOverlay, legend, scale, newOverlay == Overlay.FINDINGS ? newMarks : List.of(), seen, view);
        }

        public Look withLegend(boolean hasLegend) {
            return new Look(palette, overlay, hasLegend, scale, marks, seen, view);
        }

        public Look withScale(double newScale) {
            return new Look(palette, overlay, legend, newScale, marks, seen, view);
        }

        public Look withSeen(Optional<Observed> newSeen) {
            return new Look(palette, overlay, legend, scale, marks, newSeen, view);
        }

        private static final int MOST = 100;
    }

    public ExportOptions {
        select = List.copyOf(select);
        findings = List.copyOf(findings);
        needs = List.copyOf(needs);
    }

    public ExportOptions withTarget(String newTarget) {
        return new ExportOptions(Optional.of(newTarget), section, select, style, look, findings, build, runner, goals, interruptions,
                needs);
    }

    public ExportOptions withSection(String newSection) {
        return new ExportOptions(target, Optional.of(newSection), select, style, look, findings, build, runner, goals, interruptions,
                needs);
    }

    public ExportOptions withSelect(List<ElementId> newSelect) {
        return new ExportOptions(target, section, newSelect, style, look, findings, build, runner, goals, interruptions, List.of());
    }

    /// Adds all that the selected elements depend on.
    public ExportOptions withNeeds(Topology topology) {
        List<ElementId> all = Needs.of(topology, select);
        List<ElementId> added = all.stream().filter(id -> !select.contains(id)).toList();
        return new ExportOptions(target, section, all, style, look, findings, build, runner, goals, interruptions, added);
    }

    public ExportOptions withStyle(String newStyle) {
        return new ExportOptions(target, section, select, Optional.of(newStyle), look, findings, build, runner, goals, interruptions,
                needs);
    }

    public ExportOptions withBuild(String newBuild) {
        return new ExportOptions(target, section, select, style, look, findings, Optional.of(newBuild), runner, goals, interruptions,
                needs);
    }

    public ExportOptions withRunner(String newRunner) {
        return new ExportOptions(target, section, select, style, look, findings, build, Optional.of(newRunner), goals, interruptions,
                needs);
    }

    /// Whether only a section or selected elements are wanted.
    public boolean isPartial() {
        return section.isPresent() || !select.isEmpty();
    }

    public ExportOptions withFindings(List<String> newFindings) {
        return new ExportOptions(target, section, select, style, look, newFindings, build, runner, goals, interruptions, needs);
    }

    public ExportOptions withLook(Look newLook) {
        return new ExportOptions(target, section, select, style, newLook, findings, build, runner, goals, interruptions, needs);
    }

    public ExportOptions withGoals(List<String> verdict) {
        return new ExportOptions(target, section, select, style, look, findings, build, runner, List.copyOf(verdict), interruptions, needs);
    }

    public ExportOptions withInterruptions(List<String> sentences) {
        return new ExportOptions(target, section, select, style, look, findings, build, runner, goals, List.copyOf(sentences), needs);
    }
}
