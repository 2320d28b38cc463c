package org.quorate.designfile.form;

/// The versions that the line `quorate: N` of a file can give.
public final class FormatVersion {

    /// The first version with today's keys. A text of version 0 cannot be changed in place.
    public static final int FIRST = 1;

    /// From this version on, a file may omit what follows from the rest, so the same words can mean more than in version 1.
    public static final int OF_SHORT_FORMS = 2;

    /// From this version on, `importedCib` and `imported` state the origin of a design. Before, `validateWith` and `layout` implied it.
    public static final int OF_STATED_ORIGIN = 9;

    /// From this version on, a profile can call parameters of an agent `harmless`.
    public static final int OF_HARMLESS_PARAMETERS = 9;

    /// The version that is written, and the newest that is read.
    public static final int CURRENT = 9;

    private FormatVersion() {
    }
}
