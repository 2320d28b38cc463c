package org.quorate.app.panel.inspector;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.quorate.agents.ParameterLabels;
import org.quorate.agents.SecretParameters;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;

/// Something that each of several elements has for itself: a target, an address.
///
/// @param read  empty: the element has none
/// @param write the element with another text there
record Difference(String title, Function<Element, Optional<String>> read, BiFunction<Element, String, Element> write) {

    /// What differs in each of some elements of one kind, the order that of the first.
    static List<Difference> of(List<Element> elements) {
        List<Difference> all = switch (elements.getFirst()) {
            case Primitive first -> first.instanceAttributes().stream().flatMap(set -> set.pairs().stream()).map(Nv::name).distinct()
                    .filter(name -> !SecretParameters.isSecret(name)).map(Difference::parameter).toList();
            case Host _ ->
                    List.of(new Difference("BMC address", element -> ((Host) element).controller().flatMap(ManagementController::address),
                            (element, text) -> ((Host) element)
                                    .withController(((Host) element).controller().map(controller -> controller.withAddress(given(text))))));
            case ClusterNode first -> java.util.stream.IntStream.range(0, first.addresses().size()).mapToObj(Difference::address).toList();
            default -> List.of();
        };
        return all.stream().filter(each -> each.isOwn(elements)).toList();
    }

    private boolean isOwn(List<Element> elements) {
        List<String> texts = elements.stream().flatMap(element -> read.apply(element).stream()).toList();
        return texts.size() == elements.size() && texts.stream().distinct().count() == texts.size();
    }

    private static Optional<String> given(String text) {
        return Optional.of(text.strip()).filter(stripped -> !stripped.isEmpty());
    }

    private static Difference parameter(String name) {
        return new Difference(ParameterLabels.of(name), element -> ((Primitive) element).parameter(name),
                (element, text) -> ((Primitive) element)
                        .withInstanceAttributes(NvSet.with(((Primitive) element).instanceAttributes(), name, given(text).map(Value::of))));
    }

    private static Difference address(int link) {
        return new Difference("Corosync link " + link, element -> ((ClusterNode) element).addresses().stream().skip(link).findFirst(),
                (element, text) -> {
                    List<String> addresses = new ArrayList<>(((ClusterNode) element).addresses());
                    addresses.set(link, given(text).orElse(addresses.get(link)));
                    return ((ClusterNode) element).withAddresses(addresses);
                });
    }
}
