package org.quorate.app;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.app.files.FileCommands;
import org.quorate.app.files.Opened;
import org.quorate.app.files.RecentMenu;
import org.quorate.app.mode.lesson.LessonCards;
import org.quorate.app.welcome.WelcomePage;
import org.quorate.lesson.LessonFolder;
import org.quorate.model.Design;

/// The welcome page of a window, made when it is first shown, and the recent designs that it lists.
final class StartPage {

    private final Program program;
    private final Workspace work;
    private final FileCommands files;
    private final Consumer<Path> open;
    private final Consumer<LessonFolder> learn;
    private Optional<WelcomePage> page = Optional.empty();

    StartPage(Program program, Workspace work, FileCommands files, Consumer<Path> open, Consumer<LessonFolder> learn) {
        this.program = program;
        this.work = work;
        this.files = files;
        this.open = open;
        this.learn = learn;
    }

    WelcomePage page() {
        page.ifPresent(WelcomePage::refresh);
        WelcomePage shown = page.orElseGet(this::make);
        page = Optional.of(shown);
        return shown;
    }

    private WelcomePage make() {
        WelcomePage made = new WelcomePage(work.actions(), this::recent, program.portraits(), program.themes().themeProperty(),
                new WelcomePage.Choices(open, sample -> files.beginWithSample(Opened.copyOf(sample)), this::find, this::forget));
        made.add(new LessonCards(program.attempts(), work.tasks(), learn));
        return made;
    }

    RecentMenu menu() {
        return new RecentMenu(this::recent, open, () -> forget(recent()));
    }

    /// Makes a file the most recent one.
    void used(Path file) {
        program.settings().set(program.settings().get().opened(file));
        page.ifPresent(WelcomePage::refresh);
    }

    /// Keeps what the page will show of the design, when it is in its file and judged.
    void keepPortrait() {
        Design design = work.session().design();
        if (!work.check().isStale() && !work.session().isUnsaved() && !work.store().isChangedOnDisk()) {
            work.store().path().ifPresent(file -> work.check().value()
                    .ifPresent(result -> work.tasks().background().execute(() -> {
                        program.portraits().keep(file, design, result);
                        // a design that is saved as it is closed has its picture after the page has come
                        work.tasks().foreground()
                                .execute(() -> page.filter(shown -> shown.getScene() != null).ifPresent(WelcomePage::refresh));
                    })));
        }
    }

    private List<Path> recent() {
        return program.settings().get().recent();
    }

    private void find(Path gone) {
        if (files.find(gone)) {
            forget(List.of(gone));
        }
    }

    private void forget(List<Path> gone) {
        program.settings().set(program.settings().get().forgetting(gone));
        gone.forEach(program.portraits()::forget);
        page.ifPresent(WelcomePage::refresh);
    }
}
