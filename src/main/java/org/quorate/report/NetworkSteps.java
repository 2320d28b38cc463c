package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.report.AcceptanceTest.Deed;
import org.quorate.report.PacketFilter.Rule;
import org.quorate.simulate.whatif.event.Event;

/// The steps of an acceptance test that change corosync's connections: the rules of [PacketFilter], with instructions for the tester.
final class NetworkSteps {
    private final PacketFilter filter;

    NetworkSteps(Facts facts) {
        filter = new PacketFilter(facts);
    }

    /// A split replaces the one before it. The new rules come first, so that the partitions never meet in between.
    List<Deed> split(Event.Split split, List<Event> earlier) {
        List<Deed> steps = insert(filter.split(split.groups()));
        steps.addAll(join(earlier));
        return steps;
    }

    List<Deed> join(List<Event> earlier) {
        List<Rule> rules = rulesOfLastSplit(earlier);
        List<Deed> steps = new ArrayList<>(rules.stream().map(Rule::delete).toList());
        if (!rules.isEmpty()) {
            steps.addFirst(Deed.byHand("Delete the rules of the earlier split on each node that still has them:"));
        }
        return steps;
    }

    /// A node loses its rules when it restarts, but the prediction assumes that a split lasts until it is ended.
    List<Deed> afterRestart(String node, List<Event> earlier) {
        List<Deed> steps =
                new ArrayList<>(rulesOfLastSplit(earlier).stream().filter(rule -> rule.node().equals(node)).map(Rule::insert).toList());
        if (!steps.isEmpty()) {
            steps.addFirst(Deed.byHand("The network is still split. Add the rules again before Corosync starts on %s:".formatted(node)));
        }
        return steps;
    }

    List<Deed> cutLink(String node, int link) {
        List<Deed> steps = insert(filter.cutLink(node, link));
        steps.addFirst(Deed.byHand("Only if corosync-cfgtool -s shows all links of the node as connected:"));
        return steps;
    }

    List<Deed> restoreLink(String node, int link) {
        List<Deed> steps = new ArrayList<>(filter.cutLink(node, link).stream().map(Rule::delete).toList());
        steps.add(Deed.byHand("Wait until corosync-cfgtool -s shows that the link works again."));
        return steps;
    }

    private List<Rule> rulesOfLastSplit(List<Event> earlier) {
        return earlier.reversed().stream().filter(event -> event instanceof Event.Split || event instanceof Event.Join).findFirst()
                .map(event -> event instanceof Event.Split(var groups) ? filter.split(groups) : List.<Rule>of()).orElse(List.of());
    }

    private static List<Deed> insert(List<Rule> rules) {
        List<Deed> steps = new ArrayList<>();
        if (rules.stream().anyMatch(Rule::byName)) {
            steps.add(Deed.byHand("Replace each host name with that node's addresses on all Corosync links. "
                    + "Skip the commands of an IP version that Corosync does not use."));
        }
        if (rules.stream().map(Rule::node).distinct().count() > 1) {
            steps.add(Deed.byHand("Run the commands on all these nodes within one second, for example from synchronised terminals. "
                    + "A longer delay creates other partitions first."));
        }
        rules.stream().map(Rule::insert).forEach(steps::add);
        return steps;
    }
}
