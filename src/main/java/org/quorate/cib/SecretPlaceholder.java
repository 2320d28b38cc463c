package org.quorate.cib;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;
import org.quorate.finding.LeftOut;
import org.quorate.model.ElementId;
import org.quorate.model.Value;

/// How a secret stands in a CIB that is not yet for use: `QUORATE-SECRET(name)`.
public final class SecretPlaceholder {

    private static final Pattern FORM = Pattern.compile("QUORATE-SECRET\\(([^()]*)\\)");
    private static final Pattern MASKED = Pattern.compile("\\*{4,}");

    private SecretPlaceholder() {
    }

    public static String of(Value.Secret secret) {
        return "QUORATE-SECRET(" + secret.name() + ")";
    }

    /// Whether a value is how cibsecret marks one that it keeps outside of the CIB.
    public static boolean isKeptOutside(String text) {
        return SecretParameters.isKeptOutside(text);
    }

    /// Whether a value is what crmsh and support archives write in the place of a password.
    static boolean isMasked(String text) {
        return MASKED.matcher(text).matches();
    }

    /// Whether a value stands in the place of a secret, in any of these ways.
    public static boolean standsForSecret(String text) {
        return isKeptOutside(text) || isMasked(text) || parse(text).isPresent();
    }

    public static Optional<Value.Secret> parse(String text) {
        Matcher matcher = FORM.matcher(text);
        return matcher.matches() && ElementId.isValid(matcher.group(1)) ? Optional.of(new Value.Secret(matcher.group(1))) : Optional.empty();
    }

    /// Returns the secret that a text stands for, or else the text.
    public static Value value(String text) {
        return parse(text).<Value>map(secret -> secret).orElseGet(() -> Value.of(text));
    }

    /// Whether a text has a placeholder, also as a part of it.
    public static boolean isIn(String text) {
        return FORM.matcher(text).find();
    }

    public static Stream<String> namesIn(String text) {
        return FORM.matcher(text).results().map(found -> found.group(1)).filter(ElementId::isValid);
    }

    /// Replaces each placeholder for whose name there is a text.
    public static String filled(String text, Function<String, Optional<String>> textByName) {
        return FORM.matcher(text).replaceAll(found -> Matcher.quoteReplacement(textByName.apply(found.group(1)).orElse(found.group())));
    }

    /// Whether a text with placeholders can become the other text.
    public static boolean covers(String withPlaceholders, String text) {
        return text.matches(Stream.of(FORM.split(withPlaceholders, -1)).map(Pattern::quote).collect(Collectors.joining(".+")));
    }

    /// Reports the secrets for which an export has placeholders.
    public static LeftOut omitted(List<String> names) {
        return new LeftOut(Optional.empty(),
                "Secrets became placeholders. Replace QUORATE-SECRET(NAME) with the value of " + String.join(", ", names) + ".", false);
    }
}
