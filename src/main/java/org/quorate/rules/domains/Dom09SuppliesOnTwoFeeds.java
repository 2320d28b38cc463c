package org.quorate.rules.domains;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.finding.Severity;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.fencing.PowerCords;
import org.quorate.simulate.fencing.PowerSources;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Dom09SuppliesOnTwoFeeds extends BuiltInRule {

    Dom09SuppliesOnTwoFeeds() {
        super(declare("DOM-09"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.of(onOneFeed(facts), facts.topology().all(Host.class).flatMap(Dom09SuppliesOnTwoFeeds::unplugged), unfed(facts))
                .flatMap(problems -> problems);
    }

    /// as PDUs are when their feed has been deleted; a design without feeds says nothing of them at all
    private static Stream<Problem> unfed(Facts facts) {
        List<Pdu> units = facts.topology().all(Pdu.class).filter(pdu -> pdu.feed().isEmpty()).toList();
        return units.isEmpty() || facts.topology().all(PowerFeed.class).findAny().isEmpty() ? Stream.empty()
                : Stream.of(Problem.of("%s %s not connected to a power feed."
                        .formatted(Names.listed(units.stream().map(Pdu::name).toList(), 3), Count.form(units.size(), "is", "are")),
                        units.stream().map(Pdu::id).toList()).withCase("pdu-without-feed").as(Severity.INFO)
                        .because("Simulations assume that such a PDU never loses power, so the design can look safer than it is."));
    }

    /// as a host is when its PDUs have been deleted
    private static Stream<Problem> unplugged(Host host) {
        long open = host.supplies().stream().filter(supply -> supply.source().isEmpty()).count();
        return open == 0 ? Stream.empty() : Stream.of(Problem.of("%s has %s without a PDU or power feed."
                .formatted(host.name(), Count.of(open, "power supply", "power supplies")), host.id())
                .withCase("supply-without-source").as(Severity.INFO)
                .because("Simulations assume that the host never loses power, so the design can look safer than it is."));
    }

    private static Stream<Problem> onOneFeed(Facts facts) {
        Lazy<List<FailureDomain>> sources = new Lazy<>(
                () -> Stream.of(FailureDomain.Kind.FEED, FailureDomain.Kind.PDU).flatMap(FailureDomains.of(facts)::of).toList());
        Lazy<PowerSources> others = new Lazy<>(() -> new PowerSources(facts));
        return facts.topology().all(Host.class).filter(host -> host.supplies().size() > 1)
                .flatMap(host -> sources.get().stream().filter(domain -> domain.machines().contains(host.id())).limit(1)
                .map(domain -> moved(facts, others.get(), host, domain, Problem.of("All %d power supplies of %s depend on %s."
                        .formatted(host.supplies().size(), host.name(), domain),
                        host.id(), domain.element()).withCase("one-feed")
                        .because("If %s fails, the host loses all power.".formatted(domain)))));
    }

    /// Moves the last supply, with its fencing, to a source beside the host that outlives the domain.
    private static Problem moved(Facts facts, PowerSources sources, Host host, FailureDomain domain, Problem problem) {
        Outage outage = FailureDomains.of(facts).outage(domain);
        int last = host.supplies().size() - 1;
        return sources.independent(host, outage::works).map(source -> {
            String label = "Connect power supply %d of %s to %s".formatted(last + 1, host.name(), source.name());
            boolean hasOutlet = source instanceof Pdu && host.supplies().stream().anyMatch(supply -> supply.outlet().isPresent());
            Assumed outlet = new Assumed(Assumed.OUTLET, "a free one of " + source.name(), List.of(source.name()));
            List<Assumed> assumed = hasOutlet ? List.of(outlet) : List.of();
            return problem.fix(Edit.of(label, design -> design.topology().find(host.id(), Host.class)
                    .map(present -> new PowerCords(design, Facts.of(design.topology())).plug(present, last, source.id()).build())
                    .orElse(design)).assuming(assumed));
        }).orElse(problem);
    }
}
