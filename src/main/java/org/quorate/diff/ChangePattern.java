package org.quorate.diff;

import java.util.List;
import java.util.regex.Pattern;
import org.quorate.export.change.ObjectChange;

/// Describes a change without the numbers in names and addresses, so that the same edit of many objects has one pattern.
public record ChangePattern(ObjectChange.Kind kind, String noun, String name, List<String> values) {

    /// A number that is a value of its own, such as a timeout or a score, does not match.
    private static final Pattern NUMBERING = Pattern.compile("(?<=\\p{L}|\\w[-_])\\d+|\\d+(\\.\\d+){3}");

    public static ChangePattern of(ObjectChange change) {
        boolean hasPositions = change.part() == ObjectChange.Part.MACHINE_ROOM;
        List<String> values = change.values().stream().map(value -> withoutNumbering(value.name() + value.before() + value.after()))
                .map(value -> hasPositions && change.kind() != ObjectChange.Kind.CHANGED ? value.replaceAll("\\d+", "#") : value).toList();
        return new ChangePattern(change.kind(), change.noun(), withoutNumbering(change.name()), values);
    }

    private static String withoutNumbering(String text) {
        return NUMBERING.matcher(text).replaceAll("#");
    }
}
