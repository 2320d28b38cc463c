package org.quorate.app.mode.compare;

import java.util.Map;
import java.util.Optional;
import org.quorate.app.files.Opened;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.Places;
import org.quorate.designfile.yaml.Place;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey.Type;
import org.quorate.export.change.ValueChange;
import org.quorate.finding.UnusableFileException;

/// A design with the lines of its file, as it is or would be saved, that say what differs.
///
/// @param places empty: it cannot be saved as it is
record FileLines(Opened file, Optional<Places> places) {

    /// of the settings that belong to no element
    private static final Map<Type, String> SETTINGS = Map.of(Type.PROPERTIES, "properties", Type.RESOURCE_DEFAULTS, "resourceDefaults",
            Type.OPERATION_DEFAULTS, "operationDefaults", Type.COROSYNC, "corosync", Type.SBD, "sbd");

    static FileLines of(Opened file) {
        try {
            return new FileLines(file, Optional.of(DesignText.parse("", file.text()).places()));
        } catch (UnusableFileException unfinished) {
            return new FileLines(file, Optional.empty());
        }
    }

    /// @param value of the object; where it has no line of its own, the object's counts
    Optional<Integer> of(ObjectChange change, Optional<ValueChange> value) {
        String key = value.map(each -> each.key().option()).orElse("");
        return places.flatMap(all -> change.element().isPresent() ? all.of(change.element().get(), key)
                : Optional.ofNullable(SETTINGS.get(change.key().type())).flatMap(setting -> all.ofSetting(setting, key)))
                .map(Place::line);
    }
}
