package org.quorate.app.dialog.blueprint;

import java.util.List;
import java.util.Map;
import org.quorate.blueprint.Addition;
import org.quorate.blueprint.Parameter;
import org.quorate.model.Design;

/// Holds an immutable copy of the dialog's choices, and creates their design.
sealed interface DesignRequest permits BlueprintRequest, TemplateRequest {

    List<Parameter> parameters();

    Map<String, String> entered();

    /// Returns the entered values, and the defaults of the other parameters.
    Map<String, String> values();

    /// @throws IllegalArgumentException if a value is unusable
    Addition result();

    /// Returns the parameters that still have a placeholder.
    default List<Parameter> examples() {
        return List.of();
    }

    default boolean isAdding() {
        return false;
    }

    default Design before() {
        return Design.EMPTY;
    }
}
