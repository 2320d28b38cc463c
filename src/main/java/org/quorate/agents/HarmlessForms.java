package org.quorate.agents;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Recognises the values that show what they are: numbers, addresses, paths, well-known words, names of the design, and lists of these.
final class HarmlessForms {

    private static final String NUMBER = "[+-]?\\d{1,19}(?:\\.\\d{1,6}){0,3}(?:[kKmMgGtT](?:i?[bB])?|ms|s|sec|min|h|d|%)?";
    private static final String IPV4 = "\\d{1,3}(?:\\.\\d{1,3}){3}";
    private static final String IPV6_OR_MAC = "\\[?(?:\\p{XDigit}{0,4}:){2,7}\\p{XDigit}{0,4}]?";
    private static final String HOST = "(?:[a-z0-9-]+\\.){1,8}(?:com|org|net|local|lan|internal|example|test)"
            + "|(?:[a-z0-9-]+\\.){2,8}[a-z]{2,6}";
    /// A random token mixes its letters and digits.
    private static final String PLAIN_STEPS = "(?:/\\.?[a-z]{1,20}\\d{0,3}(?:[._-][a-z]{0,20}\\d{0,3}){0,5})";
    private static final String PATH = "/(?:etc|var|usr|opt|srv|dev|run|mnt|tmp|home|root|s?bin|lib|sys|proc|data)(?:/[\\w.%*@+-]*){0,20}|"
            + PLAIN_STEPS + "{2,20}(?:/|/%[a-z])?|/";
    private static final String URL = "[a-z+]+://[a-z0-9.-]*(?::\\d+)?" + PLAIN_STEPS + "{0,20}/?";
    private static final String MAIL = "[a-z0-9._-]+@(?:localhost|" + HOST + ")";
    private static final String UUID = "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
    private static final String ADDRESS = "(?:%s|%s|%s)(?:/\\d{1,3}|:\\d{1,5})?".formatted(IPV4, IPV6_OR_MAC, HOST);
    private static final Pattern FORM = Pattern.compile(String.join("|", NUMBER + "(?:/tcp|/udp)?", ADDRESS, PATH, URL, MAIL, UUID, ""));
    private static final Pattern BETWEEN_ITEMS = Pattern.compile("[\\s,;]+");
    private static final Pattern WITHIN_ITEM = Pattern.compile(":");

    private final Predicate<String> isName;

    HarmlessForms(Predicate<String> isName) {
        this.isName = isName;
    }

    boolean clear(String value) {
        return isKnown(value) || BETWEEN_ITEMS.splitAsStream(value)
                .allMatch(item -> isKnown(item) || WITHIN_ITEM.splitAsStream(item).allMatch(this::isKnown));
    }

    /// An option such as `--verbose` is a word only among options.
    private boolean isKnown(String text) {
        return FORM.matcher(text).matches() || (!text.startsWith("-") && HarmlessWords.WORD.has(text)) || isName.test(text);
    }
}
