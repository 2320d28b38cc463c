package org.quorate.lab;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;

/// Describes a design's lab before it starts: whether it can run, its cost, and what it leaves out.
public record LabPlan(Design design, Facts facts) {

    /// A number of nodes.
    ///
    /// @param otherNodes remote and guest nodes
    public record Size(int clusterNodes, int otherNodes) {

        public static final Size LIMIT = new Size(5, 20);

        public boolean exceeds(Size limit) {
            return clusterNodes > limit.clusterNodes || otherNodes > limit.otherNodes;
        }
    }

    /// A rough estimate.
    ///
    /// @param cpuSeconds until the cluster has started
    public record Cost(long mebibytes, long cpuSeconds) {

        public String text() {
            return "about %d MiB of memory and %d s of CPU time to start".formatted(mebibytes, cpuSeconds);
        }
    }

    public static LabPlan of(Design design) {
        return new LabPlan(design, Facts.of(design.topology()));
    }

    /// Checks this computer. It starts a process, so a window calls it in the background.
    public Optional<Unavailable> unavailable() {
        return Computer.local().unavailable(facts);
    }

    public Size size() {
        return new Size(facts.nodes().clusterNodes().size(), facts.remotes().size());
    }

    /// Every cluster node probes every resource, and processes the results of all others.
    public Cost cost() {
        long members = size().clusterNodes();
        long others = size().otherNodes();
        long resources = facts.topology().all(Primitive.class).count();
        return new Cost(members * (125 + resources / 2) + 3 * others, 4 * members + others / 2 + members * members * resources / 35);
    }

    /// Returns the reason why no lab is started for this design, in whole sentences.
    public Optional<String> refusal(Size limit) {
        Size size = size();
        if (size.clusterNodes() == 0) {
            return Optional.of("The design has no cluster node. Add at least one.");
        }
        if (size.exceeds(limit)) {
            return Optional.of("The design has %s and %s; the lab's limit is %d and %d. It would need %s.".formatted(
                    Count.of(size.clusterNodes(), "cluster node"), Count.of(size.otherNodes(), "other node"), limit.clusterNodes(),
                    limit.otherNodes(), cost().text()));
        }
        return LabMachine.of(facts).stream()
                .flatMap(each -> Stream.concat(Stream.of(each.name()), each.addresses().stream().map(LabMachine.Address::written)))
                .filter(name -> !name.matches("\\w[\\w.:-]*")).findFirst()
                .map("The lab cannot use '%s' as a host name or address. Use letters, digits, dots and hyphens."::formatted);
    }

    /// Returns the reason why the lab cannot apply an event.
    public Optional<String> unsupported(Event event) {
        return EventEffects.unsupported(facts, event);
    }

    /// Lists the parts of the design that the lab cannot run.
    public List<Omission> omissions() {
        return Stream.of(Omission.values()).filter(each -> each.appliesTo(facts)).toList();
    }
}
