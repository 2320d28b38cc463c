package org.quorate.rules.fencing.coverage;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Fen07GuestDiesWithItsHost extends BuiltInRule {

    /// `qemu+ssh://host/system` and the like: a machine is named between the slashes
    private static final Pattern REMOTE = Pattern.compile("([a-z]+)(?:\\+[a-z0-9]+)?://[^/?]+/?");

    /// The libvirt drivers that can run a VM on the cluster node. Others, such as `esx` and `hyperv`, need a server.
    private static final Set<String> LOCAL_DRIVERS = Set.of("qemu", "xen", "lxc");

    Fen07GuestDiesWithItsHost() {
        super(declare("FEN-07").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().of(Node.Kind.GUEST).flatMap(guest -> facts.topology().find(guest.element(), Primitive.class).stream())
                .flatMap(vm -> vm.parameter("hypervisor").filter(uri -> REMOTE.matcher(uri).lookingAt()).stream()
                        .map(uri -> problem(vm, uri)));
    }

    private static Problem problem(Primitive vm, String uri) {
        Problem problem = Problem.of("Virtual machine " + vm.name() + " of guest node " + vm.guestNode()
                .orElseThrow() + " runs on an external hypervisor (" + uri + ").", vm.id()).at("hypervisor")
                .because("Fencing the cluster node does not stop the virtual machine, so Pacemaker can start it a second time.");
        Matcher address = REMOTE.matcher(uri);
        return address.lookingAt() && LOCAL_DRIVERS.contains(address.group(1))
                ? problem.fix(ResourceRemedy.setParameter(vm, "hypervisor", address.replaceFirst("$1:///")))
                : problem.withCase("server");
    }
}
