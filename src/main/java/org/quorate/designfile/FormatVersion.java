package org.quorate.designfile;

import org.quorate.designfile.form.Reading;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Problems;
import org.quorate.model.Design;

/// Chooses the format version of a design: the lowest one that has all its keys, so that older releases read every design that they can
/// understand. Each key declares its version with [org.quorate.designfile.form.Field#since].
final class FormatVersion {

    /// The oldest version that is written.
    static final int LEAST = 1;

    /// The newest version that is read and written.
    static final int NEWEST = 4;

    /// From this version on a file may leave out what follows from the rest.
    static final int OF_SHORT_FORMS = 2;

    private FormatVersion() {
    }

    static int of(Design design) {
        return of(DocumentForms.DOCUMENT.write(DesignDocument.of(design)));
    }

    /// The lowest version for a design in a text that keeps these short forms.
    static int of(Design design, ShortForms shortForms) {
        return Math.max(of(design), shortForms.isEmpty() ? LEAST : OF_SHORT_FORMS);
    }

    /// Reads a written design again, because reading visits every key, however it is nested.
    static int of(Node written) {
        Reading reading = new Reading(new Problems(), LEAST, "");
        DocumentForms.DOCUMENT.read(written, "The design", reading);
        return Math.max(LEAST, reading.neededVersion());
    }
}
