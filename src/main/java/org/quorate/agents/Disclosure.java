package org.quorate.agents;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.OptionList.Option;
import org.quorate.agents.StoredValue.Part;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.model.CibRule;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.Nv;
import org.quorate.model.Topology;

/// Decides which values of a configuration may be shown. A value is shown only if it is known to be harmless: from the metadata of its
/// agent, the catalogue, a profile, `agents/harmless.txt` or its form. Each option within a value is judged separately.
public final class Disclosure {

    private final AgentDescriptions descriptions;
    /// The node attributes that decide placement or fencing.
    private final Set<String> usedAttributes = new HashSet<>();
    private final Set<String> names = new HashSet<>();
    private final HarmlessForms forms = new HarmlessForms(names);

    public Disclosure(Topology topology) {
        descriptions = AgentDescriptions.of(topology);
        names.add(topology.cluster().name());
        Components.contains(topology.cluster(), this::learn);
        for (Element element : topology.elements()) {
            names.add(element.name());
            Components.contains(element, this::learn);
        }
    }

    /// Returns false, so that the search visits everything.
    private boolean learn(Object part) {
        switch (part) {
            case CibRule rule -> rule.scoreAttribute().ifPresent(usedAttributes::add);
            case CibRule.NodeExpression expression -> usedAttributes.add(expression.attribute());
            case FencingLevel.AttributeTarget target -> usedAttributes.add(target.attribute());
            case ColocationConstraint colocation -> colocation.nodeAttribute().ifPresent(usedAttributes::add);
            case Nv pair when pair.name().equals("remote-node") -> pair.text().ifPresent(names::add);
            default -> {
            }
        }
        return false;
    }

    /// Returns the parts that are not known to be harmless, in their order. The [#passwords] are among them.
    public List<Part> withheld(StoredValue value) {
        List<Part> passwords = passwords(value);
        if (isReplaced(value.text()) || passwords.contains(value.whole(true))) {
            return passwords;
        }
        List<Option> options;
        if (HarmlessWords.OPTIONS.has(value.name())) {
            options = OptionList.of(value.text());
        } else if (isDeclared(value)) {
            options = value.text().contains("://") ? OptionList.ofQuery(value.text()) : List.of();
        } else {
            boolean isHarmless = HarmlessWords.NAME.has(value.name()) || hasHarmlessForm(value, "", value.text());
            return isHarmless ? List.of() : List.of(value.whole(false));
        }
        return options.stream().filter(option -> passwords.contains(value.part(option, true)) || !isHarmless(value, option))
                .map(option -> value.part(option, passwords.contains(value.part(option, true)))).toList();
    }

    /// Returns the parts whose name or form says that they are passwords. No knowledge of the design changes that.
    public static List<Part> passwords(StoredValue value) {
        String text = value.text();
        boolean hasPassword =
                value.isOfAlert() ? SecretParameters.isSecretOfAlert(value.name(), text) : SecretParameters.isSecret(value.name(), text);
        if (!hasPassword || isReplaced(text)) {
            return List.of();
        }
        if (SecretParameters.isSecret(value.name()) || !HarmlessWords.OPTIONS.has(value.name())) {
            return List.of(value.whole(true));
        }
        List<Option> options = OptionList.of(text);
        List<Optional<Option>> found = SecretParameters.positions(text, value.isOfAlert())
                .map(start -> options.stream().filter(option -> option.start() <= start && start < option.end()).findFirst()).toList();
        if (found.isEmpty() || found.contains(Optional.<Option>empty())) {
            return List.of(value.whole(true));
        }
        return options.stream().filter(option -> found.contains(Optional.of(option))).map(option -> value.part(option, true)).toList();
    }

    private static boolean isReplaced(String text) {
        return text.isEmpty() || SecretParameters.isKeptOutside(text) || text.matches("QUORATE-SECRET\\([^()]*\\)");
    }

    private boolean isHarmless(StoredValue value, Option option) {
        String text = value.text().substring(option.start(), option.end());
        return text.isEmpty() || HarmlessWords.NAME.has(option.name()) || HarmlessWords.OPTION.has(value.name(), option.name())
                || hasHarmlessForm(value, option.name(), text);
    }

    /// A text with a placeholder has been judged before, by an import or by the author.
    private boolean hasHarmlessForm(StoredValue value, String option, String text) {
        boolean isDoubtful = HarmlessWords.DOUBTFUL.has(value.name()) || HarmlessWords.DOUBTFUL.has(value.name(), option);
        return text.contains("QUORATE-SECRET(") || !isDoubtful && forms.clear(text);
    }

    private boolean isDeclared(StoredValue value) {
        String name = value.name();
        return Stream.of(OptionCatalogue.values()).anyMatch(options -> options.find(name).isPresent())
                || value.agent().map(agent -> declares(agent, name)).orElseGet(() -> usedAttributes.contains(name));
    }

    private boolean declares(AgentName agent, String parameter) {
        AgentCatalogue catalogue = AgentCatalogue.bundled();
        return catalogue.hasParameter(catalogue.original(agent).orElse(agent), parameter)
                || AgentKind.FENCE.includes(agent) && catalogue.isUsualFenceParameter(parameter)
                || descriptions.describe(agent).mentions(parameter);
    }
}
