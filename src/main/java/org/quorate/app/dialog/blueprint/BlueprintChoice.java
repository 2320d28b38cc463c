package org.quorate.app.dialog.blueprint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.blueprint.Combination;
import org.quorate.blueprint.Distributions;
import org.quorate.blueprint.ExistingCluster;
import org.quorate.blueprint.Parameter;
import org.quorate.model.DistributionDefaults;
import org.quorate.template.Template;
import org.quorate.template.Templates;

/// Holds the choices in the dialog. Entered values survive a change of workload or platform.
final class BlueprintChoice {

    private final Blueprints blueprints;
    private final Optional<ExistingCluster> existing;
    private final Map<String, String> entered = new HashMap<>();
    /// Each template has its own numbers: its `nodes` is a count with its own limits, not a list of names.
    private final Map<Template, Map<String, String>> counts = new HashMap<>();
    private final List<Starter> starters;
    private Starter starter;
    private Optional<Blueprint> wantedPlatform = Optional.empty();
    private boolean adding;

    /// @param existing the open design, if a workload can be added to it
    BlueprintChoice(Blueprints blueprints, Optional<ExistingCluster> existing) {
        this.blueprints = blueprints;
        this.existing = existing;
        starters = Stream.<Starter>concat(Templates.all().stream().map(Starter.OfTemplate::of),
                blueprints.all(Blueprint.Kind.WORKLOAD).stream().map(Starter.OfWorkload::new)).toList();
        starter = starters.getFirst();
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
        if (!offered().contains(starter)) {
            starter = offered().getFirst();
        }
    }

    /// A template cannot be added to a design.
    List<Starter> offered() {
        return starters.stream().filter(each -> !adding || each instanceof Starter.OfWorkload).toList();
    }

    Starter starter() {
        return starter;
    }

    void setStarter(Starter chosen) {
        starter = chosen;
    }

    Optional<Blueprint> platform(Blueprint workload) {
        return designPlatform().or(() -> wantedPlatform.filter(wanted -> workload.refusal(wanted).isEmpty()))
                .or(() -> blueprints.platforms(workload).stream().findFirst());
    }

    void setPlatform(Blueprint chosen) {
        wantedPlatform = Optional.of(chosen);
    }

    /// Returns the reason why a platform cannot be chosen.
    Optional<String> refusal(Blueprint workload, Blueprint platform) {
        return designPlatform().filter(own -> !own.equals(platform)).map(own -> "The design's platform is " + own.title() + ".")
                .or(() -> workload.refusal(platform).map(_ -> "Not all platforms are supported. " + workload.content().otherPlatforms()));
    }

    /// An empty value restores the default, except that an empty distribution is "not specified".
    void enter(String parameter, String value) {
        boolean isDistribution = parameter.equals(Distributions.PARAMETER);
        Map<String, String> values = starter instanceof Starter.OfTemplate card && !isDistribution ? countsOf(card.template()) : entered;
        if (value.isBlank() && !isDistribution) {
            values.remove(parameter);
        } else {
            values.put(parameter, value);
        }
    }

    private Map<String, String> countsOf(Template template) {
        return counts.computeIfAbsent(template, _ -> new HashMap<>());
    }

    /// @throws BlueprintException if the workload and the platform do not combine
    DesignRequest request() {
        return switch (starter) {
            case Starter.OfTemplate card -> request(card.template());
            case Starter.OfWorkload card -> request(card.workload());
        };
    }

    private TemplateRequest request(Template template) {
        Map<String, String> values = new HashMap<>(countsOf(template));
        values.put(Distributions.PARAMETER, entered.getOrDefault(Distributions.PARAMETER, DistributionDefaults.defaultId()));
        return new TemplateRequest(template, Map.copyOf(values));
    }

    private BlueprintRequest request(Blueprint workload) {
        Combination combination = blueprints.combine(workload, platform(workload).map(Blueprint::name));
        Map<String, String> values = new HashMap<>(entered);
        values.keySet().retainAll(combination.parameters(adding).stream().map(Parameter::name).toList());
        return new BlueprintRequest(combination, Map.copyOf(values), existing.filter(_ -> adding));
    }

    private Optional<Blueprint> designPlatform() {
        return existing.filter(_ -> adding).flatMap(open -> blueprints.platformOf(open.facts()));
    }
}
