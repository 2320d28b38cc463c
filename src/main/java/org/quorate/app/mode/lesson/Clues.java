package org.quorate.app.mode.lesson;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.votes.Totem;
import org.quorate.analysis.votes.Votes;
import org.quorate.app.widget.words.Summary;
import org.quorate.lesson.Fact;
import org.quorate.lesson.Prediction;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Lists the settings on which the answer to a question depends. The diagram omits most of them, and the inspector is closed during a
/// question. The kind of question selects them, so an author cannot forget one.
final class Clues {

    /// In a design with more nodes, a topic lists only those that the failure affects.
    private static final int MOST_LINES = 6;
    private static final int MOST_NAMES = 5;

    private final Facts facts;
    private final Outcome outcome;

    /// Settings under one heading.
    record Topic(String heading, List<String> lines) {}

    private Clues(Prediction prediction) {
        facts = prediction.facts();
        outcome = prediction.outcome();
    }

    static List<Topic> of(Fact asked, Prediction prediction) {
        Clues clues = new Clues(prediction);
        List<Topic> topics = switch (asked.kind()) {
            case QUORATE, VOTES, NEEDED, GOES_ON -> List.of(clues.votes(), clues.power());
            case FENCED -> List.of(clues.fencing(), clues.power(), clues.votes());
            case UNFENCEABLE -> List.of(clues.fencing(), clues.power());
            case RUNS -> List.of(clues.placement(asked.resource()), clues.fencing(), clues.power(), clues.votes());
            case NOTICED -> List.of(clues.timeouts());
            case SETTLED -> List.of(clues.timeouts(), clues.fencing(), clues.power());
            case ORDER -> List.of();
        };
        return topics.stream().filter(topic -> !topic.lines().isEmpty()).toList();
    }

    private Topic votes() {
        Votes votes = facts.votes();
        Map<String, String> byNode = new LinkedHashMap<>();
        votes.nodes().forEach((node, count) -> byNode.put(node, Count.of(count, "vote") + " per node"));
        List<String> lines = merged(byNode);
        facts.topology().quorumDevice().ifPresent(device -> lines.add("Quorum device %s%s: %s".formatted(device.name(),
                device.place().map(place -> ", located on " + name(place)).orElse(""), Count.of(votes.device(), "vote"))));
        Map<String, String> options = new LinkedHashMap<>(facts.topology().cluster().corosync().quorum());
        if (votes.twoNode()) {
            options.put("two_node", "1");
        }
        facts.topology().cluster().property("no-quorum-policy").ifPresent(policy -> options.put("no-quorum-policy", policy));
        options.forEach((option, value) -> lines.add(option + "=" + value));
        return new Topic("Votes", lines);
    }

    /// Is empty if no node fails or loses contact.
    private Topic fencing() {
        if (!facts.fencing().isEnabled()) {
            return new Topic("Fence devices", List.of("Fencing is disabled"));
        }
        List<String> lost = outcome.fenced().stream().map(FencingOutcome::node).toList();
        List<Node> nodes = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        Map<String, String> byNode = new LinkedHashMap<>();
        for (Node node : nodes) {
            if (lost.contains(node.name()) || (!lost.isEmpty() && nodes.size() <= MOST_LINES)) {
                byNode.put(node.name(), fencing(node));
            }
        }
        return new Topic("Fence devices", merged(byNode));
    }

    private String fencing(Node node) {
        List<String> levels = new ArrayList<>();
        facts.fencing().steps(node.name()).forEach(step -> levels.add(String.join(" and ", step.devices())));
        if (levels.isEmpty()) {
            return facts.fencing().isByWatchdog(node) ? "watchdog" : "no fencing";
        }
        return String.join(", then ", levels);
    }

