package org.quorate.app.panel.preview;

import java.util.List;
import org.quorate.export.Exporter;
import org.quorate.export.deployment.DeploymentExporter;
import org.quorate.export.pcs.PcsExporter;

/// A format that the preview offers.
///
/// @param id         by which the settings remember it
/// @param title      as the choice says it
/// @param targets    the versions that it can be made for; empty: it has none
/// @param styles     in which it can be written, the default first; empty: it has none
/// @param fileEnding with the dot
/// @param highlight  how its text is coloured
public record Format(String id, String title, Exporter exporter, List<String> targets, List<Style> styles, String fileEnding,
        Highlight highlight, Extent extent) {

    /// Which objects a format exports.
    public enum Extent {
        DESIGN, DESIGN_OR_SELECTION
    }

    public Format {
        targets = List.copyOf(targets);
        styles = List.copyOf(styles);
    }

    /// That text also changes with the picture and the scenarios.
    boolean isDesignFile() {
        return exporter instanceof DesignFileText;
    }

    boolean isDeployment() {
        return exporter instanceof DeploymentExporter;
    }

    boolean isPcs() {
        return exporter instanceof PcsExporter;
    }

    boolean isScript() {
        return fileEnding.endsWith(".sh");
    }

    /// Whether it has a button of its own: the pcs exports, the CIB and the deployment folder.
    boolean isMain() {
        return isPcs() || exporter.format().equals("cib") || isDeployment();
    }
}
