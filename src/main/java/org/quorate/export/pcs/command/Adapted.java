package org.quorate.export.pcs.command;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.cib.XmlText;
import org.quorate.export.cib.CibElements;
import org.quorate.export.cib.PacemakerTarget;
import org.quorate.finding.LeftOut;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.TargetVersions;

/// A design in the words of the Pacemaker that a pcs comes with: what the CIB export for that Pacemaker says, read again.
///
/// @param leftOut what was changed, and what that Pacemaker cannot have
public record Adapted(Design design, PcsVersion version, List<LeftOut> leftOut) {

    /// @param option the value of `--target`
    public static Adapted of(Design design, Optional<String> option) {
        return like(design, design, option);
    }

    /// Returns the version that [#of] gives, without the work of adapting the design.
    public static PcsVersion versionOf(Design design, Optional<String> option) {
        return PcsVersion.of(software(design, option));
    }

    private static ClusterSoftware software(Design design, Optional<String> option) {
        return Facts.of(PacemakerTarget.applied(design, option).topology()).software();
    }

    /// Adapts a design to the versions of another one.
    public static Adapted like(Design reference, Design written, Optional<String> option) {
        ClusterSoftware software = software(reference, option);
        PcsVersion version = PcsVersion.of(software);
        String pacemaker = software.pacemakerLabel();
        // pcs 0.12 refuses the old syntax that a deployed CIB can still have
        boolean converts = option.isPresent() || version == PcsVersion.V0_12 || (software.pacemaker().isKnown() && !software.isDeployed());
        if (!converts || PacemakerTarget.find(pacemaker).isEmpty()) {
            return new Adapted(written.withTarget(TargetVersions.NONE), version, List.of());
        }
        Design design = written.withTarget(new TargetVersions(Optional.of(pacemaker), Optional.of(software.pcs())));
        CibElements words = CibElements.inWordsOf(pacemaker, design);
        if (words.leftOut().isEmpty()) {
            return new Adapted(design, version, List.of());
        }
        try {
            NamedText text = new NamedText("the CIB for " + pacemaker, XmlText.of(words.root()));
            return new Adapted(Importer.into(design, Importer.read(List.of(text), true)).design(), version, words.leftOut());
        } catch (UnusableFileException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
