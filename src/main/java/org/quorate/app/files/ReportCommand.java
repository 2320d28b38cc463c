package org.quorate.app.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.LongWork;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.FileProblems;
import org.quorate.app.document.Meaning;
import org.quorate.app.files.ReportChoice.Format;
import org.quorate.app.files.ReportChoice.Since;
import org.quorate.app.shell.Notices;
import org.quorate.app.task.Tasks;
import org.quorate.designfile.Passwords;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.profile.Places;
import org.quorate.report.ReportText;
import org.quorate.report.Review;
import org.quorate.rules.Checker;
import org.quorate.text.Names;

/// Writes the review report of the present design.
public final class ReportCommand {

    private static final String SAVE = "Save…";
    private static final String ASKED = "You select the files to compare with in the next step. ";
    private static final String OF_CLUSTER =
            "The report also lists the original findings, the effect of your changes, and how to apply them.";
    private static final String OF_DESIGN = "The report also lists what has improved or worsened since that version.";

    private final DesignStore store;
    private final Supplier<Meaning> present;
    private final Function<Design, Checker> checkers;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final Notices notices;

    /// @param present  returns the window's design, with the facts that keep its results
    /// @param checkers returns the checker for a design, with the rules and severities of its profile
    public ReportCommand(DesignStore store, Supplier<Meaning> present, Function<Design, Checker> checkers, Tasks tasks, Dialogs dialogs,
            Notices notices) {
        this.store = store;
        this.present = present;
        this.checkers = checkers;
        this.tasks = tasks;
        this.dialogs = dialogs;
        this.notices = notices;
    }

    public void bind(Actions actions) {
        actions.bind(Command.REPORT, this::ask);
    }

    /// The report of a design that also says what has changed.
    public void since(Opened earlier, Opened later) {
        ReportChoice choice = new ReportChoice(List.of(
                new Since("The earlier version in the comparison", earlier.found().isPresent() ? OF_CLUSTER : OF_DESIGN,
                        () -> Optional.of(earlier))));
        if (isWanted(choice)) {
            save(later, choice.format(), () -> Optional.of(earlier));
        }
    }

    /// A review of a cluster tells what was found there, unless the reviewer wants the design alone.
    private void ask() {
        Opened reviewed = store.present();
        boolean isOfCluster = reviewed.design().topology().cluster().importedCib();
        Since alone = new Since("No comparison", isOfCluster
                ? "The report checks the current design. The running cluster differs until you apply your changes."
                : "The report checks the current design.", Optional::empty);
        Since files = isOfCluster ? new Since("The cluster's files, or an earlier design…", ASKED + OF_CLUSTER, Optional::empty)
                : new Since("An earlier design, or a cluster's files…", ASKED + OF_DESIGN, Optional::empty);
        Stream<Since> imported = store.found().stream().map(found -> new Since("The import of " + Names.listed(found.names(), 3),
                OF_CLUSTER, () -> Optional.of(Opened.imported(found))));
        ReportChoice choice =
                new ReportChoice(Stream.concat(imported, isOfCluster ? Stream.of(files, alone) : Stream.of(alone, files)).toList());
        if (!isWanted(choice)) {
            return;
        }
        if (choice.since() != files) {
            save(reviewed, choice.format(), choice.since().earlier());
            return;
        }
        List<Path> chosen = dialogs.openFiles("Select all files of the cluster, or an earlier design, to compare with", FileReading.KINDS,
                store.folder());
        if (!chosen.isEmpty()) {
            tasks.run("Reading " + chosen.getFirst().getFileName(), _ -> FileReading.read(chosen),
                    earlier -> save(reviewed, choice.format(), () -> Optional.of(earlier)),
                    failure -> failed(chosen.getFirst().getFileName() + " cannot be opened.", failure));
        }
    }

    private boolean isWanted(ReportChoice choice) {
        return dialogs.confirm("Create report", choice, SAVE);
    }

    private void save(Opened reviewed, Format format, Supplier<Optional<Opened>> earlier) {
        dialogs.exportFile("Save report", store.nameBeside("").replaceFirst("(?i)(-review)?$", "-review") + format.ending(),
                List.of(new Dialogs.FileKind(format.title(), List.of("*" + format.ending()))), store.folder())
                .ifPresent(file -> write(file, format, reviewed, earlier));
    }

    private void write(Path file, Format format, Opened reviewed, Supplier<Optional<Opened>> earlier) {
        // an ending that somebody has typed counts
        Path kind = file.toString().toLowerCase(Locale.ROOT).matches("(?s).*\\.(pdf|html?)") ? file : Path.of(file + format.ending());
        boolean isUnsaved = store.isUnsaved(reviewed.design());
        Meaning shown = present.get();
        tasks.run("Creating the report", _ -> {
            Review review = review(reviewed, earlier.get(), shown);
            byte[] report = ReportText.bytes(review, kind);
            LongWork.checkpoint();
            Optional<String> kept = Places.ofUser().outputFiles(Passwords.NONE).write(file, report);
            return Stream.of(Optional.of(file.getFileName() + " was saved."), kept, review.uncompared(),
                    Optional.of("Save the design too: the report's signatures refer to this version.")
                            .filter(_ -> isUnsaved && review.files().isEmpty()),
                    ReportText.missing(reviewed.design(), kind)).flatMap(Optional::stream).collect(Collectors.joining(" "));
        }, notices::say, failure -> failed(file.getFileName() + " could not be saved.", failure));
    }

    /// The report names the state of each section, so the state that the window shows does not matter.
    private Review review(Opened reviewed, Optional<Opened> earlier, Meaning shown) {
        Design design = reviewed.design();
        Checker checker = checkers.apply(design);
        Facts facts = shown.design().topology().equals(design.topology()) ? shown.facts() : Facts.of(design.topology());
        Review review = Review.of(design, reviewed.text(), earlier.flatMap(Opened::status), checker, facts);
        return earlier.map(before -> before.found()
                .map(found -> reviewed.path().isEmpty() && design.equals(before.design())
                        ? review.importedFrom(found.names())
                        : review.since(found.drifted(design), Optional.of(before.design()), found.names(), checker))
                .orElseGet(() -> review.since(before.design(), checker))).orElse(review);
    }

    private void failed(String heading, Exception failure) {
        if (failure instanceof IOException || failure instanceof UnusableFileException) {
            dialogs.tell(heading, FileProblems.of(failure));
        } else {
            throw new IllegalStateException(failure);
        }
    }
}
