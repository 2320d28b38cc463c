package org.quorate.app.files.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.files.DesignStore;
import org.quorate.app.files.FileState;
import org.quorate.app.files.Opened;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.FollowingDevices;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Offers to go on where a program that ended without saving stopped. A side file stays until the user deletes it, or saves what
/// it holds.
public final class RecoveryOffer {

    private static final String RESTORE = "Restore";
    private static final String DISCARD = "Discard";
    private static final String NOT_NOW = "Not now";
    private static final int NAMED = 8;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm").withZone(ZoneId.systemDefault());

    private final RecoveryFolder folder;
    private final Dialogs dialogs;
    private final DesignSession session;
    private final DesignStore store;
    private final Autosave autosave;
    private final Consumer<Leftover> elsewhere;

    /// @param elsewhere restores in a window of its own
    public RecoveryOffer(RecoveryFolder folder, Dialogs dialogs, DesignSession session, DesignStore store, Autosave autosave,
                         Consumer<Leftover> elsewhere) {
        this.folder = folder;
        this.dialogs = dialogs;
        this.session = session;
        this.store = store;
        this.autosave = autosave;
        this.elsewhere = elsewhere;
    }

    /// Asks about each, the latest first, until the user postpones one.
    public void make() {
        List<Leftover> differing = new ArrayList<>();
        for (Leftover leftover : leftovers()) {
            if (leftover.design().equals(Design.EMPTY) || onDisk(leftover).map(Opened::design).equals(Optional.of(leftover.design()))) {
                folder.forget(leftover);
            } else {
                differing.add(leftover);
            }
        }
        while (!differing.isEmpty()) {
            if (!ask(differing.removeFirst(), differing)) {
                return;
            }
        }
        for (RecoveryFolder.Unreadable lost : folder.unreadable()) {
            if (!asksToDiscard(lost)) {
                return;
            }
            folder.forget(lost.id());
        }
    }

    private boolean asksToDiscard(RecoveryFolder.Unreadable lost) {
        String text = "Unsaved changes%s cannot be restored: %s\n\nFix this file in a text editor, then restart Quorate to restore it:\n%s"
                .formatted(lost.original().map(file -> " to " + file.getFileName()).orElse(""), lost.why(), lost.file());
        return dialogs.choose("Quorate did not close properly.", text, List.of(NOT_NOW, DISCARD)).equals(DISCARD);
    }

    /// Restores the latest edits of a file; empty: there are none.
    public Optional<Runnable> of(Path file) {
        return leftovers().stream().filter(leftover -> leftover.original().map(Path::normalize).equals(Optional.of(file.toAbsolutePath().normalize())))
                .findFirst().map(leftover -> () -> restoreSomewhere(leftover));
    }

    /// Without the one that this window has restored.
    private List<Leftover> leftovers() {
        return folder.leftovers().stream().filter(leftover -> !autosave.hasAdopted(leftover)).toList();
    }

    private void restoreSomewhere(Leftover leftover) {
        if (isFreeFor(leftover)) {
            restore(leftover);
        } else {
            elsewhere.accept(leftover);
        }
    }

    /// Returns whether the user has decided.
    private boolean ask(Leftover leftover, List<Leftover> following) {
        String warning = leftover.original().filter(Files::notExists).isPresent() ? "\n\n" + leftover.name() + " has been deleted or moved since."
                : isChanged(leftover) ? "\n\n" + leftover.name() + " has changed on disk since. When you save, Quorate asks which version to keep." : "";
        String next = following.isEmpty() ? "" : "\n\nNext, you can restore " + Names.listed(following.stream().map(other -> other.nameAfter(leftover)).distinct().toList(), 3) + ".";
        switch (dialogs.choose("Quorate did not close properly.", text(leftover) + warning + next, List.of(RESTORE, DISCARD, NOT_NOW))) {
            case RESTORE -> restoreSomewhere(leftover);
            case DISCARD -> folder.forget(leftover);
            default -> {
                return false;
            }
        }
        return true;
    }

    private static boolean isChanged(Leftover leftover) {
        return leftover.base().flatMap(base -> leftover.original().flatMap(FileState::of).filter(now -> !now.hasContentOf(base))).isPresent();
    }

    /// Whether the window shows what the edits were made on, or nothing yet.
    private boolean isFreeFor(Leftover leftover) {
        Optional<Path> shown = store.path().map(file -> file.toAbsolutePath().normalize());
        return !session.isUnsaved() && (shown.isEmpty() || shown.equals(leftover.original()));
    }

    private static String text(Leftover leftover) {
        int count = leftover.changes().size();
        if (leftover.original().isEmpty()) {
            return "You can restore a design with %s that was never saved. Its only copy is the recovery copy made at %s.".formatted(
                    Count.of(leftover.design().topology().elements().size(), "object"), CLOCK.format(leftover.written()));
        }
        if (count == 0) {
            return "You can restore your unsaved changes to %s. Quorate made a recovery copy at %s.".formatted(leftover.name(), CLOCK.format(leftover.written()));
        }
        String changes = leftover.changes().reversed().stream().limit(NAMED).map(change -> "  " + change).collect(Collectors.joining("\n"));
        return "You can restore %s to the design %s. The recovery copy was saved at %s:\n%s".formatted(Count.of(count, "change"), leftover.name(),
                CLOCK.format(leftover.written()), count > NAMED ? changes + "\n  and " + (count - NAMED) + " more" : changes);
    }

    /// Not as a step: one undo too many would take the only copy of all of it away.
    public void restore(Leftover leftover) {
        Optional<Opened> onDisk = onDisk(leftover).filter(_ -> !isChanged(leftover));
        // the edits go with the text that they were made on, not with what others have written since
        Optional<DesignText.Parsed> was = parsed(leftover.text());
        Opened opened = onDisk.orElseGet(() -> new Opened(leftover.design(), leftover.original(), leftover.base(),
                was.map(DesignText.Parsed::comments).orElse(Comments.NONE),
                was.map(DesignText.Parsed::followingDevices).orElse(FollowingDevices.NONE), List.of()));
        // that text is the one that was opened, and a save may have followed
        Optional<Design> saved = onDisk.map(Opened::design).or(() -> parsed(leftover.saved()).map(DesignText.Parsed::design))
                .or(() -> was.filter(_ -> leftover.base().filter(base -> base.held(leftover.text())).isPresent()).map(DesignText.Parsed::design));
        store.open(opened, leftover.design(), saved);
        session.markLost(onDisk.isEmpty());
        autosave.adopt(leftover);
    }

    /// @return empty when it has no file, or that is gone or no design
    private static Optional<Opened> onDisk(Leftover leftover) {
        try {
            return leftover.original().isEmpty() ? Optional.empty() : Optional.of(Opened.read(leftover.original().get()));
        } catch (IOException | UnusableFileException gone) {
            return Optional.empty();
        }
    }

    private static Optional<DesignText.Parsed> parsed(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(DesignText.parse("the recovery file", text));
        } catch (UnusableFileException none) {
            return Optional.empty();
        }
    }
}
