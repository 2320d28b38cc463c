package org.quorate.compose.naming;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;

/// Reports the libvirt definitions that keep their path when a virtual machine is renamed. [GeneratedValues] changes the others.
final class DomainFiles {

    private DomainFiles() {
    }

    /// The definitions that an edit leaves with a name that their machines no longer have.
    static List<Assumed> kept(Design before, Design after) {
        return after.topology().all(Primitive.class).flatMap(now -> kept(before.topology(), after.topology(), now).stream()).toList();
    }

    private static Optional<Assumed> kept(Topology before, Topology after, Primitive now) {
        return now.parameter("config").filter(_ -> now.machine().isPresent() || AgentDescriptions.of(after).of(now).is(AgentTrait.LIBVIRT))
                .filter(path -> before.find(now.id(), Primitive.class).stream().flatMap(old -> names(old, before))
                        .anyMatch(name -> isNamed(path, name) && names(now, after).noneMatch(name::equals)))
                .map(path -> new Assumed("libvirt definition", now.name() + " still uses " + path));
    }

    /// of the machine, its guest node and its resource
    private static Stream<String> names(Primitive resource, Topology topology) {
        return Stream.of(resource.machine().flatMap(topology::find).map(Element::name), resource.guestNode(), Optional.of(resource.name()))
                .flatMap(Optional::stream);
    }

    private static boolean isNamed(String path, String name) {
        return path.endsWith("/" + name + ".xml");
    }
}
