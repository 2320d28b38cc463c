package org.quorate.analysis.fencing.effect;

import java.util.Optional;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.model.SharedStorage;

/// Something that a resource writes to.
public sealed interface WrittenVolume {

    /// Returns its name in a sentence.
    String name();

    /// Returns the path by which a fence device can list it.
    default Optional<String> device() {
        return Optional.empty();
    }

    /// A volume of the design.
    record Listed(SharedVolume volume) implements WrittenVolume {
        @Override
        public String name() {
            return device().orElse("volume " + volume.lun().name());
        }

        @Override
        public Optional<String> device() {
            return volume.lun().device();
        }
    }

    /// A device that is no volume of the design.
    record Unlisted(String name) implements WrittenVolume {
        @Override
        public Optional<String> device() {
            return Optional.of(name);
        }
    }

    /// An unknown volume of a storage.
    record OnStorage(SharedStorage storage) implements WrittenVolume {
        @Override
        public String name() {
            return "the disks on " + storage.name();
        }
    }

    /// A file share or a replicated disk.
    record OverNetwork(String name) implements WrittenVolume {}
}
