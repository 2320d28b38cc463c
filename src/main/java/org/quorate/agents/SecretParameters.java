package org.quorate.agents;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Recognises passwords by their names and forms. What it misses is not harmless for that reason: [Disclosure] decides what is shown.
public final class SecretParameters {

    private static final String WORDS = "password|passwd|passphrase|passcode|pass|pwd|secret|secret[_-]?key|private[_-]?key"
            + "|api[_-]?key|token|secret[_-]access[_-]key|erlang[_-]cookie|(?:db|require|admin|root)pass";

    private static final Pattern NAME = Pattern.compile("(?i)(.*[_-])?(" + WORDS + "|community|hexadecimal[_-]kg)|.*(password|passwd)");

    /// `password=x` in options, `-e DB_PASS=x` for a container, `"password": "x"` in JSON, `--password x` for a program
    private static final Pattern WITHIN = Pattern.compile("(?i)(?<![A-Za-z0-9])(?:[A-Za-z0-9]+[_-])*(?:" + WORDS
            + "|[A-Za-z0-9]+(?:password|passwd))[\"']?(?:\\s*[=:]\\s*|(?<=--[A-Za-z0-9_-]{1,40})\\s+)"
            + "([\"']?)([^\\s,;&\"'}]+)");

    /// `user:password@host`
    private static final Pattern LOGIN = Pattern.compile("(?:://|^|[\\s,;=\"'])[A-Za-z0-9._%+-]*:([^\\s:@/,;\"']+)@[A-Za-z0-9\\[]");

    private static final Pattern ALERT_NAME = Pattern.compile("(?i)(.*[_-])?(webhook([_-]?url)?|key|auth|credentials?)|.*token");

    private SecretParameters() {
    }

    /// @param parameter its name, `passwd`
    public static boolean isSecret(String parameter) {
        return NAME.matcher(parameter).matches();
    }

    /// Whether a value must not be shown, because of its parameter or of a password within it.
    public static boolean isSecret(String parameter, String value) {
        return !value.isEmpty() && (isSecret(parameter) || positions(value, false).findAny().isPresent());
    }

    /// The same for a value of an alert, where addresses and keys are secrets more often.
    ///
    /// @param parameter the name of an attribute; `value` for the recipient itself
    public static boolean isSecretOfAlert(String parameter, String value) {
        return isSecret(parameter, value) || EmbeddedSecrets.areInAlert(value)
                || ALERT_NAME.matcher(parameter).matches() && !value.isEmpty() && EmbeddedSecrets.isOpen(value);
    }

    /// Returns the start of each password within a value.
    static Stream<Integer> positions(String value, boolean isOfAlert) {
        Stream<Integer> embedded = EmbeddedSecrets.positions(value, isOfAlert);
        // without a sign between a name and its value, as most values are
        if (value.indexOf('=') < 0 && value.indexOf(':') < 0 && !value.contains("--")) {
            return embedded;
        }
        Stream<Integer> named = Stream.of(WITHIN, LOGIN).flatMap(form -> form.matcher(value).results())
                .filter(found -> !isReplaced(found.group(found.groupCount()))).map(found -> found.start(found.groupCount()));
        return Stream.concat(named, embedded);
    }

    /// Whether a placeholder or a mask stands for the password.
    static boolean isReplaced(String text) {
        return text.startsWith("QUORATE-SECRET(") || text.matches("[*x]{3,}");
    }

    /// Whether a value is the marker that cibsecret leaves in the CIB.
    public static boolean isKeptOutside(String text) {
        return text.startsWith("lrm://");
    }
}
