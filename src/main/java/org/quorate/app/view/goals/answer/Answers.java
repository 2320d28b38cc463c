package org.quorate.app.view.goals.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.layout.VBox;
import org.quorate.advice.SiteLinkAnswers;
import org.quorate.analysis.cabling.MissingSiteLinks;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.work.Lazy;
import org.quorate.app.document.DesignSession;
import org.quorate.app.panel.inspector.form.Forms;
import org.quorate.app.widget.control.Labels;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.text.Groups;

/// Creates the cards of the side panel on which the conditions of some cells are answered, accepted or reopened.
public final class Answers {

    /// The rest follow when these are answered.
    private static final int MOST_CARDS = 12;

    private final DesignSession session;
    private final Requests requests;
    private final Lazy<Forms> forms = new Lazy<>(Forms::new);

    /// @param inspect opens a field of some objects in the inspector
    public record Requests(Consumer<List<Assumption>> accept, Consumer<List<Settings.Waiver>> reopen,
            BiConsumer<List<ElementId>, String> inspect) {
    }

    public Answers(DesignSession session, Requests requests) {
        this.session = session;
        this.requests = requests;
    }

    /// Whether [#allCards] has anything to show.
    public boolean existFor(List<GoalCell> cells) {
        UnstatedFacts unstated = new UnstatedFacts(session.facts());
        return cells.stream().anyMatch(cell -> !cell.conditions().isEmpty()) || !unstated.of(cells).isEmpty()
                || !unstated.capacities().isEmpty();
    }

    /// Puts the values on the cards of a panel into the design; false if one is refused.
    public boolean apply(Parent panel) {
        return AnswerCard.applyAll(panel, session);
    }

    public List<Node> cards(List<GoalCell> cells) {
        return cards(cells, List.of());
    }

    /// Also asks for the capacities, which concern no single cell.
    public List<Node> allCards(List<GoalCell> cells) {
        return cards(cells, new UnstatedFacts(session.facts()).capacities());
    }

    private List<Node> cards(List<GoalCell> cells, List<Question> general) {
        return cards(cells.stream().flatMap(cell -> cell.conditions().stream()).distinct().toList(), cells, general);
    }

    /// Asks for the facts on which advice depends.
    public List<Node> cardsFor(List<Assumption> conditions) {
        return conditions.isEmpty() ? List.of() : cards(conditions, List.of(), List.of());
    }

    private List<Node> cards(List<Assumption> conditions, List<GoalCell> cells, List<Question> general) {
        FactFields finder = new FactFields(forms.get(), session.design().topology(), session.facts());
        List<FactField> fields = new ArrayList<>();
        List<Assumption> withoutField = new ArrayList<>();
        List<Assumption> open = conditions.stream().filter(Assumption::isOpen).toList();
        for (List<Assumption> sameFact : Groups.of(open, each -> List.of(each.fact(), each.part()))) {
            Assumption first = sameFact.getFirst();
            List<FactField> own = first.part().map(part -> finder.of(new Question(first.fact(), part, sameFact))).orElse(List.of());
            fields.addAll(own);
            if (own.isEmpty()) {
                withoutField.addAll(sameFact);
            }
        }
        otherHostsWithoutPlace(fields, conditions).forEach(question -> fields.addAll(finder.of(question)));
        general.stream().filter(question -> !isAsked(question, conditions)).forEach(question -> fields.addAll(finder.of(question)));
        new UnstatedFacts(session.facts()).of(cells).stream().filter(question -> !isAsked(question, conditions))
                .forEach(question -> fields.addAll(finder.of(question)));
        List<List<FactField>> groups = Groups.of(fields, field -> List.of(field.likeness(), field.question().assumptions().isEmpty()));
        List<Node> cards = new ArrayList<>();
        groups.stream().limit(MOST_CARDS).forEach(alike -> cards.add(new AnswerCard(alike, session, requests)));
        if (groups.size() > MOST_CARDS) {
            cards.add(Labels.wrapped("%d more follow when these are answered.".formatted(groups.size() - MOST_CARDS), "muted"));
        }
        AlikeConditions.of(withoutField).forEach(alike -> cards.add(plainCard(alike)));
        AlikeConditions.of(conditions.stream().filter(each -> !each.isOpen()).toList()).forEach(alike -> cards.add(acceptedCard(alike)));
        return cards;
    }

    /// A condition names only some hosts that decide a verdict together. The others would be asked for next, so they join the question.
    private List<Question> otherHostsWithoutPlace(List<FactField> asked, List<Assumption> conditions) {
        return asked.stream().filter(field -> field.object() instanceof Host && field.question().fact() == MissingFact.PLACE).limit(1)
                .flatMap(field -> session.design().topology().all(Host.class).filter(host -> host.place().isEmpty())
                        .map(host -> new Question(MissingFact.PLACE, Part.of(host.id()), field.question().assumptions())))
                .filter(question -> !isAsked(question, conditions)).toList();
    }

    private static boolean isAsked(Question question, List<Assumption> conditions) {
        return conditions.stream()
                .anyMatch(each -> each.fact() == question.fact() && each.part().filter(question.part()::equals).isPresent());
    }

    private Node plainCard(AlikeConditions alike) {
        VBox card = card(Labels.wrapped("Met if %s.".formatted(alike.clause()), "strong"));
        if (alike.fact() == MissingFact.SITE_LINKS) {
            alike.all().stream().flatMap(each -> each.object().stream()).distinct().forEach(site -> addSiteLinks(card, site));
        }
        if (alike.fact() == MissingFact.SWITCHES) {
            SwitchAnswers switches = new SwitchAnswers(session.design(), session.facts());
            switches.patterns().forEach((label, pattern) -> card.getChildren()
                    .add(AnswerCard.link("answer-" + pattern.name().toLowerCase(Locale.ROOT).replace('_', '-'), label,
                            () -> session.commit(switches.edit(pattern)))));
            card.getChildren().add(Labels.wrapped(switches.sideEffects(), "muted"));
        }
        card.getChildren().add(AnswerCard.link("answer-accept", "Accept this assumption…", () -> requests.accept().accept(alike.all())));
        return card;
    }

    private void addSiteLinks(VBox card, ElementId site) {
        for (MissingSiteLinks.Pair pair : SiteLinkAnswers.of(session.facts(), site)) {
            Edit edit = SiteLinkAnswers.edit(pair);
            card.getChildren().add(AnswerCard.link("answer-link-" + pair.first().name(), edit.label(), () -> session.commit(edit)));
        }
    }

    private Node acceptedCard(AlikeConditions alike) {
        List<Settings.Waiver> waivers = alike.all().stream().flatMap(each -> each.waiver().stream()).toList();
        List<String> reasons = waivers.stream().map(Settings.Waiver::reason).distinct().toList();
        return card(Labels.wrapped("Accepted: %s.".formatted(alike.clause()), "strong"),
                Labels.wrapped(String.join("\n", reasons), "muted"),
                AnswerCard.link("answer-reopen", "Reopen", () -> requests.reopen().accept(waivers)));
    }

    private static VBox card(Node... parts) {
        VBox card = new VBox(6, parts);
        card.getStyleClass().add("goal-cause");
        return card;
    }
}
