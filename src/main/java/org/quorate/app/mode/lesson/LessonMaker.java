package org.quorate.app.mode.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.util.Subscription;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.FileProblems;
import org.quorate.app.document.DesignSession;
import org.quorate.app.files.DesignStore;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.task.Tasks;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.Passwords;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Draft;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Proof;
import org.quorate.model.Design;

/// Makes a lesson of a design that is right: it is kept as the solution, the window goes on with a copy that is to be broken, and what
/// tells the two apart becomes the goals.
public final class LessonMaker {

    private final DesignSession session;
    private final DesignStore store;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final WindowFrame frame;
    private final Consumer<LessonFolder> open;
    /// the folder of the present lesson, once it is saved
    private Optional<Path> made = Optional.empty();

    /// @param open begins a lesson
    public LessonMaker(DesignSession session, DesignStore store, Tasks tasks, Dialogs dialogs, WindowFrame frame,
            Consumer<LessonFolder> open) {
        this.session = session;
        this.store = store;
        this.tasks = tasks;
        this.dialogs = dialogs;
        this.frame = frame;
        this.open = open;
    }

    /// The present design was taken care of.
    public void begin() {
        Design solution = session.design();
        made = Optional.empty();
        store.begin(solution);
        MakerPanel panel = new MakerPanel(new MakerPanel.Requests(found -> compare(solution, found),
                (draft, texts, proven) -> save(solution, draft, texts, proven), this::prove, this::attempt, () -> frame.setLeft(null)));
        frame.setLeft(panel);
        panel.requestFocus();
        Subscription[] opened = new Subscription[1];
        opened[0] = store.listen(() -> {
            // another design, not this one saved
            if (session.isUntouched()) {
                opened[0].unsubscribe();
                if (frame.getLeft() == panel) {
                    frame.setLeft(null);
                }
            }
        });
    }

    private void compare(Design solution, Consumer<Draft> found) {
        Design broken = session.design();
        tasks.run("Finding goals", _ -> Draft.of(broken, solution), found,
                _ -> dialogs.tell("No goals found for the lesson.",
                        broken.topology().equals(solution.topology()) ? "The design is still identical to the solution. Add a fault first."
                                : "Your change causes no new warning or error, and makes no single failure worse."
                                        + " Redundancy may compensate for it, such as a second fencing level."
                                        + " Remove that redundancy too, or add a different fault."));
    }

    private void save(Design solution, Draft draft, Draft.Texts texts, MakerPanel.Proven proven) {
        Optional<Path> chosen = made.isEmpty() ? choose(texts.title()) : made.filter(folder -> dialogs.confirm(
                "Save %s again?".formatted(folder.getFileName()),
                "This overwrites the lesson's texts, goals and starting design.", "Save again"));
        chosen.ifPresent(folder -> {
            try {
                if (made.isEmpty() && Files.exists(folder)) {
                    throw new IOException(folder.getFileName() + " already exists. Choose another name.");
                }
                Files.createDirectories(folder);
                made = chosen;
                DesignFile.writeText(folder.resolve(LessonFolder.LESSON), draft.text(texts), Passwords.NONE);
                DesignFile.write(folder.resolve(LessonFolder.SOLUTION), solution, Comments.NONE);
                store.save(folder.resolve(LessonFolder.START));
                prove(folder, proven);
            } catch (IOException failed) {
                dialogs.tell("The lesson could not be saved.", String.valueOf(failed.getMessage()));
            }
        });
    }

    private Optional<Path> choose(String title) {
        String name = title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-+|-+$", "");
        return dialogs.saveFile("Name the lesson folder", name.isEmpty() ? "lesson" : name,
                List.of(new Dialogs.FileKind("Folders", List.of("*"))), store.folder());
    }

    private void prove(Path folder, MakerPanel.Proven proven) {
        tasks.run("Verifying the lesson", _ -> Proof.of(LessonFolder.read(folder)), proof -> proven.show(folder, proof), this::refused);
    }

    private void attempt(Path folder) {
        try {
            open.accept(LessonFolder.read(folder));
        } catch (IOException | UnusableFileException failed) {
            refused(failed);
        }
    }

    private void refused(Exception failure) {
        dialogs.tell("The lesson cannot be used.", FileProblems.of(failure));
    }
}
