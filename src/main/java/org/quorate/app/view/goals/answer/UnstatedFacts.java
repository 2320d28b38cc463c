package org.quorate.app.view.goals.answer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.search.MissingSizes;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Finds the first facts to ask for when a cell has no result, and therefore no conditions: for example, in a design without racks.
/// A missed time limit also needs the times of its database, without which no fix can be shown to meet it.
record UnstatedFacts(Facts facts) {

    List<Question> of(List<GoalCell> cells) {
        List<GoalCell> unknown =
                cells.stream().filter(cell -> cell.gap().isPresent() && !cell.isCutShort() && !cell.isConditional()).toList();
        Set<Question> questions = new LinkedHashSet<>();
        unknown.stream().map(GoalCell::kind).distinct().flatMap(this::ofKind).forEach(questions::add);
        cells.stream().flatMap(this::times).forEach(questions::add);
        return List.copyOf(questions);
    }

    /// Asks for the sizes without which the VMs are assumed to fit.
    List<Question> capacities() {
        return MissingSizes.of(facts).objects().stream().map(each -> question(MissingFact.CAPACITY, Part.of(each.id()))).toList();
    }

    private Stream<Question> times(GoalCell cell) {
        boolean isPartial = cell.worst().flatMap(trial -> trial.effect().downtime()).filter(Downtime::isPartial).isPresent();
        boolean missesLimit = cell.is(GoalVerdict.NOT_MET) && cell.requirement().flatMap(Requirement::within).isPresent();
        return facts.resources().primitives(cell.service().resource()).filter(each -> facts.agent(each).is(AgentTrait.DATABASE))
                .filter(each -> isPartial || (missesLimit && each.times().start().isEmpty()))
                .map(each -> question(MissingFact.TIMES, Part.of(each.id())));
    }

    private Stream<Question> ofKind(FailureKind kind) {
        if (kind == FailureKind.STORAGE) {
            return StorageUse.of(facts).unlinked().stream().map(each -> question(MissingFact.VOLUME, Part.of(each.id())));
        }
        if (kind == FailureKind.RETURN) {
            return ofKind(FailureKind.HOST);
        }
        return kind == FailureKind.CRASH || kind == FailureKind.NODES || kind == FailureKind.COLD_START ? Stream.empty()
                : facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).flatMap(node -> ofNode(node, kind));
    }

    private Stream<Question> ofNode(Node node, FailureKind kind) {
        Optional<VirtualMachine> vm = facts.topology().find(node.machine(), VirtualMachine.class);
        if (vm.isPresent() && vm.get().host().isEmpty()) {
            boolean isPlaced = vm.get().isInZone() || Endpoints.of(facts).of(node).resource().isPresent();
            return isPlaced ? Stream.empty() : Stream.of(question(MissingFact.HYPERVISOR, Part.of(vm.get().id())));
        }
        if (node.machine().isEmpty()) {
            return kind == FailureKind.HOST ? Stream.empty() : Stream.of(question(MissingFact.MACHINE, Part.of(node.element())));
        }
        return facts.topology().find(vm.flatMap(VirtualMachine::host).or(node::machine), Host.class).stream()
                .flatMap(host -> ofHost(host, kind));
    }

    private Stream<Question> ofHost(Host host, FailureKind kind) {
        Optional<Rack> rack = facts.topology().find(host.place(), Rack.class);
        Stream.Builder<Question> questions = Stream.builder();
        if ((kind == FailureKind.RACK && rack.isEmpty()) || (kind == FailureKind.SITE && host.place().isEmpty())) {
            questions.add(question(MissingFact.PLACE, Part.of(host.id())));
        } else if (kind == FailureKind.SITE) {
            rack.filter(each -> each.site().isEmpty()).ifPresent(each -> questions.add(question(MissingFact.PLACE, Part.of(each.id()))));
        } else if (kind == FailureKind.POWER) {
            if (host.supplies().isEmpty()) {
                questions.add(question(MissingFact.SUPPLY, Part.of(host.id())));
            }
            for (int i = 0; i < host.supplies().size(); i++) {
                if (host.supplies().get(i).source().isEmpty()) {
                    questions.add(question(MissingFact.SUPPLY, Part.supply(host.id(), i + 1)));
                }
            }
        } else if (kind == FailureKind.NETWORK) {
            if (host.ports().isEmpty()) {
                questions.add(question(MissingFact.PORTS, Part.of(host.id())));
            }
            for (int i = 0; i < host.ports().size(); i++) {
                if (host.ports().get(i).through().isEmpty()) {
                    questions.add(question(MissingFact.SWITCH, Part.port(host.id(), i + 1)));
                }
            }
        }
        return questions.build();
    }

    private static Question question(MissingFact fact, Part part) {
        return new Question(fact, part, List.of());
    }
}
