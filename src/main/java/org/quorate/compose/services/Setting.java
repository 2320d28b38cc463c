package org.quorate.compose.services;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.model.edit.Edit;

/// One value of the selected resources, as a control shows and changes it.
///
/// @param attribute the name in the CIB, such as `with-rsc-role`
/// @param value     empty: the resources have different values
/// @param options   the values to choose from
/// @param writing   creates the edit for a new value; throws `IllegalArgumentException` with a sentence if the value is invalid
public record Setting(String attribute, Optional<String> value, Supplier<List<String>> options, Function<String, Edit> writing) {

    /// The value that all resources have, if they agree.
    static <T> Optional<T> common(Stream<T> values) {
        List<T> distinct = values.distinct().limit(2).toList();
        return distinct.size() == 1 ? Optional.of(distinct.getFirst()) : Optional.empty();
    }

    /// Returns the edit that sets a value. Choosing the present value keeps its spelling, and does not write a default.
    public Edit change(String newValue) {
        return value.equals(Optional.of(newValue)) ? Edit.of("Keep " + attribute, design -> design) : writing.apply(newValue);
    }
}
