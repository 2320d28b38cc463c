package org.quorate.fencing;

import java.util.List;
import org.quorate.model.Primitive;

/// Writes the delays of a fence device.
///
/// Source: Pacemaker Explained, "Special Instance Attributes for Fencing Resources"
public final class DeviceDelays {

    public static final String BASE = "pcmk_delay_base";
    public static final String MAX = "pcmk_delay_max";
    /// The lead of the node that wins a fence race.
    public static final String LEAD = "10s";

    private DeviceDelays() {
    }

    public static Primitive fixed(Primitive device) {
        return DeviceParameters.with(device, BASE, LEAD);
    }

    /// For a device that fences both nodes. Needs Pacemaker 2.1.2.
    public static Primitive perNode(Primitive device, String winner, String other) {
        return DeviceParameters.with(device, BASE, "%s:%s;%s:0s".formatted(winner, LEAD, other));
    }

    public static Primitive random(Primitive device, String longest) {
        return DeviceParameters.with(device, MAX, longest);
    }

    public static Primitive withoutFixed(Primitive device) {
        return DeviceParameters.with(device, BASE, "");
    }

    /// Gives a device the delays of another, including the agent's own.
    public static Primitive asIn(Primitive other, Primitive device) {
        Primitive delayed = device;
        for (String parameter : List.of(BASE, MAX, "delay")) {
            delayed = DeviceParameters.with(delayed, parameter, other.parameter(parameter).orElse(""));
        }
        return delayed;
    }
}
