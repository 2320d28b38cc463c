package org.quorate.app.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.shell.Notices;
import org.quorate.app.task.Tasks;
import org.quorate.designfile.DesignFile;
import org.quorate.model.Design;
import org.quorate.report.ReportText;
import org.quorate.report.Review;
import org.quorate.rules.Checker;
import org.quorate.rules.Rules;

/// Writes the review report of the present design.
public final class ReportCommand {

    private final DesignStore store;
    private final Rules rules;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final Notices notices;

    public ReportCommand(DesignStore store, Rules rules, Tasks tasks, Dialogs dialogs, Notices notices) {
        this.store = store;
        this.rules = rules;
        this.tasks = tasks;
        this.dialogs = dialogs;
        this.notices = notices;
    }

    public void bind(Actions actions) {
        actions.bind(Command.REPORT, () -> ask(store.present(), Optional.empty()));
    }

    /// The report of a design that also says what has changed.
    public void since(Opened earlier, Opened later) {
        ask(later, Optional.of(earlier.design()));
    }

    private void ask(Opened reviewed, Optional<Design> earlier) {
        dialogs.exportFile("Save the report", store.nameBeside("-review.html"),
                List.of(new Dialogs.FileKind("Web pages", List.of("*.html")), new Dialogs.FileKind("PDF", List.of("*.pdf"))),
                store.folder())
                .ifPresent(file -> write(file, reviewed, earlier));
    }

    private void write(Path file, Opened reviewed, Optional<Design> earlier) {
        Design design = reviewed.design();
        tasks.run("Writing the report", _ -> {
            Checker checker = new Checker(rules);
            Review review = Review.of(design, reviewed.text(), checker);
            DesignFile.writeBytes(file, ReportText.bytes(earlier.map(before -> review.since(before, checker)).orElse(review), file));
            return file;
        }, written -> notices
                .say("%s is written. %s".formatted(written.getFileName(), ReportText.missing(design, file).orElse("")).strip()),
                failed -> failed(file, failed));
    }

    private void failed(Path file, Exception failure) {
        if (failure instanceof IOException) {
            dialogs.tell(file.getFileName() + " could not be saved.", Objects.toString(failure.getMessage(), ""));
        } else {
            throw new IllegalStateException(failure);
        }
    }
}
