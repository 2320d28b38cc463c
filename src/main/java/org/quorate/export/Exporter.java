package org.quorate.export;

import java.util.Optional;
import org.quorate.model.Design;

/// Writes a design in one format. Pure: the same design and options give the same text.
public interface Exporter {
    /// the word behind `--format`
    String format();

    /// Never refuses because of what is wrong with the design: that is for findings to say.
    ///
    /// @throws IllegalArgumentException if the options name a target or section that the format does not have; the
    ///                                  message says which there are
    ExportResult export(Design design, ExportOptions options);

    /// What applying the text does to a cluster in use without showing it.
    default Optional<String> caution(ExportOptions options) {
        return Optional.empty();
    }

    /// The same with what applies only to one design.
    default Optional<String> caution(Design design, ExportOptions options) {
        return caution(options);
    }

    /// Whether the text states the verdict on the design's goals. Only then may an export wait for their search.
    default boolean printsVerdict(ExportOptions options) {
        return false;
    }
}
