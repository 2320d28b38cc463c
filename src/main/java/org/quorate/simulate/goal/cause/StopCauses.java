package org.quorate.simulate.goal.cause;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.cause.CauseChain.Kind;
import org.quorate.simulate.goal.search.MissingCapacity;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Phrase;

/// Ends a chain with the reason for which the scheduler or the agent leaves a resource stopped.
record StopCauses(Facts facts, Outcome outcome, ChainBuilder chain) {

    private static final String THRESHOLD = "migration-threshold";

    CauseChain of(Resource resource, FateReason reason) {
        Kind kind = kind(reason);
        Optional<String> limit = threshold(resource).filter(_ -> reason.equals(new FateReason.Unplaced(Reason.FAILED)));
        if (limit.isPresent()) {
            String text = "has reached %s=%s on each eligible node, and needs a cleanup".formatted(THRESHOLD, limit.get());
            chain.add(resource, text);
            return chain.end(Kind.THRESHOLD, List.of(limit.get()), Phrase.of("%s %s", resource.name(), text));
        }
        if (reason.equals(new FateReason.Unplaced(Reason.UNMANAGED))) {
            chain.add(resource, "is unmanaged");
            return chain.end(kind, List.of(resource.name(), reason.word()), Phrase.of("%s is unmanaged", resource.name()));
        }
        String text = reason.text() + (kind == Kind.CAPACITY ? shortage(resource) : "");
        String state = reason instanceof FateReason.Unnoticed ? "is not recovered" : "cannot run";
        chain.add(resource, state + ": " + text);
        return chain.end(kind, kind == Kind.CAPACITY ? List.of() : List.of(resource.name(), reason.word()),
                Phrase.of("%s %s: %s", resource.name(), state, text));
    }

    private Optional<String> threshold(Resource resource) {
        List<NvSet> defaults = facts.topology().cluster().resourceDefaults();
        return facts.resources().primitives(resource).flatMap(each -> facts.resources().inherited(each, THRESHOLD, defaults).stream())
                .filter(value -> Numbers.integer(value).filter(count -> count > 0).isPresent()).findFirst();
    }

    private String shortage(Resource stopped) {
        List<Node> remaining = facts.nodes().clusterNodes().stream().filter(node -> outcome.after().up().contains(node.name())).toList();
        return MissingCapacity.on(facts, remaining).map(each -> each.preferring(stopped, facts))
                .map(each -> " (%s %s)".formatted(each.node().name(), each.text())).orElse("");
    }

    private static Kind kind(FateReason reason) {
        return switch (reason) {
            case FateReason.Unplaced(Reason why) -> kind(why);
            case FateReason.TimedOut _ -> Kind.TIMEOUT;
            case FateReason.Unnoticed _, FateReason.LeftBlocked _, FateReason.LossIgnored _ -> Kind.SETTING;
            case FateReason.StartedInVain _ -> Kind.FAULT;
            case FateReason.NotRejoined _ -> Kind.REPLICA;
            case FateReason.NowhereLeft _ -> Kind.CONSTRAINT;
            default -> Kind.RESOURCE;
        };
    }

    private static Kind kind(Reason reason) {
        return switch (reason) {
            case CAPACITY -> Kind.CAPACITY;
            case COLOCATION, BANNED, NO_NODE, ORDER, GROUP, CIRCLE, DEADLOCK, HELD -> Kind.CONSTRAINT;
            case TARGET_ROLE, UNMANAGED, STOP_ALL, TICKET, LOCKED, KEPT_DOWN -> Kind.SETTING;
            case REFUSED, UNNOTIFIED, UNNAMED, MISCONFIGURED, STARTUP_FENCING, UNFENCING -> Kind.FAULT;
            case FENCING, UNFENCED, NO_FENCING_DEVICE -> Kind.FENCING;
            case QUORUM -> Kind.QUORUM;
            case INSTANCES, FAILED, GUEST, PENDING, UNEXPLAINED -> Kind.RESOURCE;
        };
    }
}
