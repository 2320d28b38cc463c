package org.quorate.app.panel.explain;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.panel.explain.WhyQuestion.Reply;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.simulate.explain.Explanation;
import org.quorate.simulate.explain.Explanation.Answer;

/// Shows why a resource runs on a node, is promoted there, or is stopped. Computes the answer in the background.
public final class WhySection {

    private final Newest asking;
    private final Consumer<ElementId> go;
    private final Part placement = new Part("why-placement");
    private final Part promotion = new Part("why-promotion");
    private final VBox content = new VBox(placement.section, promotion.section);
    private Optional<WhyQuestion> asked = Optional.empty();
    private Optional<Reply> shown = Optional.empty();
    private boolean wasFolded;

    private static final class Part {

        final VBox body = new VBox();
        final FoldingSection section = new FoldingSection("", body);

        Part(String id) {
            section.setId(id);
            body.getStyleClass().add("why-body");
            reveal(section, false);
        }
    }

    /// @param go shows a constraint
    public WhySection(Tasks tasks, Consumer<ElementId> go) {
        this.go = go;
        asking = new Newest(tasks);
        new PendingMark(asking.freshness()).apply(content);
        content.setId("why");
        reveal(content, false);
    }

    public Region node() {
        return content;
    }

    public boolean isBusy() {
        return asking.isBusy();
    }

    /// The last answer about the same resource stays until the new one is ready. One about another resource keeps only its space.
    ///
    /// @param question empty: hides the section
    public void show(Optional<WhyQuestion> question) {
        if (question.isPresent() && asked.filter(question.get()::isSame).isPresent()) {
            return;
        }
        if (!question.map(WhyQuestion::resource).equals(asked.map(WhyQuestion::resource))) {
            wasFolded = asked.filter(each -> !each.isAboutFenceDevice()).map(_ -> placement.section.isFolded()).orElse(wasFolded);
            // fencing works wherever a fence device runs, so its placement rarely matters
            placement.section.fold(wasFolded || question.filter(WhyQuestion::isAboutFenceDevice).isPresent());
            content.setVisible(false);
        }
        asked = question;
        question.ifPresentOrElse(each -> asking.run(each::ask, this::fill), () -> {
            asking.forget();
            reveal(content, false);
        });
    }

    private void fill(Reply reply) {
        reveal(content, reply.explanation().isPresent());
        if (reply.explanation().isEmpty() || shown.equals(Optional.of(reply))) {
            return;
        }
        shown = Optional.of(reply);
        Explanation explanation = reply.explanation().get();
        List<String> nodes = explanation.placement().nodes();
        fill(placement, explanation.placement(),
                nodes.isEmpty() ? "Why it does not run"
                        : "Why it %s on %s".formatted(reply.assumesFencing() ? "would run" : "runs", where(nodes)));
        if (reply.assumesFencing()) {
            placement.body.getChildren().addFirst(Labels.wrapped("No resource starts until the cluster has a fence device.", "muted"));
        }
        if (reply.isImported()) {
            placement.body.getChildren().addFirst(Labels.wrapped("As found, after the pending actions.", "muted"));
        }
        reveal(promotion.section, false);
        explanation.promotion().ifPresent(answer -> {
            fill(promotion, answer, answer.nodes().isEmpty() ? "Why it is not promoted" : "Why it is promoted on " + where(answer.nodes()));
            promotion.body.getChildren().add(Labels.wrapped("The agent's promotion scores are estimates.", "muted"));
        });
    }

    private void fill(Part part, Answer answer, String title) {
        part.section.title(title);
        part.body.getChildren().setAll(Labels.wrapped(answer.text(), "why-text"));
        if (!answer.table().rows().isEmpty()) {
            part.body.getChildren().add(new ScoreGrid(answer.table(), this::showConstraint));
        }
        reveal(part.section, true);
    }

    private static String where(List<String> nodes) {
        return nodes.size() == 1 ? nodes.getFirst() : nodes.size() + " nodes";
    }

    private void showConstraint(String name) {
        asked.flatMap(question -> question.meaning().facts().topology().named(Constraint.class, name)).map(Constraint::id).ifPresent(go);
    }

    private static void reveal(Node node, boolean isShown) {
        node.setVisible(isShown);
        node.setManaged(isShown);
    }
}
