package org.quorate.app.panel.preview;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.quorate.agents.RuntimeValues;
import org.quorate.app.widget.words.XmlMask;
import org.quorate.cib.WithheldValues;
import org.quorate.diff.Hazard;
import org.quorate.diff.Hazards;
import org.quorate.diff.Interruptions;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.deployment.Deployment;
import org.quorate.export.deployment.DeploymentExporter;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// Holds the choices of the Export panel, and creates the export from them on any thread.
///
/// @param target   empty: the version that the design specifies
/// @param isPart   whether only the selection is wanted
/// @param part     the objects to export; empty: all
/// @param baseline the design that a change script starts from; empty: there is none
@NullMarked
record ExportRequest(Format format, Optional<String> target, Optional<Style> style, boolean isPart, List<ElementId> part,
        Optional<Design> baseline) {

    /// The result of a request.
    ///
    /// @param whole   the text to save or copy
    /// @param shown   the same text with passwords hidden
    /// @param hazards the risks of a change script
    /// @param caution the exporter's advice on applying the text
    /// @param interruptions the services that a change script interrupts, as sentences
    record Exported(ExportResult whole, ExportResult shown, List<Hazard> hazards, Optional<String> caution,
            Optional<Deployment> deployment, List<String> interruptions) {}

    /// Says what a main export is and does; empty for the other formats.
    String explanation() {
        if (format.isDeployment()) {
            return "Numbered steps and their scripts, from freshly installed machines to a running cluster.";
        }
        return style.filter(_ -> !isPart).map(Style::explanation).orElse("");
    }

    boolean lacksSelection() {
        return isPart && part.isEmpty();
    }

    boolean isChangeScript() {
        return style.filter(Style::isChangeScript).isPresent();
    }

    boolean printsVerdict() {
        return isChangeScript() || format.exporter().printsVerdict(ExportOptions.DEFAULT.withSelect(part));
    }

    boolean startsFromImport() {
        return style.equals(Optional.of(Style.CHANGES_SINCE_IMPORT));
    }

    /// Creates the export.
    ///
    /// @param header options with the errors and the goal verdict that a script lists in its header
    Exported export(Design design, ExportOptions header) {
        if (lacksSelection()) {
            ExportResult nothing = new ExportResult("", List.of(), List.of());
            return new Exported(nothing, nothing, List.of(), Optional.empty(), Optional.empty(), List.of());
        }
        ExportOptions targeted = target.map(header::withTarget).orElse(header);
        ExportOptions options = part.isEmpty() ? targeted : targeted.withSelect(part).withNeeds(design.topology());
        if (isChangeScript()) {
            Design earlier = baseline.orElse(design);
            Design before = earlier.withTopology(earlier.topology().withOwnAgents(design.topology().ownAgents()));
            return changes(before, startsFromImport() ? RuntimeValues.deployed(design, before) : design, options);
        }
        if (format.exporter() instanceof DeploymentExporter exporter) {
            Deployment deployment = exporter.deployment(design, options);
            return new Exported(deployment.overview(), withoutPasswords(deployment.overview(), design, options), List.of(),
                    exporter.caution(options), Optional.of(deployment), List.of());
        }
        ExportOptions styled = style.map(chosen -> chosen.applyTo(options)).orElse(options);
        ExportResult whole = format.exporter().export(design, styled);
        Optional<String> caution = whole.text().isEmpty() ? Optional.empty() : format.exporter().caution(design, options);
        return new Exported(whole, withoutPasswords(whole, design, styled), List.of(), caution, Optional.empty(), List.of());
    }

    private ExportResult withoutPasswords(ExportResult whole, Design design, ExportOptions options) {
        Design hidden = WithheldValues.withoutPasswords(design, XmlMask.HIDDEN);
        return hidden.equals(design) ? whole : format.exporter().export(hidden, options);
    }

    private static Exported changes(Design before, Design after, ExportOptions header) {
        List<ObjectChange> changes = Differences.between(before, after);
        List<Hazard> hazards = Hazards.of(before, after);
        List<String> interruptions = changes.isEmpty() ? List.of() : Interruptions.of(before, after, changes, hazards);
        ExportOptions options = header.withInterruptions(interruptions);
        ExportResult whole = changeScript(before, after, options);
        Design hiddenBefore = WithheldValues.withoutPasswords(before, XmlMask.HIDDEN);
        Design hiddenAfter = WithheldValues.withoutPasswords(after, XmlMask.HIDDEN);
        boolean hasPasswords = !hiddenBefore.equals(before) || !hiddenAfter.equals(after);
        return new Exported(whole, hasPasswords ? changeScript(hiddenBefore, hiddenAfter, options) : whole,
                hazards, Optional.empty(), Optional.empty(),
                interruptions);
    }

    private static ExportResult changeScript(Design before, Design after, ExportOptions options) {
        List<ObjectChange> changes = Differences.between(before, after);
        return changes.isEmpty() ? new ExportResult("", List.of(), List.of()) : ChangeScript.of(before, after, changes, options);
    }

    /// Proposes a name for the file or folder, which a shell accepts without quotes.
    String fileName(Design design) {
        if (isChangeScript()) {
            return "change" + format.fileEnding();
        }
        Optional<String> object = part.size() == 1 ? design.topology().find(part.getFirst()).map(Element::name) : Optional.empty();
        String subject = part.isEmpty() ? design.topology().cluster().name() : object.orElse("selection");
        String name = subject.replaceAll("[^\\p{L}\\p{N}._-]+", "-").replaceAll("^[.-]+|[.-]+$", "");
        return (name.isEmpty() ? "cluster" : name) + (format.isDeployment() ? "-deployment" : format.fileEnding());
    }
}
