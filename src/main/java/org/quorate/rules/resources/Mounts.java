package org.quorate.rules.resources;

import java.util.Set;
import org.quorate.model.Primitive;

/// The kinds of file systems that resources mount.
final class Mounts {

    private static final Set<String> LOCAL = Set.of("ext2", "ext3", "ext4", "xfs", "btrfs");
    private static final Set<String> SHARED = Set.of("gfs2", "ocfs2");

    private Mounts() {
    }

    /// Whether it mounts one that only one node may have at a time.
    static boolean isLocal(Primitive primitive) {
        return isOf(primitive, LOCAL);
    }

    /// Whether it mounts one that several nodes write on the same disk.
    static boolean isShared(Primitive primitive) {
        return isOf(primitive, SHARED);
    }

    private static boolean isOf(Primitive primitive, Set<String> types) {
        return primitive.agent().type().equals("Filesystem") && primitive.parameter("fstype").filter(types::contains).isPresent();
    }
}
