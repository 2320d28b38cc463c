package org.quorate.analysis.fencing.effect;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;

/// Decides whether the design shows two disks to be different. One disk has many paths, so different paths alone prove nothing.
final class DiskIdentity {

    /// The naming schemes that give a disk one name. The groups are the scheme and the disk; a partition may follow.
    private static final List<Pattern> SCHEMES = List.of(
            Pattern.compile("(/dev/disk/by-id/(?:wwn-|scsi-3|dm-uuid-mpath-|nvme-eui\\.|))([^-/]+)(?:-part\\d+)?"),
            Pattern.compile("(/dev/mapper/3)(\\p{XDigit}{16}|\\p{XDigit}{32})(?:(?:-part|p)\\d+)?"),
            Pattern.compile("(/dev/(?:mapper/mpath|sd|vd|xvd))([a-z]+?)(?:(?:-part|p)?\\d+)?"));

    private final List<SharedVolume> volumes;

    DiskIdentity(Topology topology) {
        volumes = SharedVolume.in(topology);
    }

    boolean differs(String path, WrittenVolume written) {
        Optional<SharedVolume> listed = volumeAt(path);
        if (written instanceof WrittenVolume.OnStorage(SharedStorage storage)) {
            return listed.isPresent() && !listed.get().copies().contains(storage.id());
        }
        return written.device().map(device -> differ(path, device)).orElse(listed.isPresent());
    }

    boolean differ(String one, String other) {
        Optional<SharedVolume> first = volumeAt(one);
        Optional<SharedVolume> second = volumeAt(other);
        if (first.isPresent() && second.isPresent()) {
            return !first.equals(second);
        }
        for (Pattern scheme : SCHEMES) {
            Matcher left = scheme.matcher(one);
            Matcher right = scheme.matcher(other);
            if (left.matches() && right.matches() && left.group(1).equals(right.group(1))) {
                return !left.group(2).equalsIgnoreCase(right.group(2));
            }
        }
        return false;
    }

    private Optional<SharedVolume> volumeAt(String path) {
        return volumes.stream().filter(volume -> volume.holds(path)).findFirst();
    }
}
