package org.quorate.agents;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The traffic of one kind that the `connects` statements give a resource.
///
/// @param ports as in `623/udp`, `49152-49215/tcp`, `unknown/tcp` or `icmp`
/// @param hosts one text for each host word that has a value
public record Traffic(List<String> ports, List<String> hosts) {

    /// Replaces a port or protocol that is not known.
    public static final String UNKNOWN = "unknown";

    private static final Pattern NUMBERS = Pattern.compile("\\d{1,5}(-\\d{1,5})?");
    private static final Pattern PORT =
            Pattern.compile("(unknown|\\d{1,5}(-\\d{1,5})?|(?:[\\d-]*\\{[^{}/]+}){1,2}\\d*)/(tcp|udp|sctp|unknown)|[a-z]+");

    public enum Kind {
        STORAGE,
        CONNECTIVITY_TEST,
        REPLICATION,
        LIVE_MIGRATION,
        /// to the daemon that accepts a live migration
        MIGRATION_CONTROL,
        DLM,
        CLIENTS,
        FENCING,
        /// from the hardware behind a fence device to the executing node; its host is the multicast address of the request
        FENCING_CALLBACK,
        /// from the target to the executing node
        FENCING_NOTICE
    }

    public Traffic {
        ports = List.copyOf(ports);
        hosts = List.copyOf(hosts);
    }

    /// Takes the ports from the first statement, and the hosts from the first one that names any.
    ///
    /// @param statements those that may apply
    static Optional<Traffic> of(List<AgentStatement> statements, ResourceValues values) {
        if (statements.stream().noneMatch(each -> each.applies(values))) {
            return Optional.empty();
        }
        AgentStatement first = statements.getFirst();
        String written = first.applies(values) ? first.words().get(1) : UNKNOWN;
        List<String> ports = Stream.of(written.split(",", -1)).map(port -> filled(port, values)).distinct().toList();
        List<String> hosts = statements.stream().filter(each -> each.words().size() > 2).limit(1).filter(each -> each.applies(values))
                .flatMap(each -> each.words().stream().skip(2)).flatMap(word -> values.fill(List.of(word)).stream()).toList();
        return Optional.of(new Traffic(ports.equals(List.of(UNKNOWN)) ? List.of() : ports, hosts));
    }

    /// @throws IllegalArgumentException with a sentence for users
    static void validatePorts(String word) {
        if (!Stream.of(word.split(",", -1)).allMatch(PORT.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "\"%s\" is not a list of ports. Use a form such as 443/tcp,{port=161}/udp, or unknown.".formatted(word));
        }
    }

    private static String filled(String port, ResourceValues values) {
        String[] parts = port.split("/", 2);
        if (parts.length == 1) {
            return port;
        }
        String number = values.fill(List.of(parts[0])).map(String::strip).filter(NUMBERS.asMatchPredicate()).orElse(UNKNOWN);
        return number.equals(parts[1]) ? UNKNOWN : number + "/" + parts[1];
    }
}
