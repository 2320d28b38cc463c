package org.quorate.app.mode.compare;

import java.io.IOException;
import org.quorate.app.files.Opened;
import org.quorate.finding.UnusableFileException;

/// A design that can be compared.
///
/// @param title  as the lists of choices say it
/// @param source where it comes from; asked in the background
/// @param origin identifies it among the choices, such as its files
public record Version(String title, Source source, Object origin) {

    public Version(String title, Source source) {
        this(title, source, source);
    }

    /// Gives a design.
    @FunctionalInterface
    public interface Source {

        /// @throws IOException with a sentence for users
        Opened read() throws IOException, UnusableFileException;
    }

    @Override
    public String toString() {
        return title;
    }
}
