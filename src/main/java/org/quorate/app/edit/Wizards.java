package org.quorate.app.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.compose.FenceAll;
import org.quorate.compose.Numbering;
import org.quorate.model.Host;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.prevention.Precautions;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What is done to all nodes at once after a few questions. Each is one step.
public final class Wizards {

    private static final double WIDTH = 460;

    private final DesignSession session;
    private final Dialogs dialogs;

    public Wizards(DesignSession session, Dialogs dialogs) {
        this.session = session;
        this.dialogs = dialogs;
    }

    public void bind(Actions actions) {
        actions.bind(Command.FENCE_ALL, Handler.when(() -> !session.facts().nodes().all().isEmpty(), this::fenceAll));
        actions.bind(Command.NUMBER_ADDRESSES, Handler.when(() -> !session.facts().nodes().all().isEmpty(), this::number));
    }

    private void fenceAll() {
        FenceAll fencing = new FenceAll(session.design(), session.facts());
        if (fencing.hosts().isEmpty()) {
            dialogs.tell("Every host is fenced by its controller already.", "A guest node is fenced by recovering its virtual machine.");
            return;
        }
        FenceAll.Access likely = fencing.proposal();
        Map<String, String> questions = new LinkedHashMap<>();
        boolean allKnown = fencing.addresses("").size() == fencing.hosts().size();
        if (!allKnown) {
            questions.put("Address of the first controller", likely.address());
        }
        Function<List<String>, FenceAll.Access> access =
                answers -> new FenceAll.Access(allKnown ? "" : answers.getFirst().strip(), answers.get(answers.size() - 2),
                        answers.getLast());
        questions.put("User", likely.user());
        questions.put("Name of the password", likely.secret());
        // a controller is of no use once its rack is dark
        CheckBox watchdogs = new CheckBox("Fence by their watchdogs as well, for when a whole rack fails");
        watchdogs.setId("watchdogs");
        watchdogs.setSelected(true);
        boolean offered =
                fencing.hosts().stream().anyMatch(host -> host.place().isPresent()) && Precautions.watchdogs(session.facts()).isPresent();
        Edit watched = Edit.of("", design -> offered && watchdogs.isSelected()
                ? Precautions.watchdogs(Facts.of(design.topology())).map(edit -> edit.apply(design)).orElse(design) : design);
        ask("Fence all hosts by their controllers",
                (allKnown ? "The design has their addresses." : "The other addresses count up; {name} stands for a host's name.")
                        + " The script asks for the password by its name.",
                "Fence " + Count.of(fencing.hosts().size(), "host"), questions, offered ? List.of(watchdogs) : List.of(),
                answers -> addresses(fencing, access.apply(answers).address()),
                answers -> fencing.offer(access.apply(answers)).edit().then(watched));
    }

    private static String addresses(FenceAll fencing, String first) {
        Map<String, String> known = fencing.addresses(first);
        List<String> unknown = fencing.hosts().stream().map(Host::name).filter(host -> !known.containsKey(host)).toList();
        String listed = known.entrySet().stream().map(entry -> entry.getKey() + " " + entry.getValue()).collect(Collectors.joining(", "));
        return unknown.isEmpty() ? listed
                : (listed + "\nNo address is known for %s. Type one, or give it to each device later; without it a device cannot fence."
                        .formatted(Names.listed(unknown, 3))).strip();
    }

    private void number() {
        Numbering numbering = new Numbering(session.design(), session.facts());
        Map<String, String> questions = new LinkedHashMap<>();
        numbering.rows().forEach(row -> questions.put("%s (%d)".formatted(row.title(), row.elements().size()), row.first()));
        ask("Number the addresses of all nodes",
                "Type the first address of a row, and the others count up, without those that something else has. "
                        + "A row that you leave as it is keeps its addresses, and gets those that it lacks.",
                "Number", questions, List.of(), answers -> {
                    List<String> replaced = numbering.replaced(numbering.sparingEdit(answers));
                    return replaced.isEmpty() ? "No address is replaced." : "Replaced: " + Names.listed(replaced, 2) + ".";
                }, numbering::sparingEdit);
    }

    /// Asks until the answers make sense.
    ///
    /// @param questions with the likely answers
    /// @param options   stand below them
    /// @param preview   what comes of the answers; throws `IllegalArgumentException` when they make no sense
    private void ask(String heading, String explanation, String verb, Map<String, String> questions, List<Node> options,
            Function<List<String>, String> preview, Function<List<String>, Edit> edit) {
        GridPane grid = new GridPane(12, 8);
        List<TextField> fields = new ArrayList<>();
        Label outcome = new Label();
        outcome.setId("outcome");
        outcome.setWrapText(true);
        outcome.getStyleClass().add("muted");
        Supplier<List<String>> answers = () -> fields.stream().map(TextField::getText).toList();
        questions.forEach((question, likely) -> {
            TextField field = new TextField(likely);
            field.setPromptText(likely.isEmpty() ? "not known" : "");
            field.setId("answer-" + fields.size());
            GridPane.setHgrow(field, Priority.ALWAYS);
            fields.add(field);
            Label label = new Label(question);
            label.setLabelFor(field);
            grid.addRow(grid.getRowCount(), label, field);
        });
        options.forEach(option -> grid.add(option, 0, grid.getRowCount(), 2, 1));
        Runnable look = () -> outcome.setText(orReason(() -> {
            var _ = edit.apply(answers.get());
            return preview.apply(answers.get());
        }));
        fields.forEach(field -> field.textProperty().subscribe(_ -> look.run()));
        Label words = new Label(explanation);
        words.setWrapText(true);
        VBox content = new VBox(10, words, grid, outcome);
        content.setPrefWidth(WIDTH);
        while (dialogs.choose(heading, content, List.of(verb, "Cancel")).equals(verb)) {
            try {
                session.commit(edit.apply(answers.get()));
                return;
            } catch (IllegalArgumentException refused) {
                outcome.setText(refused.getMessage());
            }
        }
    }

    private static String orReason(Supplier<String> text) {
        try {
            return text.get();
        } catch (IllegalArgumentException refused) {
            return String.valueOf(refused.getMessage());
        }
    }
}
