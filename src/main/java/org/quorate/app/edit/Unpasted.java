package org.quorate.app.edit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.shell.Notices;
import org.quorate.app.widget.control.Repeating;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// What was cut and has not been pasted goes only when the user says so. A note offers it once it has left the clipboard, a question
/// before its design is left, and the recovery file has it meanwhile. A paste into another design does not count: that is a copy,
/// without what referred to it, and may never be saved.
final class Unpasted {

    private static final String NOTE = "unpasted";
    private static final String PUT_BACK = "Restore";
    private static final String LEAVE_OUT = "Discard";

    private final DesignSession session;
    private final DesignClipboard clipboard;
    private final Dialogs dialogs;
    private final Notices notices;
    /// the oldest first; undo can make one wait again that does not
    private final List<Cut> cuts = new ArrayList<>();
    /// Nobody tells when a text field or another program takes the clipboard.
    private final Repeating watch = new Repeating(Duration.ofSeconds(1), this::tell);
    /// those that waited after the last step, which a reload takes out of the history
    private List<Cut> waited = List.of();
    private List<Cut> told = List.of();

    Unpasted(DesignSession session, DesignClipboard clipboard, Dialogs dialogs, Notices notices) {
        this.session = session;
        this.clipboard = clipboard;
        this.dialogs = dialogs;
        this.notices = notices;
        session.listen((_, _) -> {
            if (!session.isUntouched()) {
                tell();
            }
        });
    }

    void add(Cut cut) {
        cuts.retainAll(waiting());
        cuts.add(cut);
        tell();
    }

    /// It has come back as a copy.
    void remove(Cut cut) {
        cuts.remove(cut);
        tell();
    }

    /// The file has been read again, so undo does not lead to what is cut any more.
    void reloaded() {
        cuts.retainAll(waited);
        tell();
        List<Cut> held = waiting().stream().filter(clipboard::holds).toList();
        if (!held.isEmpty()) {
            notices.say(NOTE, "Cut but not pasted, and missing from the file: %s.".formatted(what(held)),
                    Map.of(PUT_BACK, () -> putBack(waiting())));
        }
    }

    void leftDesign() {
        cuts.clear();
        notices.close(NOTE);
        tell();
    }

    /// Puts back all that waits; the edit can be applied on any thread.
    Optional<Edit> edit() {
        return Optional.of(waiting()).filter(all -> !all.isEmpty())
                .map(all -> edit(all, " (cut; pasting into another design only creates a copy)"));
    }

    /// @return whether the design may be left
    boolean mayLeave() {
        List<Cut> all = waiting();
        if (all.isEmpty()) {
            return true;
        }
        String answer = dialogs.choose("Restore " + what(all) + "?", "The cut objects have not been pasted back into this design."
                + (all.stream().allMatch(clipboard::holds) ? " Either way you can paste a copy into another design." : ""),
                List.of(PUT_BACK, LEAVE_OUT, "Cancel"));
        if (answer.equals(PUT_BACK)) {
            putBack(all);
        }
        return answer.equals(PUT_BACK) || answer.equals(LEAVE_OUT);
    }

    /// Shows a note for as long as something waits that the clipboard does not hold.
    void tell() {
        waited = waiting();
        List<Cut> dropped = waited.stream().filter(cut -> !clipboard.holds(cut)).toList();
        if (dropped.size() < waited.size()) {
            watch.start();
        } else {
            watch.stop();
        }
        if (dropped.equals(told)) {
            return;
        }
        told = dropped;
        notices.close(NOTE);
        if (!dropped.isEmpty()) {
            Map<String, Runnable> answers = new LinkedHashMap<>();
            answers.put(PUT_BACK, () -> putBack(dropped));
            answers.put(LEAVE_OUT, () -> dropped.forEach(this::remove));
            notices.offer(NOTE, "Cut but never pasted, and no longer on the clipboard: %s.".formatted(what(dropped)), answers);
        }
    }

    private void putBack(List<Cut> some) {
        session.commit(edit(some, ""));
        // what has come back as a copy seems to wait still
        waiting().stream().filter(some::contains).forEach(this::remove);
    }

    private List<Cut> waiting() {
        return cuts.stream().filter(cut -> cut.waits(session.wayBack())).toList();
    }

    private static Edit edit(List<Cut> some, String why) {
        return Edit.of(PUT_BACK + " " + what(some) + why, now -> {
            Design design = now;
            for (Cut cut : some.reversed()) {
                design = cut.putBack(design);
            }
            return design;
        });
    }

    private static String what(List<Cut> some) {
        return Names.listed(some.stream().map(Cut::what).toList(), 3);
    }
}
