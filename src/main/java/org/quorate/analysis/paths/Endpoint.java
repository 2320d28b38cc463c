package org.quorate.analysis.paths;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// One end of a [Flow].
///
/// @param address     the address or host name that the configuration uses
/// @param needs       the parts that must work, its own first; empty: it is not an object of the design
/// @param attachments alternatives; empty: not known
/// @param host        the host whose ports it uses
/// @param resource    the resource that decides its location, such as a managed VM or floating IP address
public record Endpoint(String name, Optional<String> address, List<Part> needs, List<Attachment> attachments, Optional<ElementId> site,
        Optional<ElementId> host, Optional<Primitive> resource) {

    public Endpoint {
        needs = List.copyOf(needs);
        attachments = List.copyOf(attachments);
    }

    /// An endpoint of which only the name is known.
    public static Endpoint unknown(String name) {
        return new Endpoint(name, Optional.empty(), List.of(), List.of(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /// Returns the addresses and the name by which an event can refer to it.
    public Stream<String> names() {
        Stream<String> addresses = address.isPresent() ? address.stream() : attachments.stream().flatMap(each -> each.address().stream());
        return Stream.concat(addresses, Stream.of(name)).map(Addresses::plain);
    }

    public Endpoint withName(String newName) {
        return new Endpoint(newName, address, needs, attachments, site, host, resource);
    }

    Endpoint withAddress(Optional<String> newAddress) {
        return new Endpoint(name, newAddress, needs, attachments, site, host, resource);
    }

    public Endpoint withAttachments(List<Attachment> newAttachments) {
        return new Endpoint(name, address, needs, newAttachments, site, host, resource);
    }

    Endpoint withResource(Optional<Primitive> newResource) {
        return new Endpoint(name, address, needs, attachments, site, host, newResource);
    }

    Endpoint withSite(Optional<ElementId> newSite) {
        return new Endpoint(name, address, needs, attachments, newSite, host, resource);
    }

    Endpoint needing(Part part) {
        List<Part> all = Stream.concat(Stream.of(part), needs.stream()).distinct().toList();
        return new Endpoint(name, address, all, attachments, site, host, resource);
    }

    /// Adds a part that is not its own.
    Endpoint alsoNeeding(Part part) {
        return new Endpoint(name, address, Stream.concat(needs.stream(), Stream.of(part)).toList(), attachments, site, host, resource);
    }

    /// Keeps the attachments on one network. If there is none, the cabling is missing and one is assumed.
    public Endpoint on(ElementId network) {
        List<Attachment> kept = attachments.stream().filter(each -> each.network().equals(network)).toList();
        return withAttachments(kept.isEmpty() ? List.of(Attachment.uncabled(network, needs.isEmpty())) : kept);
    }

    /// If a port has the address of this endpoint, removes the ports that have another one. They are not in its bond.
    Endpoint withoutOtherInterfaces() {
        if (address.isEmpty() || attachments.size() < 2 || attachments.stream().noneMatch(each -> each.hasAddress(address.get()))) {
            return this;
        }
        return withAttachments(attachments.stream().filter(each -> each.address().isEmpty() || each.hasAddress(address.get())).toList());
    }

    /// Places this endpoint on a machine, whose ports it then uses.
    Endpoint hostedOn(Endpoint machine) {
        List<Attachment> extended = attachments.isEmpty() ? machine.attachments
                : attachments.stream().flatMap(own -> own.over(machine.attachments).stream()).toList();
        List<Part> all = Stream.concat(needs.stream(), machine.needs.stream()).distinct().toList();
        return new Endpoint(name, address, all, extended, machine.site, machine.host, machine.resource);
    }
}
