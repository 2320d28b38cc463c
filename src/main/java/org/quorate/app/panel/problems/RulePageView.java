package org.quorate.app.panel.problems;

import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Labels;
import org.quorate.rules.RulePage;
import org.quorate.text.Markdown;

/// Shows a rule page on its own, without a finding.
public final class RulePageView extends ScrollPane {

    public RulePageView(RulePage page) {
        VBox text = new VBox(8, Labels.wrapped(Markdown.plain(page.summary())));
        section(text, "Why", page.why());
        section(text, "Fix", page.fix());
        section(text, "Examples", "Bad: " + page.bad() + "\n\nGood: " + page.good());
        section(text, "Source", page.source());
        setId("rule-page");
        setContent(text);
        setFitToWidth(true);
        setPrefSize(560, 420);
    }

    private static void section(VBox text, String heading, String markdown) {
        text.getChildren().addAll(Labels.of(heading, "strong"), Labels.wrapped(Markdown.plain(markdown)));
    }
}
