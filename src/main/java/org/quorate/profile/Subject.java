package org.quorate.profile;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.analysis.effective.Known;
import org.quorate.model.ElementId;
import org.quorate.model.NvSet;

/// One thing that a house rule judges.
///
/// @param called how findings call it
/// @param facts  the value of each key
/// @param value  the address, if it is one and not a whole object
record Subject(String called, List<ElementId> elements, Function<String, Known<String>> facts, Optional<String> value) {

    Subject(String called, List<ElementId> elements, Function<String, Known<String>> facts) {
        this(called, elements, facts, Optional.empty());
    }

    Known<String> fact(String key) {
        return facts.apply(key);
    }

    static Known<String> known(Optional<String> value) {
        return new Known<>(value, Known.Source.DESIGN);
    }

    /// A secret, and what depends on the node or the time, are set and not known.
    static Known<String> known(List<NvSet> sets, String name) {
        Optional<String> text = NvSet.text(sets, name);
        return text.isEmpty() && NvSet.names(sets, name) ? Known.unknown() : known(text);
    }
}
