package org.quorate.finding;

/// Records the line on which a reader found an object, or one of its options.
///
/// @param option empty: the start of the object, if the value is empty too; else a member of the object
/// @param line   counted from 1
public record SourceEntry(Owner owner, String option, String value, String file, int line) {

    /// Identifies an object by its name in the file. A node may have the name of another object.
    public record Owner(Kind kind, String name) {

        public static final Owner CLUSTER = new Owner(Kind.CLUSTER, "");
        public static final Owner QUORUM_DEVICE = new Owner(Kind.QUORUM_DEVICE, "");
        /// Owns the first line of each command whose names pcs validates.
        public static final Owner VALIDATED_COMMAND = new Owner(Kind.COMMAND, "");
    }

    /// Separates the name spaces of a cluster's files.
    public enum Kind { CLUSTER, NODE, CIB_OBJECT, QUORUM_DEVICE, COMMAND }

    public static SourceEntry start(Owner owner, String file, int line) {
        return new SourceEntry(owner, "", "", file, line);
    }

    public boolean isStart() {
        return option.isEmpty() && value.isEmpty();
    }

    public SourceEntry movedTo(String otherFile, int otherLine) {
        return new SourceEntry(owner, option, value, otherFile, otherLine);
    }
}
