package org.quorate.rules.fencing;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;

/// Fixes that change the targets of a fence device. A fix is empty if [FenceTargets] refuses the change.
public final class TargetRemedy {

    private TargetRemedy() {
    }

    public static FenceTargets targets(FenceDevice device) {
        return FenceTargets.of(device.primitive(), device.description());
    }

    public static Optional<Edit> add(FenceDevice device, String node) {
        return ifPossible("Add %s to the targets of %s".formatted(node, device.name()), device, targets -> targets.add(node));
    }

    public static Optional<Edit> setOutlets(FenceDevice device, String node, List<String> outlets) {
        String label = "Map %s to outlet %s in %s".formatted(node, String.join(", ", outlets), device.name());
        return ifPossible(label, device, targets -> targets.add(node, outlets));
    }

    public static Optional<Edit> setPlug(FenceDevice device, String node, String plug) {
        Optional<String> fixed = Stream.of("plug", "port").filter(name -> device.primitive().parameter(name).isPresent()).findFirst();
        if (fixed.isPresent() && device.targets().size() == 1) {
            return Optional.of(ResourceRemedy.setParameter(device.primitive(), fixed.get(), plug));
        }
        return ifPossible("Map %s to %s in %s".formatted(node, plug, device.name()), device, targets -> targets.add(node, List.of(plug)));
    }

    /// Removes the device with its last target.
    public static Edit remove(FenceDevice device, String node) {
        String deletion = "Remove %s, whose only target is %s".formatted(device.name(), node);
        return ifPossible("Remove %s from the targets of %s".formatted(node, device.name()), device, targets -> targets.remove(node))
                .orElseGet(() -> Edit.remove(deletion, List.of(device.primitive().id())));
    }

    public static Edit replace(FenceDevice device, String old, String node) {
        String label = "Change %s to %s in %s".formatted(old, node, String.join(" and ", targets(device).parametersNaming(old)));
        return change(label, device, targets -> Optional.of(targets.rename(old, node)));
    }

    /// Gives a device without a list its only target.
    public static Edit limitTo(FenceDevice device, String node) {
        Primitive limited = targets(device).set(List.of(node));
        String parameter = FenceTargets.of(limited, device.description()).parametersNaming(node).stream().findFirst()
                .orElse(FenceTargets.HOST_LIST);
        return change("Set %s=%s on %s".formatted(parameter, node, device.name()), device,
                targets -> Optional.of(targets.set(List.of(node))));
    }

    private static Optional<Edit> ifPossible(String label, FenceDevice device, Function<FenceTargets, Optional<Primitive>> edit) {
        return edit.apply(targets(device)).filter(edited -> !edited.equals(device.primitive())).map(_ -> change(label, device, edit));
    }

    private static Edit change(String label, FenceDevice device, Function<FenceTargets, Optional<Primitive>> edit) {
        return Remedy.change(label, device.primitive().id(), Primitive.class,
                now -> edit.apply(FenceTargets.of(now, device.description())).orElse(now));
    }
}
