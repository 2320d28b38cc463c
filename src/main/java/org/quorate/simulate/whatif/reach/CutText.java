package org.quorate.simulate.whatif.reach;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Describes why a flow is cut: `shop needs lun-shop; every path from n1 uses sw-san`.
final class CutText {

    private final Facts facts;
    private final EventWords words;

    private CutText(Facts facts) {
        this.facts = facts;
        words = new EventWords(facts, org.quorate.model.Names.of(facts.topology().elements()));
    }

    static CutText of(Facts facts) {
        return facts.keep(CutText.class, () -> new CutText(facts));
    }

    String chain(Primitive resource, Route route, Outage outage) {
        return chain(facts.resources().groupOf(resource.name()).map(Group::name).orElse(resource.name()), route, outage);
    }

    /// @param user the service or node that needs the route
    String chain(String user, Route route, Outage outage) {
        Flow flow = route.flow();
        Endpoint destination = flow.destinations().getFirst();
        String need = switch (flow.purpose()) {
            case STORAGE, SBD -> "needs " + (destination.address().isPresent() ? destination.name() : flow.subject());
            case CLIENTS -> "serves clients at " + destination.address().orElse(destination.name());
            case CONNECTIVITY_TEST -> "tests " + destination.name();
            case REMOTE_CONNECTION -> "needs its remote connection";
            case LIVE_MIGRATION -> "cannot migrate live to " + destination.name();
            case REPLICATION -> "replicates to " + destination.name();
            case MEMBERSHIP -> "needs %s to %s".formatted(flow.subject(), destination.name());
            default -> "needs " + destination.name();
        };
        return "%s %s; %s".formatted(user, need, cause(route, route.state(outage)));
    }

    private String cause(Route route, Route.State state) {
        Flow flow = route.flow();
        if (state.unreachable().isPresent()) {
            Unreachable silent = state.unreachable().get();
            return silent.address() + " is unreachable" + silent.node().map(" from "::concat).orElse("");
        }
        List<String> parts = state.cutBy().stream().map(words::of).toList();
        String subject = Names.listed(parts) + Count.form(parts.size(), " is", " are");
        if (state.cutBy().stream().allMatch(part -> facts.topology().find(part.element(), Primitive.class).isPresent())) {
            return subject + " stopped";
        }
        if (route.paths().stream().flatMap(path -> path.to().endpoint().needs().stream()).toList().containsAll(state.cutBy())) {
            return subject + " down";
        }
        String end = flow.purpose() == Purpose.CLIENTS ? "to " + flow.destinations().getFirst().name() : "from " + flow.source().name();
        return "every path %s uses %s".formatted(end, String.join(" or ", parts));
    }
}
