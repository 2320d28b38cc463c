package org.quorate.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Host;
import org.quorate.simulate.sweep.Pinged;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Finds the risks that the goal matrix cannot show, because the failing component is not in the design.
final class ExternalRisks {

    /// why a way may not fence a host that has no power
    private static final List<Verdict.Cause> DOUBTS =
            List.of(Verdict.Cause.WRONG_MACHINE, Verdict.Cause.NEEDS_SYSTEM, Verdict.Cause.PRETENCE);

    private final Review review;
    private final List<Pinged> pinged;

    ExternalRisks(Review review) {
        this.review = review;
        pinged = review.isRefused() ? List.of() : Pinged.of(review.fresh());
    }

    record Risk(String what, String stops, Optional<String> advice) {}

    List<Risk> all() {
        return review.isRefused() ? List.of() : Stream.concat(silent().stream(), dark().stream()).toList();
    }

    int pingTargets() {
        return pinged.size();
    }

    /// The addresses outside the design whose silence stops something.
    private List<Risk> silent() {
        return pinged.stream().filter(each -> !each.lost().isEmpty())
                .map(each -> new Risk("Ping target %s of %s".formatted(each.address(), Ranges.of(each.by())),
                        "no node passes the connectivity check, so Pacemaker stops " + Ranges.of(services(each.lost())),
                        Optional.of("Ping several addresses, and require only one reachable address in the location constraint.")))
                .toList();
    }

    /// Those whose silence stops nothing.
    Optional<String> spared() {
        List<String> addresses = pinged.stream().filter(each -> each.lost().isEmpty()).map(Pinged::address).toList();
        return addresses.isEmpty() ? Optional.empty()
                : Optional.of("The cluster pings %s. No service stays stopped if %s is unreachable."
                        .formatted(Names.listed(addresses), Count.form(addresses.size(), "this address", "one of these addresses")));
    }

    /// A loss of power that no sweep finds, since the design does not say where power comes from: it takes the management controller
    /// along, and no other way is sure to be left.
    private List<Risk> dark() {
        Map<Boolean, List<String>> nodes = FencingMatrix.of(review.facts()).byDevice()
                .filter(row -> row.possible().stream().anyMatch(this::isByController)
                        && row.possible().stream().allMatch(way -> isByController(way) || DOUBTS.stream().anyMatch(way.verdict()::has)))
                .collect(Collectors.groupingBy(row -> !row.possible().stream().allMatch(this::isByController), TreeMap::new,
                        Collectors.mapping(row -> row.node().name(), Collectors.toList())));
        return nodes.entrySet().stream().map(each -> new Risk(
                "A host loses power together with its BMC (%s)".formatted(Ranges.of(each.getValue())),
                "the node's services are blocked until the administrator confirms that the node is down" + (each.getKey()
                        ? ", unless another fencing level succeeds (see Fencing)" : ", because the node has no other fence device"),
                Optional.of("Add a second fencing level that uses a PDU or SBD.").filter(_ -> !each.getKey()))).toList();
    }

    private boolean isByController(FencingMatrix.Way way) {
        return way.cells().stream().anyMatch(cell -> cell.verdict().has(Verdict.Cause.POWER_UNKNOWN)
                && review.facts().fencing().device(cell.device()).filter(device -> device.agent() == FenceAgent.CONTROLLER).isPresent());
    }

    /// Whether there are hosts, and none says where its power comes from.
    static boolean isPowerUnknown(Review review) {
        List<Host> hosts = review.design().topology().all(Host.class).toList();
        return !hosts.isEmpty() && hosts.stream().allMatch(host -> host.supplies().isEmpty());
    }

    /// Without guest VMs and supporting resources, if services stop too.
    private List<String> services(List<String> lost) {
        Resources resources = review.facts().resources();
        List<String> services = lost.stream().flatMap(name -> resources.find(name).stream()).map(each -> resources.outermost(each).name())
                .distinct().filter(Services.of(review.facts()).names()::contains).toList();
        return services.isEmpty() ? lost : services;
    }
}
