package org.quorate.rules.remote.guests;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.Group;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Rem10GuestVmInGroup extends BuiltInRule {

    Rem10GuestVmInGroup() {
        super(declare("REM-10"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.remotes().stream().map(Remote::resource).filter(vm -> vm.guestNode().isPresent())
                .flatMap(vm -> facts.resources().groupOf(vm.name()).filter(group -> !group.members().getLast().equals(vm.name())).stream()
                        .map(group -> Problem.of(
                                "%s on the cluster node, not on guest node %s, because group %s places all members together."
                                .formatted(
                        after(group, vm.name()), vm.guestNode().orElseThrow(), group.name()), vm.id(), group.id())));
    }

    private static String after(Group group, String vm) {
        List<String> later = group.members().subList(group.members().indexOf(vm) + 1, group.members().size());
        return Names.listed(later) + Count.form(later.size(), " runs", " run");
    }
}
