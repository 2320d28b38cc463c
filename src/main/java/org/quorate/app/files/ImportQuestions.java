package org.quorate.app.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.VBox;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.widget.control.Labels;

/// Asks everything that the import of a cluster must know in one dialog. If there is nothing to decide, there is no dialog.
///
/// @param name        of the first file, or of the node
/// @param hasCorosync whether a corosync.conf that was not chosen lies beside the files
/// @param mayMerge    whether the cluster can be merged into the open design
/// @param unsaved     names the open design if replacing it would lose changes
/// @param times       the offer of recorded times; alone, it is not worth a dialog
record ImportQuestions(String name, boolean hasCorosync, boolean mayMerge, Optional<String> unsaved, Optional<String> times) {

    private static final double WIDTH = 480;
    private static final String COROSYNC = "corosync.conf specifies the Corosync links and quorum votes. A CIB does not contain them.";
    private static final String BOTH = "Import both";
    private static final String OPEN = "Open as new design";
    private static final String SAVE_AND_OPEN = "Save and open";
    private static final String OPEN_UNSAVED = "Open without saving";
    private static final String MERGE = "Merge into this design";

    enum Way {
        OPEN, SAVE_AND_OPEN, MERGE, CANCEL
    }

    /// @param usesTimes empty: the user was not asked
    record Answers(Way way, boolean withCorosync, Optional<Boolean> usesTimes) {
    }

    Answers ask(Dialogs dialogs) {
        boolean asksWay = mayMerge || unsaved.isPresent();
        if (!asksWay && !hasCorosync) {
            return new Answers(Way.OPEN, false, Optional.empty());
        }
        VBox form = new VBox(8);
        form.setPrefWidth(WIDTH);
        CheckBox corosync = box("import-corosync", "Also import the corosync.conf next to " + name);
        corosync.setSelected(hasCorosync);
        CheckBox useTimes = box("import-times", "Use the recorded times as typical times");
        unsaved.ifPresent(design -> form.getChildren().add(Labels.wrapped(
                "Opening the cluster closes %s, which has unsaved changes.".formatted(design))));
        if (mayMerge) {
            form.getChildren().add(Labels.wrapped(
                    "If you merge, Quorate first shows the differences and lets you accept or reject each one."));
        }
        if (hasCorosync) {
            form.getChildren().addAll(asksWay ? List.of(corosync, Labels.wrapped(COROSYNC, "muted")) : List.of(Labels.wrapped(COROSYNC)));
        }
        times.ifPresent(text -> form.getChildren().addAll(useTimes, Labels.wrapped(text, "muted")));
        if (!asksWay) {
            String verb = dialogs.choose("Also import the corosync.conf next to " + name + "?", form, List.of(BOTH, "Import only " + name));
            return new Answers(Way.OPEN, verb.equals(BOTH), Optional.of(useTimes.isSelected()));
        }
        Way way = switch (dialogs.choose("How do you want to import the cluster from " + name + "?", form, verbs())) {
            case OPEN, OPEN_UNSAVED -> Way.OPEN;
            case SAVE_AND_OPEN -> Way.SAVE_AND_OPEN;
            case MERGE -> Way.MERGE;
            default -> Way.CANCEL;
        };
        return new Answers(way, corosync.isSelected(), Optional.of(useTimes.isSelected()));
    }

    private List<String> verbs() {
        List<String> verbs = new ArrayList<>(unsaved.isPresent() ? List.of(SAVE_AND_OPEN, OPEN_UNSAVED) : List.of(OPEN));
        if (mayMerge) {
            verbs.add(MERGE);
        }
        verbs.add("Cancel");
        return verbs;
    }

    private static CheckBox box(String id, String text) {
        CheckBox box = new CheckBox(text);
        box.setId(id);
        box.setMnemonicParsing(false);
        box.setWrapText(true);
        return box;
    }
}