    /// Is empty unless a power source fails.
    private Topic power() {
        List<ElementId> failed = outcome.dead().stream().flatMap(death -> facts.topology().find(death.part().element()).stream())
                .filter(element -> element instanceof PowerFeed || element instanceof Pdu).map(Element::id).toList();
        Map<String, String> byEquipment = new LinkedHashMap<>();
        for (Equipment equipment : facts.topology().all(Equipment.class).toList()) {
            List<ElementId> sources = equipment.supplies().stream().flatMap(supply -> supply.source().stream()).distinct().toList();
            if (sources.stream().anyMatch(failed::contains)) {
                String names = Names.listed(sources.stream().map(this::name).toList());
                byEquipment.put(equipment.name(), sources.size() == 1 ? "only " + names : names);
            }
        }
        return new Topic("Power sources", merged(byEquipment));
    }

    private Topic placement(String name) {
        List<String> lines = new ArrayList<>();
        for (Resource resource : facts.resources().find(name).stream().toList()) {
            List<Primitive> members = facts.resources().primitives(facts.resources().outermost(resource)).toList();
            List<String> own = facts.resources().primitives(resource).map(Primitive::name).toList();
            List<String> before = outcome.fates().stream().filter(fate -> own.contains(fate.resource()))
                    .flatMap(fate -> fate.from().stream()).distinct().toList();
            lines.add("Before the failure: " + (before.isEmpty() ? "stopped" : "on " + Names.listed(before, MOST_NAMES)));
            if (members.size() > 1) {
                lines.add("In one group: " + Names.listed(members.stream().map(Primitive::name).toList(), MOST_NAMES));
            }
            members.forEach(member -> StorageUse.of(facts).volume(member)
                    .ifPresent(volume -> lines.add("%s is stored on %s".formatted(member.name(), volume.storage().name()))));
            facts.locations().of(resource).forEach(location -> lines.add(Summary.of(location)
                    + location.discovery().map(discovery -> ", discovery " + discovery).orElse("")));
            facts.colocations().bonds(resource).forEach(bond -> lines.add(Summary.of(bond.constraint())));
        }
        return new Topic("Placement of " + name, lines);
    }

    private Topic timeouts() {
        Totem totem = facts.totem();
        List<String> lines = new ArrayList<>();
        lines.add("Token timeout: %s, plus %s for each cluster node after the first two".formatted(seconds(totem.token()),
                seconds(totem.coefficient())));
        lines.add("Cluster nodes: " + facts.nodes().clusterNodes().size());
        lines.add("Consensus timeout, which follows it: "
                + (totem.consensusWritten() ? seconds(totem.consensus()) : "1.2 times the token timeout"));
        Map<String, String> byNode = new LinkedHashMap<>();
        for (FencingOutcome lost : outcome.fenced()) {
            facts.topology().find(lost.element(), Primitive.class).filter(facts::isRemoteConnection)
                    .ifPresent(connection -> byNode.put(lost.node(), monitors(connection)));
        }
        lines.addAll(merged(byNode));
        return new Topic("Timeouts", lines);
    }

    private static String monitors(Primitive connection) {
        String monitors = connection.operations().stream().filter(operation -> operation.name().equals("monitor"))
                .map(monitor -> Stream.of("monitor every " + monitor.interval(), Summary.of(monitor.options()))
                        .filter(part -> !part.isEmpty()).collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; "));
        return monitors.isEmpty() ? "no monitor" : monitors;
    }

    /// Returns one line for all objects with the same value.
    private static List<String> merged(Map<String, String> values) {
        Map<String, List<String>> alike = new LinkedHashMap<>();
        values.forEach((name, value) -> alike.computeIfAbsent(value, _ -> new ArrayList<>()).add(name));
        List<String> lines = new ArrayList<>();
        alike.forEach((value, names) -> lines.add(Names.listed(names, MOST_NAMES) + ": " + value));
        return lines;
    }

    private String name(ElementId element) {
        return facts.topology().find(element).map(Element::name).orElse(element.value());
    }

    private static String seconds(int millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + " s";
    }
}
