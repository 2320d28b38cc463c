package org.quorate.rules.fencing.devices;

import java.util.List;
import org.quorate.rules.Rule;

/// The rules on single fence devices.
public final class FenceDeviceRules {

    private FenceDeviceRules() {
    }

    public static List<Rule> all() {
        return List.of(
                new Fen10OneControllerOneNode(),
                new Fen11OneOutletOneNode(),
                new Fen12HostMapSyntax(),
                new Fen15AddressAndLogin(),
                new Fen19DevicesStandAlone(),
                new Fen27NotBySoftwareAlone(),
                new Fen32NoActionNoCycle(),
                new Fen33SerialFencing(),
                new Fen34VirtualMembersFenced(),
                new Fen35FabricNeedsUnfencing(),
                new Fen36FabricNotForRemotes(),
                new Fen37UnfencingNeedsFencing(),
                new Fen48OnePlainSet(),
                new Fen50ReachesItsTarget(),
                new Fen53NoPretence(),
                new Fen54MeasuredMonitors(),
                new Fen55TimeToFence(),
                new Fen57TargetsByTheirId(),
                new Fen58AgentsAcceptTheirValues(),
                new Fen59DevicesAnswer(),
                new Fen63NotByAFloatingAddress(),
                new Fen64ActionsStopTheNode(),
                new Fen65SnmpLoginIsUsed());
    }
}
