package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Routes;
import org.quorate.analysis.storage.Mirrors;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Element;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.sweep.DataRisks;

/// Finds what a goal needs from the mirrors of a service: that something replicates disks inside machines, and that no commit is missing.
record MirrorConditions(SearchContext context, FailureKind kind) {

    /// A use of a mirror, with the failures after which another copy must serve.
    private record Exposure(Mirrors.Use use, List<GoalFailure> failures) {
    }

    private record Exposures(List<Exposure> all) {
    }

    /// Returns the conditions for mirrors that no resource replicates.
    ///
    /// @param counts whether a failure is of interest
    List<Assumption> onReplication(GoalService service, Predicate<GoalFailure> counts) {
        return exposures(service).filter(each -> each.use().isUnreplicated() && each.failures().stream().anyMatch(counts))
                .map(each -> replicated(each.use())).distinct().toList();
    }

    /// Returns the conditions for a goal with `loseData: false`.
    List<Assumption> onCommits(GoalService service) {
        return exposures(service).map(Exposure::use).filter(use -> use.user() instanceof Primitive)
                .map(use -> use.isUnreplicated() ? replicated(use) : synchronous(use)).distinct().toList();
    }

    /// Both conditions are accepted under one name, so this one includes the other.
    Assumption replicated(Mirrors.Use use) {
        String disks = Conditions.listed(use.copies().stream().map(Element::name).toList());
        return condition(use,
                "software outside the cluster mirrors %s synchronously (the design has no DRBD resource for them)".formatted(disks));
    }

    private Assumption synchronous(Mirrors.Use use) {
        return condition(use, "the mirroring of %s is synchronous".formatted(Conditions.volume(use.flow())));
    }

    private Assumption condition(Mirrors.Use use, String clause) {
        return Assumption.onReplication(use.copies().getFirst(), kind, clause);
    }

    private Stream<Exposure> exposures(GoalService service) {
        return facts().keep(Exposures.class, kind, this::findExposures).all().stream().filter(each -> needs(service, each.use().user()));
    }

    private Exposures findExposures() {
        List<Mirrors.Use> uses = Mirrors.of(facts()).uses();
        List<GoalFailure> failures = uses.isEmpty() ? List.of() : context.failures().of(kind, context.whatIf().running());
        Lazy<List<Outage>> outages =
                new Lazy<>(() -> failures.stream().map(failure -> context.runner().plan(failure).failures().outage()).toList());
        List<Exposure> exposures = new ArrayList<>();
        for (Mirrors.Use use : uses) {
            List<Route> routes = use.isUnreplicated() ? routesToEachCopy(use.flow()) : List.of();
            List<GoalFailure> own = new ArrayList<>();
            for (int i = 0; i < failures.size(); i++) {
                if (losesCopy(use, routes, outages.get().get(i))) {
                    own.add(failures.get(i));
                }
            }
            if (!own.isEmpty()) {
                exposures.add(new Exposure(use, own));
            }
        }
        return new Exposures(exposures);
    }

    private List<Route> routesToEachCopy(Flow flow) {
        return flow.destinations().stream()
                .map(copy -> Routes.of(facts()).of(new Flow(flow.purpose(), flow.subject(), flow.source(), List.of(copy), flow.ports())))
                .toList();
    }

    /// A VM that the cluster does not manage needs no other copy once it is down.
    private static boolean losesCopy(Mirrors.Use use, List<Route> routes, Outage outage) {
        if (use.user() instanceof VirtualMachine && !outage.works(use.user().id())) {
            return false;
        }
        return !use.copies().stream().allMatch(copy -> outage.works(copy.id())) || !routes.stream().allMatch(route -> route.isOpen(outage));
    }

    private boolean needs(GoalService service, Element user) {
        if (user instanceof Primitive resource) {
            return DataRisks.needs(facts(), context.whatIf().running(), service.resource(), resource);
        }
        return facts().nodes().on(user.id()).filter(node -> node.isClusterNode() || facts().locations().allows(service.resource(), node))
                .isPresent();
    }

    private Facts facts() {
        return context.whatIf().facts();
    }
}
