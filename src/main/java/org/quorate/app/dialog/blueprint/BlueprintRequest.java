package org.quorate.app.dialog.blueprint;

import java.util.Map;
import java.util.Optional;
import org.quorate.blueprint.Addition;
import org.quorate.blueprint.Combination;
import org.quorate.blueprint.ExistingCluster;
import org.quorate.model.Design;

/// An immutable copy of the dialog's choices.
///
/// @param existing empty for a new cluster
record BlueprintRequest(Combination combination, Map<String, String> entered, Optional<ExistingCluster> existing) {

    Design before() {
        return existing.map(ExistingCluster::design).orElse(Design.EMPTY);
    }

    /// @throws BlueprintException if a value is unusable
    Addition result() {
        return existing.map(open -> combination.addTo(open, entered)).orElseGet(() -> combination.create(entered));
    }
}
