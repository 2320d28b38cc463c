package org.quorate.rules.network;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.votes.Totem;
import org.quorate.finding.Severity;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

/// Clouds stop a virtual machine for some seconds when they maintain what is below it.
final class Net18TokenOutlastsPauses extends BuiltInRule {

    private static final String CONSENSUS = "consensus";
    /// The default since Corosync 3.1, in milliseconds.
    private static final int USUAL_TOKEN = 3000;

    Net18TokenOutlastsPauses() {
        super(declare("NET-18").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Optional<Platform> platform = facts.platform().filter(cloud -> facts.totem().token() < cloud.token());
        boolean isRead = facts.corosyncUnread().stream().noneMatch(unread -> unread.option().startsWith("token"));
        if (!isRead || facts.nodes().clusterNodes().size() < 2) {
            return Stream.empty();
        }
        return platform.isEmpty() ? lowered(facts)
                : platform.stream().map(cloud -> Problem
                        .of("The token timeout is %s, but %s recommends at least %s.".formatted(Durations.seconds(facts.totem().token()),
                                cloud.title(),
                                Durations.seconds(cloud.token()))).at("token")
                        .because(
                                "Cloud maintenance can pause a virtual machine for that long. The other nodes would fence it.")
                        .choice(raised(facts.totem(), cloud.token())));
    }

    private static Stream<Problem> lowered(Facts facts) {
        Totem totem = facts.totem();
        if (!facts.topology().cluster().corosync().totem().containsKey("token") || totem.effective() >= USUAL_TOKEN) {
            return Stream.empty();
        }
        return Stream.of(Problem.of("The token timeout is %d ms; at least %d ms is usual.".formatted(totem.effective(), USUAL_TOKEN))
                .withCase("busy-node").at("token").as(Severity.INFO)
                .because("A healthy node that is busy for that long is treated as lost.")
                .choice(raised(totem, USUAL_TOKEN)));
    }

    /// A consensus that stands in corosync.conf grows along.
    private static Edit raised(Totem totem, int wanted) {
        Edit token = Remedy.setTotemOption("token", Integer.toString(wanted));
        int consensus = Math.ceilDiv((wanted + totem.effective() - totem.token()) * 12, 10);
        return totem.consensusWritten() && totem.consensus() < consensus
                ? Edit.of("Set token: %d and consensus: %d".formatted(wanted, consensus),
                        token.then(Remedy.setTotemOption(CONSENSUS, Integer.toString(consensus)))::apply)
                : token;
    }
}
