package org.quorate.model.edit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.text.Names;

/// A value that an edit fills in without knowing it, and that the user has to hear of.
///
/// @param what    a noun: `BMC address`
/// @param objects the names of the objects without which the value means nothing
public record Assumed(String what, String value, List<String> objects) {

    public static final String OUTLET = "outlet";
    public static final String QUORUM_HOST = "qnetd host";
    public static final String SBD_DISK = "SBD disk";

    public Assumed(String what, String value) {
        this(what, value, List.of());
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
        return all.isEmpty() ? Optional.empty()
                : Optional.of(all.stream().map(Assumed::what).distinct().map(what -> said(what, all, most)).collect(Collectors.joining(
                        " ")));
    }

    private static String said(String what, List<Assumed> all, int most) {
        return "Assumed %s: %s.".formatted(what,
                Names.listed(all.stream().filter(each -> each.what.equals(what)).map(Assumed::value).distinct().toList(), most));
    }
}
