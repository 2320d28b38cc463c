package org.quorate.importing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.model.Design;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.model.TypicalTimes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Reads the `exec-time` of successful operations from a cluster status, as typical times for a design that lacks them.
/// Of several nodes or instances, the slowest counts. Times are rounded up to seconds.
public final class RecordedTimes {

    /// The seconds by resource and operation.
    private final Map<String, Map<String, Integer>> seconds = new HashMap<>();

    /// @param status a CIB with a status section; empty: nothing is recorded
    public RecordedTimes(Optional<XmlElement> status) {
        status.stream().flatMap(XmlElement::all).filter(each -> each.name().equals("lrm_resource")).forEach(history -> {
            String resource = history.attribute("id").orElse("").replaceFirst(":\\d+$", "");
            history.children().stream().filter(RecordedTimes::hasSucceeded).forEach(operation -> add(resource, operation));
        });
    }

    private static boolean hasSucceeded(XmlElement operation) {
        return Stream.of("rc-code", "op-status").allMatch(name -> operation.attribute(name).equals(Optional.of("0")));
    }

    /// Pacemaker records 0 for an operation that it did not execute.
    private void add(String resource, XmlElement operation) {
        operation.attribute("exec-time").flatMap(Numbers::integer).filter(millis -> millis > 0)
                .ifPresent(millis -> seconds.computeIfAbsent(resource, _ -> new HashMap<>())
                        .merge(operation.attribute("operation").orElse(""), Math.ceilDiv(millis, 1000), Math::max));
    }

    /// Returns the resources that would gain a time, with their new times. A time that the design specifies stays.
    public List<Primitive> completed(Design design) {
        return design.topology().all(Primitive.class)
                .filter(each -> !design.topology().isFenceDevice(each) && !design.topology().isRemoteConnection(each))
                .filter(each -> !completed(each).equals(each.times())).map(each -> each.withTimes(completed(each))).toList();
    }

    private TypicalTimes completed(Primitive resource) {
        Map<String, Integer> own = seconds.getOrDefault(resource.name(), Map.of());
        return resource.times().or(new TypicalTimes(Optional.ofNullable(own.get("start")), Optional.ofNullable(own.get("stop")),
                Optional.ofNullable(own.get("promote"))));
    }

    /// Returns a sentence that names those resources; empty if there are none.
    public Optional<String> offer(Design design) {
        return Optional.of(completed(design).stream().map(Primitive::name).toList()).filter(names -> !names.isEmpty())
                .map(names -> "The cluster status has recorded operation times for %s.".formatted(Names.listed(names, 3)));
    }

    public Edit edit() {
        return Edit.of("Use recorded times", design -> Edit.put("", completed(design)).apply(design));
    }
}
