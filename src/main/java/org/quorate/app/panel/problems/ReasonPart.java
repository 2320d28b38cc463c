package org.quorate.app.panel.problems;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.words.Summary;
import org.quorate.finding.Finding;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Names;
import org.quorate.model.Term;
import org.quorate.rules.RulePage;
import org.quorate.text.Markdown;

/// Why a finding matters, and from which facts it follows.
final class ReasonPart extends VBox {

    private static final int NAMED = 5;

    /// @param go shows an object
    ReasonPart(Judged judged, Finding finding, Consumer<ElementId> go) {
        getStyleClass().add("finding-part");
        Optional<String> why = judged.checker().rules().page(finding.rule()).map(page -> Markdown.plain(page.why(finding)));
        why.ifPresent(text -> getChildren().addAll(Labels.of("Why", "detail-head"), Labels.wrapped(text, "why")));
        judged.checker().rules().page(finding.rule()).map(RulePage::source).ifPresent(
                source -> getChildren().add(Labels.wrapped("Source: " + Markdown.plain(source), "muted", "source")));
        List<String> evidence = finding.because().stream().filter(fact -> !why.orElse("").contains(fact)).toList();
        Names names = judged.names();
        if (!evidence.isEmpty() || !finding.subjects().isEmpty()) {
            getChildren().add(Labels.of("Evidence", "detail-head"));
            evidence.forEach(fact -> getChildren().add(new LinkedText(fact, names, go)));
            finding.subjects().stream().flatMap(id -> judged.design().topology().elements().find(id).stream()).limit(NAMED)
                    .forEach(element -> getChildren().add(new LinkedText(fact(element, judged), names, go)));
        }
    }

    private static String fact(Element element, Judged judged) {
        String kind = Term.of(element, judged.design().topology()).withArticle();
        String summary = Summary.of(element);
        return "%s is %s%s".formatted(judged.names().of(element), kind, summary.isEmpty() ? "" : " (" + summary + ")");
    }
}
