package org.quorate.rules.nodes;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.text.DataFile;

/// The cluster nodes that a version of Pacemaker Remote expects, from `remote-versions.txt`.
final class RemoteVersions {

    private static final List<List<String>> ROWS =
            DataFile.lines(RemoteVersions.class, "/remote-versions.txt").map(line -> List.of(line.strip().split("\\s+"))).toList();

    private RemoteVersions() {
    }

    /// Returns the oldest release of the cluster nodes that Pacemaker supports with this remote version, if there is a limit.
    static Optional<String> supportedFrom(PacemakerVersion remote) {
        for (List<String> row : rows("needs")) {
            if (remote.isAtLeast(row.get(1)) && (row.get(2).equals("-") || remote.isBefore(row.get(2)))) {
                return Optional.of(row.get(3));
            }
        }
        return Optional.empty();
    }

    /// Returns the first release of the newest protocol that this version is known to have.
    static Optional<String> sameProtocolFrom(PacemakerVersion remote) {
        return rows("protocol").reversed().stream().map(row -> row.get(2)).filter(remote::isAtLeast).findFirst();
    }

    private static List<List<String>> rows(String kind) {
        return ROWS.stream().filter(row -> row.getFirst().equals(kind)).toList();
    }
}
