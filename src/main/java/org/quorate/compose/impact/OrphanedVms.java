package org.quorate.compose.impact;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.compose.Draft;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// Asks about the VMs of a deleted host that the cluster does not manage, and so does not move.
final class OrphanedVms {

    private OrphanedVms() {
    }

    static Optional<Question> question(Transition transition) {
        Draft after = transition.after();
        List<VirtualMachine> orphans = transition.before().all(VirtualMachine.class)
                .filter(vm -> vm.host().filter(host -> !after.topology().elements().contains(host)).isPresent())
                .flatMap(vm -> after.find(vm.id(), VirtualMachine.class).stream()).filter(vm -> !after.role(vm).isManaged()).toList();
        if (orphans.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = orphans.stream().map(VirtualMachine::name).toList();
        String what = names.size() == 1 ? names.getFirst() : "VMs";
        List<Question.Answer> answers = new ArrayList<>();
        answers.add(new Question.Answer("Also delete " + what, Edit.remove("", orphans.stream().map(VirtualMachine::id).toList())));
        for (Host host : after.all(Host.class).toList()) {
            Edit moving = Edit.put("", orphans.stream().map(vm -> vm.withHost(Optional.of(host.id()))).toList());
            answers.add(new Question.Answer("Move " + what, host.name(), moving));
        }
        answers.add(new Question.Answer("Move " + what, "a host that is not drawn", Edit.of("", design -> design)));
        return Optional.of(new Question("The cluster does not manage %s, and cannot move %s to another host"
                .formatted(Transition.listed(names), Count.form(names.size(), "it", "them")), answers));
    }
}
