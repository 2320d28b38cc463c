package org.quorate.agents;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds secrets that no word such as "password" announces: short options of well-known programs, and tokens in URLs.
final class EmbeddedSecrets {

    /// In each, group 1 is the secret.
    private static final List<Pattern> SHORT_FORMS = Stream.of(
            // mysql -pWORD, but not -port, -pidfile=x or a port number
            "(?:^|[\\s\"'])-p(?![a-z.-]++(?:[=\\s\"']|$)|[\\d:.]++(?:/tcp|/udp)?(?:[\\s\"']|$))[\"']?([^\\s\"']+)",
            // after a user name, or the name of the program, any word is the password
            "(?:mysql|mariadb|(?:^|[\\s\"'])(?:-u|--user))[^;|&]{0,200}?\\s-p[\"']?(?!\\d+:\\d|ort\\b|id)([^\\s\"']+)",
            "sshpass\\s+-p\\s*[\"']?([^\\s\"']+)", "redis-cli\\b[^;|&]{0,200}?\\s-a\\s+[\"']?([^\\s\"']+)",
            // the passphrases of SNMPv3, and the community of crm_mon
            "(?i:-a\\s*(?:md5|sha)\\S*)\\s+-A\\s*[\"']?([^\\s\"']+)", "(?i:-x\\s*[ad]es\\S*)\\s+-X\\s*[\"']?([^\\s\"']+)",
            "(?:^|\\s)-S\\s+\\S+\\s+-C\\s*[\"']?([^\\s\"']+)",
            // ipmitool
            "(?:^|[\\s\"'])-U\\s*\\S+[^;|&]{0,200}?\\s-P\\s*[\"']?([^\\s\"']+)",
            // mount.cifs and smbclient: name%password
            "(?:\\b(?:user|username)=|(?:^|[\\s\"'])-U\\s*)[^\\s,%]+%([^\\s,\"']+)",
            // curl; two numbers are a user id and a group id
            "(?:^|[\\s\"'])(?:-u|--user)[\\s=]+[\"']?(?!\\d+:\\d+\\b)[^\\s:]+:([^\\s\"']+)",
            "(?i)authorization:\\s*(?:bearer|basic)\\s+([^\\s\"']+)").map(Pattern::compile).toList();

    /// Group 1 is the host with its user and port, group 2 the rest.
    private static final Pattern URL = Pattern.compile("(?i)\\bhttps?://([^\\s/?\"']*+)([^\\s\"']*+)");
    private static final Pattern SECRET_QUERY = Pattern.compile("(?i)[?&][\\w-]{0,40}(?:key|sig|signature|auth|code|token)=[^&$]");
    private static final Pattern WEBHOOK = Pattern.compile("(?i)hook[^/]{0,200}/[^/]");
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]+");

    /// A word of letters and digits counts as a token from this length.
    private static final int TOKEN = 16;
    /// The same in the address of an alert, which often is the only credential that its receiver asks for.
    private static final int ALERT_TOKEN = 6;

    private EmbeddedSecrets() {
    }

    static boolean areInAlert(String text) {
        return positions(text, true).findAny().isPresent() || text.matches("[\\w:+=-]+") && hasToken(text, TOKEN);
    }

    /// Returns the start of each secret.
    static Stream<Integer> positions(String text, boolean isOfAlert) {
        int tokenLength = isOfAlert ? ALERT_TOKEN : TOKEN;
        Stream<Integer> options = text.indexOf(' ') < 0 && text.indexOf('%') < 0 && !text.startsWith("-") ? Stream.empty()
                : SHORT_FORMS.stream().flatMap(form -> form.matcher(text).results())
                        .filter(found -> isOpen(found.group(1))).map(found -> found.start(1));
        Stream<Integer> urls = !text.contains("://") ? Stream.empty()
                : URL.matcher(text).results().filter(url -> hasToken(url, tokenLength)).map(url -> url.start(1));
        return Stream.concat(options, urls);
    }

    /// A short option says too little to call a path or a variable after it a password. [Disclosure] still judges these.
    static boolean isOpen(String text) {
        return !text.startsWith("/") && !text.startsWith("$") && !SecretParameters.isReplaced(text);
    }

    private static boolean hasToken(MatchResult url, int length) {
        String user = url.group(1).substring(0, url.group(1).indexOf('@') + 1);
        return !url.group().contains("QUORATE-SECRET(") && (hasToken(user + url.group(2), length)
                || SECRET_QUERY.matcher(url.group(2)).find() || WEBHOOK.matcher(url.group()).find());
    }

    /// A long word of only letters counts too, at three times the length.
    private static boolean hasToken(String text, int length) {
        return WORD.matcher(text).results().map(MatchResult::group).anyMatch(word -> word.length() >= 3 * length
                || word.length() >= length && word.chars().anyMatch(Character::isDigit) && word.chars().anyMatch(Character::isLetter));
    }
}
