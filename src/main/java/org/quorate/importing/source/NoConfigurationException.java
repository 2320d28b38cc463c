package org.quorate.importing.source;

import java.util.List;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;

/// A text only mentions a configuration. In a folder or an archive, such a text is a note and is ignored.
final class NoConfigurationException extends UnusableFileException {

    private static final long serialVersionUID = 1;

    NoConfigurationException(String file, List<FileProblem> problems) {
        super(file, problems);
    }
}
