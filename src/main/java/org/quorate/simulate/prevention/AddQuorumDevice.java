package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.FailureDomain;
import org.quorate.analysis.Votes;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.NaturalId;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.SbdSetup;
import org.quorate.simulate.prevention.Candidate.Effort;

/// Adds a quorum device at a location without cluster nodes.
///
/// Source: corosync-qdevice(8): `ffsplit` has one vote and is for even numbers of nodes, the votes of `lms` are derived; corosync
/// exec/votequorum.c (`votequorum_readconfig`) for the options that exclude it; sbd(8): the watchdog has to wait longer than the device's `sync_timeout`
final class AddQuorumDevice implements Countermeasure {

    static final String INDEPENDENT = "The qnetd host needs a location without cluster nodes, which each node reaches directly.";

    private static final String HOST = "qnetd";
    private static final List<String> EXCLUDED = List.of("two_node", "auto_tie_breaker", "auto_tie_breaker_node", "last_man_standing", "last_man_standing_window",
            "allow_downscale", "expected_votes");

    @Override
    public String kind() {
        return "a quorum device";
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        boolean enablesWatchdog = trouble.harm().has(Harm.Kind.UNFENCED) && fits(trouble) && !SbdSetup.isSafeWithoutDisks(trouble.facts());
        boolean isUseful = canHelp(trouble) || enablesWatchdog;
        return isUseful && trouble.topology().quorumDevice().isEmpty() ? adding(trouble, third(trouble)) : List.of();
    }

    /// Two nodes need a quorum device before they can use watchdog fencing.
    @Override
    public boolean enablesOthers() {
        return true;
    }

    static boolean canHelp(Trouble trouble) {
        return Stream.of(Harm.Kind.QUORUM, Harm.Kind.CHANCE, Harm.Kind.TWICE).anyMatch(trouble.harm()::has) && fits(trouble);
    }

    private static boolean fits(Trouble trouble) {
        Votes votes = trouble.facts().votes();
        return votes.nodes().size() > 1 && votes.nodes().values().stream().allMatch(count -> count == 1)
                && !trouble.topology().cluster().name().isBlank();
    }

    private static List<Candidate> adding(Trouble trouble, Optional<Element> place) {
        String algorithm = trouble.facts().votes().nodes().size() % 2 == 0 ? "ffsplit" : "lms";
        Edit edit = Edit.of("Add a quorum device (%s) %s".formatted(algorithm, where(trouble, place)), design -> added(design, algorithm, place.map(Element::id)));
        return List.of(new Candidate(edit.assuming(List.of(Assumed.quorumHost(HOST))), place.map(Element::id), Effort.MACHINE)
                .withCaveat(INDEPENDENT));
    }

    private static Design added(Design design, String algorithm, Optional<ElementId> place) {
        QuorumDevice device = new QuorumDevice(NaturalId.free(design.topology().elements(), QuorumDevice.class, "qnetd"), "qnetd", place, "net",
                algorithm.equals("ffsplit") ? Map.of("votes", "1") : Map.of(), Changes.option(Map.of("host", HOST), "algorithm", Optional.of(algorithm)), Map.of());
        return with(design, device);
    }

    static Design with(Design design, QuorumDevice device) {
        Design free = design;
        for (String option : EXCLUDED) {
            free = Changes.quorumOption(free, option, Optional.empty());
        }
        return SbdSetup.outlastingQuorumDevice(Edit.put("", device).apply(free));
    }

    /// a site, else a rack, that is well and has no cluster node; empty: none is drawn
    static Optional<Element> third(Trouble trouble) {
        return Stream.concat(trouble.topology().all(Site.class), trouble.topology().all(Rack.class)).map(Element.class::cast)
                .filter(place -> trouble.outage().works(place.id()) && !hasMembers(place.id(), trouble)).findFirst();
    }

    private static boolean hasMembers(ElementId place, Trouble trouble) {
        return trouble.facts().failureDomains().find(place).map(FailureDomain::machines).stream().anyMatch(machines ->
                trouble.facts().nodes().clusterNodes().stream().anyMatch(node -> node.machine().filter(machines::contains).isPresent()));
    }

    static String where(Trouble trouble, Optional<Element> place) {
        String failed = trouble.outage().failed().stream().flatMap(part -> trouble.topology().find(part.element()).stream())
                .filter(element -> element instanceof Site || element instanceof Rack).map(Element::name).distinct().collect(Collectors.joining(" and "));
        return place.map(found -> "in " + found.name()).orElse(failed.isEmpty() ? "in a separate location" : "outside " + failed);
    }
}
