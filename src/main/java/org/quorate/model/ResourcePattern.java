package org.quorate.model;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;

/// Matches resource names against an `rsc-pattern`. A leading `!` inverts the pattern; an invalid pattern matches nothing.
///
/// Source: lib/pacemaker/pcmk_sched_location.c (`unpack_simple_location`)
public final class ResourcePattern {

    private final boolean inverted;
    private final Optional<NamePattern> regex;

    public ResourcePattern(String text) {
        inverted = text.startsWith("!");
        regex = NamePattern.of(inverted ? text.substring(1) : text);
    }

    public boolean matches(String resource) {
        return regex.filter(each -> each.find(resource).isPresent() != inverted).isPresent();
    }

    /// Replaces `%0` to `%9` in the name of an attribute with the submatches in the name of a resource.
    public String expand(String attribute, String resource) {
        MatchResult match = attribute.contains("%") ? regex.flatMap(each -> each.find(resource)).orElse(null) : null;
        String result = attribute;
        for (int group = 0; match != null && group <= match.groupCount(); group++) {
            result = result.replace("%" + group, Objects.toString(match.group(group), ""));
        }
        return result;
    }
}
