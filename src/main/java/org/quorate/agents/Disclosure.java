package org.quorate.agents;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.OptionList.Option;
import org.quorate.agents.StoredValue.Part;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.Topology;

/// Decides which values of a configuration may be shown. A value is shown only if it is known to be harmless: from the metadata of its
/// agent, the catalogue, a profile, `agents/harmless.txt` or its form. Each option within a value is judged separately.
public final class Disclosure {

    /// `name=value` in a line of any configuration, also as the attributes of an nvpair. Group 2 is the value.
    private static final Pattern PAIR = Pattern.compile("(?<![\\w-])([\\w-]++)(?:\" value)?=(?=(\"[^\"]*+|'[^']*+|\\S*+))");

    /// The first word of a line, if it mixes letters and digits. No keyword does that.
    private static final Pattern MIXED_START = Pattern.compile("(?=\\S*\\p{L})(?=\\S*\\d)[^\\s=<]++(?=\\s|$)");

    private final AgentDescriptions descriptions;
    private final KnownNames names;
    private final HarmlessForms forms;

    public Disclosure(Topology topology) {
        descriptions = AgentDescriptions.of(topology);
        names = new KnownNames(topology);
        forms = new HarmlessForms(names::isName);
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
            if (HarmlessWords.COMMAND.has(value.name()) && isDeclared(value)) {
                options = options.stream().filter(option -> !isProgram(option) || passwords.contains(value.part(option, true))).toList();
            }
        } else if (isDeclared(value)) {
            options = value.text().contains("://") ? OptionList.ofQuery(value.text()) : List.of();
        } else {
            boolean isHarmless = HarmlessWords.NAME.has(value.name()) || hasHarmlessForm(value, "", value.text());
            return isHarmless ? List.of() : List.of(value.whole(false));
        }
        return options.stream().filter(option -> passwords.contains(value.part(option, true)) || !isHarmless(value, option))
                .map(option -> value.part(option, passwords.contains(value.part(option, true)))).toList();
    }

    private static boolean isProgram(Option option) {
        return option.start() == 0 && option.name().isEmpty();
    }

    /// Whether the name alone shows that a value is no password, unless the value has options or a login within it.
    public boolean hasHarmlessName(StoredValue value) {
        boolean isKnown = isDeclared(value) || HarmlessWords.NAME.has(value.name());
        return isKnown && !HarmlessWords.OPTIONS.has(value.name()) && !SecretParameters.isSecret(value.name());
    }

    /// Like [#upToWithheld], for a line that can begin with the end of the line before it, and so with a password.
    public static String ofUnparsedLine(String line) {
        Matcher start = MIXED_START.matcher(line);
        return start.lookingAt() && !new HarmlessForms(_ -> false).clear(start.group()) ? "(withheld)" : upToWithheld(line);
    }

    /// Returns a line that belongs to no known object as far as it can be shown: up to its first value that is not known to be harmless.
    public static String upToWithheld(String line) {
        Disclosure disclosure = new Disclosure(Design.EMPTY.topology());
        StoredValue whole = new StoredValue("", Optional.empty(), false, "", line);
        int password = SecretParameters.positions(line, true).min(Integer::compare).orElse(line.length());
        int other = OptionList.of(line).stream().filter(option -> option.name().startsWith("-") && !disclosure.isHarmless(whole, option))
                .mapToInt(Option::start).min().orElse(line.length());
        for (MatchResult pair : PAIR.matcher(line).results().toList()) {
            StoredValue value = new StoredValue("", Optional.empty(), false, pair.group(1), pair.group(2).replaceFirst("^[\"']", ""));
            if (SecretParameters.isSecret(value.name())) {
                password = Math.min(password, pair.end());
            } else if (pair.end() < other && !disclosure.withheld(value).isEmpty()) {
                other = pair.end();
            }
        }
        int end = Math.min(password, other);
        return end == line.length() ? line : line.substring(0, end) + (end == password ? "(secret)" : "(withheld)");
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
                || value.agent().map(agent -> declares(agent, name)).orElseGet(() -> names.isUsedAttribute(name));
    }

    private boolean declares(AgentName agent, String parameter) {
        AgentCatalogue catalogue = AgentCatalogue.bundled();
        return catalogue.hasParameter(catalogue.original(agent).orElse(agent), parameter)
                || AgentKind.FENCE.includes(agent) && catalogue.isUsualFenceParameter(parameter)
                || descriptions.describe(agent).mentions(parameter);
    }
}
