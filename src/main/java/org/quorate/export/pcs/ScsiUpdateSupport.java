package org.quorate.export.pcs;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.text.DataFile;

/// The versions on which a change relies when it lets pcs update the disks of a fence device without restarts.
///
/// @param pacemaker the exact release
record ScsiUpdateSupport(String pacemaker, String oldestPcs) {

    private static final int RELEASE_NUMBERS = 3;
    private static final int FIRST_PCS_COLUMN = 3;
    private static final List<List<String>> ROWS =
            DataFile.lines(ScsiUpdateSupport.class, "/export/pcs/scsi-device-updates.txt").map(line -> List.of(line.split(" "))).toList();

    /// Returns empty unless the command is known to avoid restarts.
    static Optional<ScsiUpdateSupport> of(ClusterSoftware software, String pcsVersion) {
        PacemakerVersion pacemaker = software.pacemaker();
        if (pacemaker.numbers().size() < RELEASE_NUMBERS || software.usesCrmsh()) {
            return Optional.empty();
        }
        for (List<String> row : ROWS) {
            if (pacemaker.isAtLeast(row.getFirst()) && (row.get(1).equals("-") || pacemaker.isBefore(row.get(1)))) {
                return row.stream().skip(FIRST_PCS_COLUMN).filter(oldest -> isSuitable(pcsVersion, oldest, row.get(2).equals("yes")))
                        .findFirst().map(oldest -> new ScsiUpdateSupport(pacemaker.toString(), oldest));
            }
        }
        return Optional.empty();
    }

    private static boolean isSuitable(String pcs, String oldest, boolean acceptsUnstated) {
        int lastDot = oldest.lastIndexOf('.');
        Matcher sameSeries = Pattern.compile("\\D*" + Pattern.quote(oldest.substring(0, lastDot)) + "(?:\\.(\\d{1,4}))?\\b").matcher(pcs);
        if (!sameSeries.lookingAt()) {
            return false;
        }
        String release = sameSeries.group(1);
        return release == null ? acceptsUnstated : Integer.parseInt(release) >= Integer.parseInt(oldest.substring(lastDot + 1));
    }
}
