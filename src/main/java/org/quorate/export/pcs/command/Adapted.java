package org.quorate.export.pcs.command;

import java.util.List;
import org.quorate.cib.XmlText;
import org.quorate.export.cib.CibElements;
import org.quorate.finding.LeftOut;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;

/// A design in the words of the Pacemaker that a pcs comes with: what the CIB export for that Pacemaker says, read again.
///
/// @param leftOut what was changed, and what that Pacemaker cannot have
public record Adapted(Design design, List<LeftOut> leftOut) {

    /// @param pacemaker a target of the CIB export
    public static Adapted to(String pacemaker, Design design) {
        CibElements words = CibElements.inWordsOf(pacemaker, design);
        if (words.leftOut().isEmpty()) {
            return new Adapted(design, List.of());
        }
        try {
            NamedText text = new NamedText("the CIB for " + pacemaker, XmlText.of(words.root()));
            return new Adapted(Importer.into(design, Importer.read(List.of(text), true)).design(), words.leftOut());
        } catch (UnusableFileException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
