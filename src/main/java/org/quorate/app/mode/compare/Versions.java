package org.quorate.app.mode.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.files.DesignStore;
import org.quorate.app.files.FileReading;
import org.quorate.app.files.Opened;

/// The designs that can be compared: what is on the screen, what its file holds and held, and whatever file is chosen.
final class Versions {

    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter EARLIER = DateTimeFormatter.ofPattern("EEEE d MMMM, HH:mm", Locale.ENGLISH);

    private final DesignStore store;
    private final Dialogs dialogs;
    private final Version screen;
    private final Version another = new Version("Another file…", () -> {
        throw new IOException("No file was selected.");
    });
    private final List<Version> chosen = new ArrayList<>();

    Versions(DesignStore store, Dialogs dialogs) {
        this.store = store;
        this.dialogs = dialogs;
        screen = new Version("current design", store::present);
    }

    /// What the window shows; its source is asked on the JavaFX thread.
    Version screen() {
        return screen;
    }

    /// What the design's file holds now; empty where it has none.
    Optional<Version> saved() {
        return store.path().filter(Files::exists).map(file -> of(file, store.isChangedOnDisk() ? "changed on disk " : "saved "));
    }

    /// The cluster as it was when it was imported; empty where the design was not.
    Optional<Version> imported() {
        return store.found().map(found -> new Version("as imported", () -> Opened.imported(found), found));
    }

    /// What the file held before it was last saved from here.
    private Optional<Version> earlier() {
        return store.path().map(file -> file.resolveSibling(file.getFileName() + ".bak")).filter(Files::exists)
                .map(file -> of(file, "previous save, "));
    }

    List<Version> all() {
        List<Version> all = new ArrayList<>(List.of(screen));
        saved().ifPresent(all::add);
        earlier().ifPresent(all::add);
        imported().ifPresent(all::add);
        all.addAll(chosen);
        all.add(another);
        return all;
    }

    /// Adds one to the choices.
    void add(Version version) {
        chosen.removeIf(known -> known.origin().equals(version.origin()));
        chosen.add(version);
    }

    void remove(Version version) {
        chosen.remove(version);
    }

    /// Names a version for people who do not know which file is open.
    String heading(Version version) {
        Optional<String> file = store.path().map(path -> path.getFileName().toString());
        if (version == screen) {
            return file.orElse(version.title());
        }
        return file.filter(_ -> version.origin() instanceof Path).map(name -> name + ", ").orElse("") + version.title();
    }

    boolean isAnother(Version version) {
        return version == another;
    }

    /// Asks for a file.
    Optional<Version> ask() {
        List<Path> files = dialogs.openFiles("Select a design, or a CIB and/or corosync.conf, to compare with", FileReading.KINDS,
                store.folder());
        if (files.isEmpty()) {
            return Optional.empty();
        }
        Version version = new Version(files.getFirst().getFileName().toString(), () -> FileReading.read(files), files);
        add(version);
        return Optional.of(version);
    }

    private static Version of(Path file, String title) {
        return new Version(title + time(file), () -> Opened.read(file), file);
    }

    private static String time(Path file) {
        try {
            ZonedDateTime time = Files.getLastModifiedTime(file).toInstant().atZone(ZoneId.systemDefault());
            return (time.toLocalDate().equals(LocalDate.now(ZoneId.systemDefault())) ? TODAY : EARLIER).format(time);
        } catch (IOException gone) {
            return "";
        }
    }
}
