package org.quorate.model;

import java.util.List;

/// A whole design, which is one cluster: what a file holds. Meaning, picture, settings and scenarios are apart, so that a change of
/// one is seen not to touch the others (by identity).
public record Design(Info info, Topology topology, Diagram diagram, Settings settings, List<Scenario> scenarios, List<ServiceGoal> goals) {

    public static final Design EMPTY = new Design(Info.EMPTY, Topology.EMPTY, Diagram.EMPTY, Settings.DEFAULT, List.of(), List.of());

    public Design {
        topology = topology.withTarget(new TargetVersions(info.pacemaker(), info.pcs()));
        scenarios = List.copyOf(scenarios);
        goals = List.copyOf(goals);
    }

    /// Returns a design with a topology and its target versions, on which edits can be tried.
    public static Design of(Topology topology) {
        return EMPTY.withTarget(topology.target()).withTopology(topology);
    }

    public Design withTarget(TargetVersions target) {
        return withInfo(
                new Info(info.title(), info.author(), info.revision(), info.notes(), info.listedTasks(), target.pacemaker(), target.pcs()));
    }

    /// What people call it: its own title, else the cluster's name; blank when it has neither.
    public String title() {
        return info.title().isBlank() ? topology.cluster().name() : info.title();
    }

    /// Whether a goal or an intention requires something of the services.
    public boolean hasGoals() {
        Intentions intentions = topology.intentions();
        return !goals.isEmpty() || intentions.survive().orElse(0) > 0 || intentions.failOver().isPresent() || intentions.siteFailOver();
    }

    public Design withInfo(Info newInfo) {
        return new Design(newInfo, topology, diagram, settings, scenarios, goals);
    }

    public Design withTopology(Topology newTopology) {
        return new Design(info, newTopology, diagram, settings, scenarios, goals);
    }

    public Design withDiagram(Diagram newDiagram) {
        return new Design(info, topology, newDiagram, settings, scenarios, goals);
    }

    public Design withSettings(Settings newSettings) {
        return new Design(info, topology, diagram, newSettings, scenarios, goals);
    }

    public Design withScenarios(List<Scenario> newScenarios) {
        return new Design(info, topology, diagram, settings, newScenarios, goals);
    }

    public Design withGoals(List<ServiceGoal> newGoals) {
        return new Design(info, topology, diagram, settings, scenarios, newGoals);
    }
}
