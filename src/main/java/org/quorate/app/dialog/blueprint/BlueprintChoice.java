package org.quorate.app.dialog.blueprint;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.blueprint.Combination;
import org.quorate.blueprint.Distributions;
import org.quorate.blueprint.ExistingCluster;
import org.quorate.blueprint.Parameter;

/// Holds the choices in the dialog. Entered values survive a change of workload or platform.
final class BlueprintChoice {

    private final Blueprints blueprints;
    private final Optional<ExistingCluster> existing;
    private final Map<String, String> entered = new HashMap<>();
    private Blueprint workload;
    private Optional<Blueprint> wantedPlatform = Optional.empty();
    private boolean adding;

    /// @param existing the open design, if a workload can be added to it
    BlueprintChoice(Blueprints blueprints, Optional<ExistingCluster> existing) {
        this.blueprints = blueprints;
        this.existing = existing;
        workload = blueprints.all(Blueprint.Kind.WORKLOAD).getFirst();
    }

    Blueprints blueprints() {
        return blueprints;
    }

    boolean canAdd() {
        return existing.isPresent();
    }

    boolean isAdding() {
        return adding;
    }

    void setAdding(boolean wanted) {
        adding = wanted && canAdd();
    }

    Blueprint workload() {
        return workload;
    }

    void setWorkload(Blueprint chosen) {
        workload = chosen;
    }

    Optional<Blueprint> platform() {
        return designPlatform().or(() -> wantedPlatform.filter(wanted -> workload.refusal(wanted).isEmpty()))
                .or(() -> blueprints.platforms(workload).stream().findFirst());
    }

    void setPlatform(Blueprint chosen) {
        wantedPlatform = Optional.of(chosen);
    }

    /// Returns the reason why a platform cannot be chosen.
    Optional<String> refusal(Blueprint platform) {
        return designPlatform().filter(own -> !own.equals(platform)).map(own -> "The design's platform is " + own.title() + ".")
                .or(() -> workload.refusal(platform).map(_ -> "Not all platforms are supported. " + workload.content().otherPlatforms()));
    }

    /// An empty value restores the default, except that an empty distribution is "not specified".
    void enter(String parameter, String value) {
        if (value.isBlank() && !parameter.equals(Distributions.PARAMETER)) {
            entered.remove(parameter);
        } else {
            entered.put(parameter, value);
        }
    }

    /// @throws BlueprintException if the workload and the platform do not combine
    BlueprintRequest request() {
        Combination combination = blueprints.combine(workload, platform().map(Blueprint::name));
        Map<String, String> values = new HashMap<>(entered);
        values.keySet().retainAll(combination.parameters(adding).stream().map(Parameter::name).toList());
        return new BlueprintRequest(combination, Map.copyOf(values), existing.filter(_ -> adding));
    }

    private Optional<Blueprint> designPlatform() {
        return existing.filter(_ -> adding).flatMap(open -> blueprints.platformOf(open.facts()));
    }
}
