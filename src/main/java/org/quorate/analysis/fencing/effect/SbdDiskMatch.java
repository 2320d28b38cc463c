package org.quorate.analysis.fencing.effect;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.model.Sbd;

/// Compares the disks that an SBD fence device writes to with those that sbd reads.
///
/// Source: sbd(8); fence-agents agents/sbd (`generate_sbd_command`)
///
/// @param common the number of written disks that sbd reads, or may read under another path
public record SbdDiskMatch(List<String> written, List<String> read, int common) {

    /// Empty unless the design states both lists.
    public static Optional<SbdDiskMatch> of(Facts facts, FenceDevice device) {
        return facts.keep(Kept.class, device.name(), () -> new Kept(compare(facts, device))).match();
    }

    private record Kept(Optional<SbdDiskMatch> match) {}

    private static Optional<SbdDiskMatch> compare(Facts facts, FenceDevice device) {
        List<String> written = SbdFacts.disks(device.primitive()).distinct().toList();
        List<String> read = facts.topology().cluster().sbd().map(Sbd::disks).orElse(List.of()).stream().distinct().toList();
        if (written.isEmpty() || read.isEmpty()) {
            return Optional.empty();
        }
        DiskIdentity identity = new DiskIdentity(facts.topology());
        long common = written.stream().filter(disk -> !read.stream().allMatch(other -> identity.differ(disk, other))).count();
        return Optional.of(new SbdDiskMatch(written, read, (int) Math.min(common, read.size())));
    }

    public boolean isDisjoint() {
        return common == 0;
    }

    /// Whether a node can read enough disks to stay up, and none of those to which a message was written with success.
    public boolean canMiss() {
        int certainlyWritten = Math.max(0, written.size() / 2 + 1 - (written.size() - common));
        int neededToStayUp = read.size() > 2 ? read.size() / 2 + 1 : 1;
        return read.size() - certainlyWritten >= neededToStayUp;
    }

    public boolean isComplete() {
        return common == read.size() && common == written.size();
    }
}
