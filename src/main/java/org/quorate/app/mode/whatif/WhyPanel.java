package org.quorate.app.mode.whatif;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.mode.whatif.play.ImpactSummary;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.panel.explain.WhyQuestion;
import org.quorate.app.panel.explain.WhySection;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.control.WhenVisible;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Explains a resource at the current step of what-if, which hides the inspector. It has its own list of resources, because a click in a
/// view fails an object.
final class WhyPanel implements Panel {

    private final DesignSession session;
    private final Playthrough playthrough;
    private final ComboBox<String> resources = new ComboBox<>();
    private final Label moment = Labels.wrapped("", "muted");
    private final WhySection section;
    private final ScrollPane content = new ScrollPane();
    /// The resource that the panel chose by itself. It follows the failure until the user chooses another one.
    private Optional<String> suggested = Optional.empty();

    /// @param inspect shows a constraint in the inspector
    WhyPanel(DesignSession session, Selection selection, Playthrough playthrough, Tasks tasks, Consumer<ElementId> inspect) {
        this.session = session;
        this.playthrough = playthrough;
        section = new WhySection(tasks, inspect);
        resources.setId("why-resource");
        resources.setPromptText("Choose a resource");
        resources.setAccessibleText("Resource to explain");
        resources.setMaxWidth(Double.MAX_VALUE);
        section.node().setId("why-at-step");
        content.setContent(new VBox(resources, moment, section.node()));
        content.getContent().getStyleClass().add("inspector");
        content.setFitToWidth(true);
        Runnable show = WhenVisible.by(content, this::refresh);
        resources.valueProperty().subscribe(show);
        playthrough.listen(show);
        selection.listen(() -> WhyQuestion.resourceOf(selection.elements(), session.facts()).ifPresent(resources::setValue));
    }

    private void refresh() {
        List<String> names = session.facts().resources().all().map(Resource::name).sorted().toList();
        if (!names.equals(resources.getItems())) {
            Optional<String> chosen = Optional.ofNullable(resources.getValue()).filter(names::contains);
            resources.getItems().setAll(names);
            resources.setValue(chosen.orElse(null));
        }
        suggest(names);
        Optional<Snapshot> snapshot = playthrough.snapshot();
        boolean isDecided =
                snapshot.filter(each -> each.isPlanned() || (each.past().isEmpty() && playthrough.startsDegraded())).isPresent();
        Optional<Outcome> outcome =
                snapshot.flatMap(each -> isDecided ? Optional.of(each.outcome()) : each.past().reversed().stream().findFirst());
        boolean hasEvents = snapshot.filter(each -> !each.outcome().events().isEmpty()).isPresent();
        boolean isCovered = hasEvents && playthrough.summary().isEmpty();
        moment.setText(isCovered ? "The lesson hides the result for now." : !hasEvents ? "Nothing has failed yet."
                : isDecided ? "This is the result once the cluster is stable."
                : "The cluster has not reacted yet. Step forward in the timeline.");
        section.show(Optional.ofNullable(resources.getValue()).filter(_ -> !isCovered)
                .map(resource -> new WhyQuestion(resource, session.meaning(), outcome)));
    }

    private void suggest(List<String> names) {
        Optional<String> chosen = Optional.ofNullable(resources.getValue());
        if (chosen.isEmpty() || chosen.equals(suggested)) {
            suggested = playthrough.summary().flatMap(ImpactSummary::affected).filter(names::contains)
                    .or(() -> Services.of(session.facts()).names().stream().filter(names::contains).findFirst());
            resources.setValue(suggested.orElse(null));
        }
    }

    boolean isBusy() {
        return section.isBusy();
    }

    @Override
    public String id() {
        return "why";
    }

    @Override
    public String title() {
        return "Why";
    }

    @Override
    public String icon() {
        return "mdi2h-help-circle-outline";
    }

    @Override
    public Optional<PendingMark> pending() {
        return Optional.of(playthrough.pending());
    }

    @Override
    public Region content() {
        return content;
    }

    @Override
    public void takeFocus() {
        resources.requestFocus();
    }
}
