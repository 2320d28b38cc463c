package org.quorate.cli;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Detects an export whose file name promises another type of file.
final class ExportEndings {

    /// The endings by which desktops choose a program.
    private static final Set<String> TYPED =
            Set.of("csv", "tsv", "xlsx", "xlsm", "xlsb", "xls", "ods", "png", "jpg", "jpeg", "svg", "pdf", "html", "docx", "odt");
    private static final Map<String, List<String>> BY_FORMAT = Map.of("xlsx", List.of("xlsx"), "csv", List.of("csv", "xlsx"),
            "flows", List.of("csv", "xlsx"), "firewall", List.of("csv", "xlsx"),
            "png", List.of("png"), "svg", List.of("svg"), "pdf", List.of("pdf"),
            "report", List.of("html", "pdf"));

    private ExportEndings() {
    }

    static Optional<String> mismatch(String format, String file) {
        int point = file.lastIndexOf('.');
        String ending = file.substring(point + 1).toLowerCase(Locale.ROOT);
        List<String> fitting = BY_FORMAT.getOrDefault(format, List.of());
        if (point < 0 || !TYPED.contains(ending) || fitting.contains(ending)) {
            return Optional.empty();
        }
        String advice = fitting.isEmpty() ? "another ending" : "the ending ." + String.join(" or .", fitting);
        return Optional
                .of("--format %s does not write .%s files, so programs may not open %s. Use %s.".formatted(format, ending, file, advice));
    }
}
