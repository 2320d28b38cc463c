package org.quorate.app.dialog.blueprint;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.blueprint.Addition;
import org.quorate.blueprint.Combination;
import org.quorate.blueprint.ExistingCluster;
import org.quorate.blueprint.Parameter;
import org.quorate.model.Design;

/// Creates a cluster for a workload, or adds the workload to a design.
///
/// @param existing empty for a new cluster
record BlueprintRequest(Combination combination, Map<String, String> entered, Optional<ExistingCluster> existing)
        implements DesignRequest {

    @Override
    public List<Parameter> parameters() {
        return combination.parameters(isAdding());
    }

    @Override
    public Map<String, String> values() {
        return combination.values(entered, existing);
    }

    @Override
    public List<Parameter> examples() {
        return combination.examples(entered, isAdding());
    }

    @Override
    public boolean isAdding() {
        return existing.isPresent();
    }

    @Override
    public Design before() {
        return existing.map(ExistingCluster::design).orElse(Design.EMPTY);
    }

    @Override
    public Addition result() {
        return existing.map(open -> combination.addTo(open, entered)).orElseGet(() -> combination.create(entered));
    }
}
