package org.quorate.model.edit;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.model.AclRole;
import org.quorate.model.Components;
import org.quorate.model.NamePattern;

/// Adapts patterns and XPaths, so that they still select a renamed object, and select a copy.
public final class Selectors {

    /// The attributes that contain the id of an object.
    static final String ID_ATTRIBUTES = "id|rsc|with-rsc|first|then|template|reference";
    static final String NODE_ATTRIBUTES = "uname|node|target";

    private static final Pattern WHOLE_NAMES = Pattern.compile("\\^(\\([\\w|-]+\\)|[\\w-]+)\\$");
    private static final Pattern WORD = Pattern.compile("[\\w-]+");

    private Selectors() {
    }

    /// A list such as `^(web|db)$` gets the new name. Any other pattern gets it as an alternative: `^db-|^orders$`.
    /// An extended regular expression cannot exclude a name, so a pattern that matches only the new name does not change.
    static String inPattern(String regex, String old, String name) {
        if (WHOLE_NAMES.matcher(regex).matches()) {
            String replacement = Matcher.quoteReplacement(escaped(name));
            return WORD.matcher(regex).replaceAll(word -> word.group().equals(old) ? replacement : word.group());
        }
        if (!NamePattern.finds(regex, old)) {
            return regex;
        }
        String others = regex.replace(alternative(old), "");
        return NamePattern.finds(others, name) ? others : others + alternative(name);
    }

    /// The same for an `rsc-pattern`, which a leading `!` inverts.
    static String inResourcePattern(String pattern, String old, String name) {
        return pattern.startsWith("!") ? "!" + inPattern(pattern.substring(1), old, name) : inPattern(pattern, old, name);
    }

    /// Returns an `rsc-pattern` that also finds the copy if it finds the original. A leading `!` then excludes both.
    public static String withCopy(String pattern, String original, String copy) {
        String regex = pattern.startsWith("!") ? pattern.substring(1) : pattern;
        return NamePattern.finds(regex, original) && !NamePattern.finds(regex, copy) ? pattern + alternative(copy) : pattern;
    }

    private static String alternative(String name) {
        return "|^" + escaped(name) + "$";
    }

    private static String escaped(String name) {
        return name.replaceAll("[.\\[\\\\()*+?{|^$]", "\\\\$0");
    }

    /// Replaces the name where an XPath compares one of some attributes with it, as in `[@id='web']`.
    static AclRole.Permission inXpath(AclRole.Permission permission, String attributes, String old, String name) {
        String comparison = "(@(?:" + attributes + ")\\s*!?=\\s*(['\"]))" + Pattern.quote(old) + "(?=\\2)";
        Optional<String> xpath = permission.xpath().map(text -> text.replaceAll(comparison, "$1" + Matcher.quoteReplacement(name)));
        return Components.with(permission, "xpath", xpath);
    }
}
