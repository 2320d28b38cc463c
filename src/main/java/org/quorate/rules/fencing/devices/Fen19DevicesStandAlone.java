package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.TicketConstraint;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Fen19DevicesStandAlone extends BuiltInRule {

    Fen19DevicesStandAlone() {
        super(declare("FEN-19"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().map(FenceDevice::primitive)
                .flatMap(device -> Stream.concat(containers(facts, device), dependencies(facts, device)));
    }

    private static Stream<Problem> containers(Facts facts, Primitive device) {
        Stream<Problem> group = facts.resources().groupOf(device.name()).stream()
                .filter(each -> each.members().size() > 1 || isLinked(facts, each))
                .map(each -> Problem.of("Fence device " + device.name() + " is in group " + each.name() + ".", device.id(),
                        each.id())
                        .because("A failed start of one member also stops the later members, and a stopped device is not monitored.")
                        .fix(ResourceRemedy.leaveGroup(each, device.name())));
        Stream<Problem> clone = facts.resources().parent(device.name()).filter(Clone.class::isInstance).map(Clone.class::cast).stream()
                .map(each -> Problem.of("Fence device " + device.name() + " is in clone " + each.name() + ".", device.id(),
                        each.id())
                        .because("Cloning has no benefit, because every eligible cluster node can already execute the device.")
                        .fix(ResourceRemedy.unclone(each)));
        return Stream.concat(group, clone);
    }

    /// A group of one device changes nothing, unless it is cloned, ordered or colocated.
    private static boolean isLinked(Facts facts, Group group) {
        return facts.resources().parent(group.name()).isPresent() || links(facts, group.name()).findAny().isPresent();
    }

    private static Stream<Constraint> links(Facts facts, String resource) {
        return facts.topology().all(Constraint.class).filter(constraint -> switch (constraint) {
            case OrderConstraint order -> order.first().equals(resource) || order.then().equals(resource);
            case ColocationConstraint colocation -> colocation.weight() > 0
                    && (colocation.resource().equals(resource) || colocation.with().equals(resource));
            case OrderSetConstraint _, ColocationSetConstraint _ -> constraint.resources().contains(resource);
            case LocationConstraint _, TicketConstraint _ -> false;
        });
    }

    private static Stream<Problem> dependencies(Facts facts, Primitive device) {
        return links(facts, device.name()).map(constraint -> Problem.of("Constraint " + constraint.name() + " links fence device " + device.name()
                + " to another resource.", device.id(), constraint.id())
                .because("Pacemaker uses the device regardless of the constraint. If the device needs that resource, "
                        + "it cannot fence the node that runs the resource.")
                .fix(ResourceRemedy.drop(List.of(constraint))));
    }
}
