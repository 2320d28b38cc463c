package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// A value that an edit fills in without knowing it, and that the user has to hear of.
///
/// @param what     a noun: `BMC address`
/// @param objects  the names of the objects without which the value means nothing
/// @param isNotice whether the edit has chosen to do or omit something, and not a value
public record Assumed(String what, String value, List<String> objects, boolean isNotice) {

    public static final String OUTLET = "outlet";
    public static final String QUORUM_HOST = "qnetd host";
    public static final String SBD_DISK = "SBD disk";

    public Assumed(String what, String value, List<String> objects) {
        this(what, value, objects, false);
    }

    public Assumed(String what, String value) {
        this(what, value, List.of());
    }

    /// @param heading begins the sentence: `Not applied to the copy`
    public static Assumed notice(String heading, String value) {
        return new Assumed(heading, value, List.of(), true);
    }

    public static Assumed quorumHost(String name) {
        return new Assumed(QUORUM_HOST, name, List.of(name));
    }

    /// A sentence for each kind: `Assumed qnetd host: qnetd1.`
    public static Optional<String> said(List<Assumed> all) {
        return said(all, 3);
    }

    /// The same without omitting a value.
    public static Optional<String> inFull(List<Assumed> all) {
        return said(all, all.size());
    }

    private static Optional<String> said(List<Assumed> all, int most) {
        List<String> sentences = new ArrayList<>();
        for (List<Assumed> alike : Groups.of(all, Assumed::what)) {
            Assumed first = alike.getFirst();
            String values = Names.listed(alike.stream().map(Assumed::value).distinct().toList(), most);
            sentences.add("%s%s: %s.".formatted(first.isNotice ? "" : "Assumed ", first.what, values));
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }
}
