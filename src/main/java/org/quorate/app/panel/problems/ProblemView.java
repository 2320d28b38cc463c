package org.quorate.app.panel.problems;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.Severities;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;

/// Shows a row of the list of problems: sign, sentence, rule, remedy; below it the finding, when it is opened.
final class ProblemView {

    private static final double INDENT = 19;

    private final Acts acts;
    private @Nullable Shown shown;

    /// What was made last. Most checks leave most rows as they look, and new nodes are dear to style.
    ///
    /// @param row that of the newest check, for which its links act
    private record Shown(Row row, List<Object> look, VBox content) {
    }

    /// What can be done in a row.
    ///
    /// @param turn     opens or closes it
    /// @param remedy   shows its fixes with their effects, or the dialog that fixes it; it changes nothing
    /// @param takeBack makes an accepted finding count again; empty: it cannot
    /// @param opened   what is shown below a row that is open
    record Acts(Consumer<Row> turn, Consumer<Row> remedy, Function<Row.Accepted, Optional<Runnable>> takeBack,
            Function<Row, Optional<OpenedFinding>> opened) {
    }

    ProblemView(Acts acts) {
        this.acts = acts;
    }

    VBox of(Row row) {
        Optional<OpenedFinding> opened = acts.opened().apply(row);
        List<Object> look = opened.isPresent() || row instanceof Row.Accepted ? List.of() : look(row);
        VBox content = shown != null && !look.isEmpty() && look.equals(shown.look) ? shown.content : new VBox(line(row));
        opened.ifPresent(content.getChildren()::add);
        shown = new Shown(row, look, content);
        return content;
    }

    private static List<Object> look(Row row) {
        return List.of(row.spoken(), sentence(row), label(row.finding()),
                row instanceof Row.Problem problem ? problem.place() : row instanceof Row.Group group && group.cause());
    }

    private void act(Consumer<Row> act) {
        if (shown != null) {
            act.accept(shown.row);
        }
    }

    private FindingLine line(Row row) {
        boolean inside = row instanceof Row.Problem(_, Row.Place place) && place != Row.Place.ALONE;
        Severity severity = row instanceof Row.Group group ? group.severity() : row.finding().severity();
        HBox signs =
                new HBox(arrow(row), row instanceof Row.Accepted ? Icons.of("mdi2c-check", "unknown-icon") : Severities.icon(severity, 15));
        signs.getStyleClass().add("problem-signs");
        return new FindingLine(signs, inside ? 40 + INDENT : 40, Labels.wrapped(sentence(row), "problem-message"),
                Labels.of(rules(row), row instanceof Row.Group ? "counted" : "mono", "muted"), remedy(row));
    }

    private Node arrow(Row row) {
        if (row instanceof Row.Accepted) {
            return new Region();
        }
        boolean open = row instanceof Row.Group group ? group.open() : acts.opened().apply(row).isPresent();
        Label arrow = new Label("", Icons.fold(open, "fold-icon"));
        arrow.getStyleClass().add("problem-arrow");
        arrow.setOnMouseClicked(event -> {
            act(acts.turn());
            event.consume();
        });
        return arrow;
    }

    private static String sentence(Row row) {
        return switch (row) {
            case Row.Group group -> group.title();
            case Row.Problem _, Row.Accepted _ -> Judged.sentence(row.finding());
        };
    }

    private static String rules(Row row) {
        return row instanceof Row.Group group ? group.count() : row.finding().rule();
    }

    private Node remedy(Row row) {
        return switch (row) {
            case Row.Accepted accepted -> new AcceptedWords(accepted.muted().reason(), accepted.terms(), acts.takeBack().apply(accepted));
            case Row.Problem(_, Row.Place place) when place == Row.Place.FOLLOWS -> Labels.of("resolved by the same fix", "muted");
            case Row.Problem(_, Row.Place place) when place == Row.Place.CAUSE -> new Label();
            case Row.Problem problem -> link(label(problem.finding()));
            case Row.Group group when group.cause() || group.finding().has(Trait.ADVISED) -> link(label(group.finding()));
            case Row.Group _ -> new Label();
        };
    }

    private static String label(Finding finding) {
        if (finding.has(Trait.ADVISED)) {
            return "Show advice…";
        }
        return finding.fixes().stream().findFirst().map(fix -> label(finding, fix))
                .orElseGet(() -> RemedyPart.command(finding).map(RemedyPart::label).orElse("Fix manually or accept…"));
    }

    private static String label(Finding finding, Fix fix) {
        return !fix.choice() || finding.fixes().size() == 1 ? fix.label() + "…" : "Choose a fix…";
    }

    private Hyperlink link(String text) {
        Hyperlink link = new Hyperlink(text, Icons.of("mdi2l-lightbulb-on-outline"));
        link.getStyleClass().add("fix-link");
        link.setMnemonicParsing(false);
        link.setWrapText(true);
        link.setMinHeight(Region.USE_PREF_SIZE);
        link.setOnAction(_ -> act(acts.remedy()));
        return link;
    }
}
