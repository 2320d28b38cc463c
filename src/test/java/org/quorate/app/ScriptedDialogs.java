package org.quorate.app;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.layout.Region;
import org.quorate.app.dialog.Dialogs;

/// Answers as a test says, and remembers what was asked.
public final class ScriptedDialogs implements Dialogs {

    private final List<String> asked = new ArrayList<>();
    private final Deque<String> answers = new ArrayDeque<>();
    private Optional<Path> file = Optional.empty();
    private Optional<Path> opened = Optional.empty();
    private String proposed = "";
    private boolean agrees;
    private Optional<Dialogs> real = Optional.empty();
    private Consumer<Region> filling = _ -> { };

    /// What was asked, the oldest first.
    public List<String> asked() {
        return List.copyOf(asked);
    }

    /// As if nothing had been said or asked.
    public void forget() {
        asked.clear();
        answers.clear();
        agrees = false;
        real = Optional.empty();
        file = Optional.empty();
        opened = Optional.empty();
        filling = _ -> { };
    }

    public void willAnswer(String... verbs) {
        answers.addAll(List.of(verbs));
    }

    /// Takes the default answer to every question, instead of cancelling.
    public void willAgree() {
        agrees = true;
    }

    /// Lets real dialogs ask the questions. The choice of files stays scripted, because the desktop provides it.
    public void willShow(Dialogs dialogs) {
        real = Optional.of(dialogs);
    }

    public void willChoose(Path path) {
        file = Optional.of(path);
    }

    /// A file to open that is another one than that to save.
    public void willOpen(Path path) {
        opened = Optional.of(path);
    }

    /// What is done to each form before it is answered.
    public void willFill(Consumer<Region> how) {
        filling = how;
    }

    @Override
    public String choose(String heading, String text, List<String> verbs) {
        asked.add(heading + "\n" + text);
        if (real.isPresent()) {
            return real.get().choose(heading, text, verbs);
        }
        return !answers.isEmpty() ? answers.removeFirst() : agrees ? verbs.getFirst() : verbs.getLast();
    }

    @Override
    public String choose(String heading, Region content, List<String> verbs) {
        filling.accept(content);
        return real.isPresent() ? real.get().choose(heading, content, verbs) : choose(heading, "", verbs);
    }

    @Override
    public Optional<String> ask(String heading, String label, String verb) {
        asked.add(heading);
        return real.isPresent() ? real.get().ask(heading, label, verb) : Optional.ofNullable(answers.pollFirst());
    }

    @Override
    public List<Path> openFiles(String title, List<FileKind> kinds, Optional<Path> folder) {
        return opened.or(() -> file).stream().toList();
    }

    @Override
    public Optional<Path> chooseFolder(String title, Optional<Path> folder) {
        return file;
    }

    @Override
    public Optional<Path> saveFile(String title, String name, List<FileKind> kinds, Optional<Path> folder) {
        proposed = name;
        return file;
    }

    /// The name that the last file to save was to have.
    public String proposed() {
        return proposed;
    }
}
