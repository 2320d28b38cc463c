package org.quorate.rules.fencing.coverage;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Unmanaged;

final class Fen08GuestVmManaged extends BuiltInRule {

    Fen08GuestVmManaged() {
        super(declare("FEN-08").fixExemption(FixExemption.LIFTS_LEFTOVER_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().of(Node.Kind.GUEST).flatMap(guest -> facts.topology().find(guest.element(), Primitive.class).stream())
                .flatMap(vm -> Stream.of(vm, facts.resources().outermost(vm)).distinct().filter(each -> Unmanaged.isSaidIn(each.metaAttributes()))
                        .map(holder -> problem(vm, holder)));
    }

    private static Problem problem(Primitive vm, Resource holder) {
        String by = holder.equals(vm) ? "" : " through its group " + holder.name();
        return Problem.of("Virtual machine " + vm.name() + " of guest node " + vm.guestNode().orElseThrow() + " is unmanaged" + by + ".",
                vm.id())
                .at(Unmanaged.option(holder.metaAttributes()))
                .because("Pacemaker cannot fence the guest node by restarting it, so its resources are not recovered.")
                .fix(Unmanaged.end(holder));
    }
}
