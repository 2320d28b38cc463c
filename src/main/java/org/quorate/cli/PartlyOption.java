package org.quorate.cli;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.importing.UnreadLinesException;
import picocli.CommandLine.Option;

/// The `--partly` option of commands that read listings and command transcripts.
final class PartlyOption {

    @Option(names = "--partly",
            description = "Skip lines of pcs or crm text that Quorate does not understand, and invalid values of a host table.")
    private boolean partly;

    boolean isAsked() {
        return partly;
    }

    /// What reads the files so.
    DesignFiles reading(DesignFiles files) {
        return partly ? files.partly() : files;
    }

    /// A refusal that the option would spare says so.
    static Imported read(List<NamedText> files, boolean keepSecrets, boolean partly) throws UnusableFileException {
        try {
            return Importer.read(files, keepSecrets, partly);
        } catch (UnreadLinesException refused) {
            FileProblem hint = new FileProblem(Severity.ERROR, 0, 0, "To skip such lines, use --partly with check, simulate or import.");
            throw new UnusableFileException(refused.file(), Stream.concat(refused.problems().stream(), Stream.of(hint)).toList());
        }
    }
}
