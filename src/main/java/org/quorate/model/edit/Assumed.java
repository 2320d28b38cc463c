package org.quorate.model.edit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.text.Names;

/// A value that an edit fills in without knowing it, and that the user has to hear of.
///
/// @param what a noun: `BMC address`
public record Assumed(String what, String value) {

    public static Assumed quorumHost(String name) {
        return new Assumed("qnetd host", name);
    }

    /// A sentence for each kind: `Assumed qnetd host: qnetd1.`
    public static Optional<String> said(List<Assumed> all) {
        return all.isEmpty() ? Optional.empty()
                : Optional.of(all.stream().map(Assumed::what).distinct().map(what -> said(what, all)).collect(Collectors.joining(" ")));
    }

    private static String said(String what, List<Assumed> all) {
        return "Assumed %s: %s.".formatted(what,
                Names.listed(all.stream().filter(each -> each.what.equals(what)).map(Assumed::value).toList(), 3));
    }
}
