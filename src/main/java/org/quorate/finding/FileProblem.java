package org.quorate.finding;

/// Something wrong with a file that was read.
///
/// @param severity an error makes the file unusable; a warning is said and the file is used
/// @param line     counted from 1; 0: not known
/// @param column   counted from 1; 0: not known
/// @param message  what is there and what is expected, a sentence
/// @param file     the file, where it is one of several; else empty
/// @param isAboutStatus whether it only says that the cluster status in the file is not used
public record FileProblem(Severity severity, int line, int column, String message, String file, boolean isAboutStatus) {

    public FileProblem(Severity severity, int line, int column, String message, String file) {
        this(severity, line, column, message, file, false);
    }

    public FileProblem(Severity severity, int line, int column, String message) {
        this(severity, line, column, message, "");
    }

    public FileProblem in(String name) {
        return new FileProblem(severity, line, column, message, name, isAboutStatus);
    }

    /// `Line 41, column 7: votes is "many"; a number is expected.`
    @Override
    public String toString() {
        return line == 0 ? message : column == 0 ? "Line %d: %s".formatted(line, message) : "Line %d, column %d: %s".formatted(line, column, message);
    }
}
