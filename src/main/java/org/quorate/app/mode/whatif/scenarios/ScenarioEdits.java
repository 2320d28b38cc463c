package org.quorate.app.mode.whatif.scenarios;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;

/// Saves what is tried as a scenario of the design, and changes those that it has. Undo takes each back.
public final class ScenarioEdits {

    private final DesignSession session;
    private final Playthrough playthrough;
    private final Dialogs dialogs;

    public ScenarioEdits(DesignSession session, Playthrough playthrough, Dialogs dialogs) {
        this.session = session;
        this.playthrough = playthrough;
        this.dialogs = dialogs;
    }

    public boolean isPossible() {
        return !playthrough.outcomes().isEmpty();
    }

    public void ask() {
        if (!isPossible()) {
            return;
        }
        if (playthrough.isFromNow()) {
            dialogs.tell("Cannot save this simulation as a scenario.", "A scenario begins with all nodes up. Choose All nodes up in the status bar.");
            return;
        }
        dialogs.ask("Save as scenario", "Scenario name", "Save").map(String::strip).filter(name -> !name.isEmpty()).ifPresent(name -> {
            Scenario scenario = scenario(name);
            session.commit(Edit.of("Save scenario " + name, design -> {
                List<Scenario> all = new ArrayList<>(design.scenarios().stream().filter(each -> !each.name().equals(name)).toList());
                all.add(scenario);
                return design.withScenarios(all);
            }));
        });
    }

    /// Makes what came of a scenario what it expects.
    void expect(Scenario scenario, Outcome last) {
        Scenario next = new Scenario(scenario.name(), scenario.description(), scenario.steps(), expected(last));
        session.commit(Edit.of("Update expected result of %s".formatted(scenario.name()),
                design -> design.withScenarios(design.scenarios().stream().map(each -> each.equals(scenario) ? next : each).toList())));
    }

    void delete(Scenario scenario) {
        session.commit(Edit.of("Delete scenario " + scenario.name(),
                design -> design.withScenarios(design.scenarios().stream().filter(each -> !each.equals(scenario)).toList())));
    }

    private Scenario scenario(String name) {
        return new Scenario(name, "", playthrough.instants().stream().map(events -> events.stream().map(playthrough.engine().words()::of).toList()).toList(),
                expected(playthrough.outcomes().getLast()));
    }

    /// What was predicted; of what moves only that it runs, since where is often a matter of taste. Fence devices are no services.
    private Scenario.Expectation expected(Outcome last) {
        Set<String> devices = session.design().topology().fenceDevices().map(Primitive::name).collect(Collectors.toSet());
        List<Fate> services = last.fates().stream().filter(fate -> !devices.contains(fate.resource())).toList();
        Map<String, String> runs = new LinkedHashMap<>();
        services.stream().filter(fate -> fate.to().isPresent() && (fate.turn() == Turn.MOVED || fate.turn() == Turn.RESTARTED))
                .forEach(fate -> runs.put(fate.instance(), Scenario.Expectation.ANY));
        return new Scenario.Expectation(Optional.of(last.isQuorate()), runs, last.lost().stream().filter(services::contains).map(Fate::instance).toList(),
                last.fenced().stream().filter(FencingOutcome::possible).map(FencingOutcome::node).toList(),
                last.fenced().stream().filter(each -> !each.possible()).map(FencingOutcome::node).toList());
    }
}
