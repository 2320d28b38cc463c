package org.quorate.rules.remote.connections;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

final class Rem34DisabledRemoteIsFenced extends BuiltInRule {

    private static final String TARGET_ROLE = "target-role";

    Rem34DisabledRemoteIsFenced() {
        super(declare("REM-34").coverage(Coverage.WARNINGS).fixExemption(FixExemption.LIFTS_LEFTOVER_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Primitive> disabled = facts.nodes().of(Node.Kind.REMOTE).flatMap(node -> Reconnection.of(facts, node.name()).stream())
                .filter(each -> each.isFencedAtStartup(facts)).map(Reconnection::connection).toList();
        return Problem.byCause(disabled, each -> each.meta(TARGET_ROLE).isPresent(), Rem34DisabledRemoteIsFenced::problem);
    }

    private static Problem problem(List<Primitive> connections) {
        String names = Ranges.ifMany(connections.stream().map(Primitive::name).toList());
        String text = "Pacemaker fences %s when the cluster starts, because %s disabled.".formatted(names,
                Count.form(connections.size(), "its connection is", "their connections are"));
        return Problem.of(text, connections.stream().map(Primitive::id).toList()).at(TARGET_ROLE)
                .because("A remote node that is added with a disabled connection is fenced at once.")
                .choice(Edit.of("Enable " + names, design -> enabled(design, connections)));
    }

    private static Design enabled(Design design, List<Primitive> connections) {
        Design changed = design;
        for (Primitive connection : connections) {
            Edit edit = connection.meta(TARGET_ROLE).isPresent() ? Remedy.removeMeta(connection, TARGET_ROLE)
                    : Remedy.setMeta(connection, TARGET_ROLE, "Started");
            changed = edit.apply(changed);
        }
        return changed;
    }
}
