package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceTimeouts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.values.Durations;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Lists the values that the steps of a plan have chosen, and that the finished design still has.
record AssumedValues(List<Advice> plan) {

    /// A power cord in a numbered outlet.
    private record Plug(ElementId pdu, String outlet, String owner) {

        boolean follows(Plug other) {
            return Ranges.follows(other.outlet, outlet) && Ranges.follows(other.owner, owner);
        }
    }

    /// Returns the values of some steps. All outlets belong to the last step that chooses one, and so do the timeouts of SBD.
    List<Assumed> of(List<Advice> steps) {
        List<Assumed> values =
                new ArrayList<>(steps.stream().flatMap(step -> step.cure().assumed().stream()).distinct().filter(this::isKept).toList());
        Optional<Advice> lastPlugging = plan.reversed().stream()
                .filter(step -> !newPlugs(step.before().design().topology(), step.after().design().topology()).isEmpty()).findFirst();
        if (lastPlugging.filter(steps::contains).isPresent()) {
            values.addAll(outlets());
        }
        Optional<Advice> lastTiming =
                plan.reversed().stream().filter(step -> !newSbdTimeouts(step.before().facts(), step.after().facts()).isEmpty()).findFirst();
        List<String> timeouts = newSbdTimeouts(plan.getFirst().before().facts(), plan.getLast().after().facts());
        if (lastTiming.filter(steps::contains).isPresent() && !timeouts.isEmpty()) {
            values.add(new Assumed("SBD timeouts", Names.listed(timeouts)));
        }
        return values;
    }

    private static List<String> newSbdTimeouts(Facts before, Facts after) {
        List<String> timeouts = new ArrayList<>(sbdTimeouts(after));
        timeouts.removeAll(sbdTimeouts(before));
        FenceTimeouts.Limit limit = after.fenceTimeouts().ofAll();
        if (!timeouts.isEmpty() && limit.millis() != before.fenceTimeouts().ofAll().millis()) {
            timeouts.add(limit.option() + " " + Durations.seconds(limit.millis()));
        }
        return timeouts;
    }

    /// Returns phrases such as `msgwait 30s`.
    private static List<String> sbdTimeouts(Facts facts) {
        SbdFacts sbd = facts.sbd();
        if (!sbd.isRunning()) {
            return List.of();
        }
        List<String> timeouts = new ArrayList<>(List.of("watchdog " + Durations.seconds(sbd.watchdogTimeout())));
        sbd.messageWait().ifPresent(wait -> timeouts.add("msgwait " + Durations.seconds(wait)));
        if (sbd.waits()) {
            timeouts.add(sbd.option() + " " + Durations.seconds(sbd.waitMillis()));
        }
        return timeouts;
    }

    private Topology finished() {
        return plan.getLast().after().design().topology();
    }

    private boolean isKept(Assumed assumed) {
        return switch (assumed.what()) {
            case Assumed.OUTLET -> false;
            case Assumed.QUORUM_HOST -> finished().quorumDevice().filter(device -> device.net().containsValue(assumed.value())).isPresent();
            case Assumed.SBD_DISK -> finished().cluster().sbd().filter(sbd -> sbd.disks().contains(assumed.value())).isPresent();
            default -> true;
        };
    }

    /// Returns values such as `1 to 3 for node1 to node3`, for each PDU.
    private List<Assumed> outlets() {
        List<Assumed> values = new ArrayList<>();
        for (List<Plug> plugs : Groups.of(newPlugs(plan.getFirst().before().design().topology(), finished()), Plug::pdu)) {
            String pdu = finished().find(plugs.getFirst().pdu()).orElseThrow().name();
            for (List<Plug> run : runs(plugs)) {
                values.add(new Assumed((plugs.size() == 1 ? "outlet of " : "outlets of ") + pdu, "%s for %s".formatted(
                        Ranges.all(run.stream().map(Plug::outlet).toList()), Ranges.all(run.stream().map(Plug::owner).toList()))));
            }
        }
        return values;
    }

    /// A run of two would be no shorter than its single values.
    private static List<List<Plug>> runs(List<Plug> plugs) {
        List<List<Plug>> runs = new ArrayList<>();
        for (Plug plug : plugs) {
            if (runs.isEmpty() || !plug.follows(runs.getLast().getLast())) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(plug);
        }
        return runs.stream().flatMap(run -> (run.size() == 2 ? run.stream().map(List::of).toList() : List.of(run)).stream()).toList();
    }

    private static List<Plug> newPlugs(Topology before, Topology after) {
        List<Plug> plugs = new ArrayList<>();
        for (Equipment equipment : after.all(Equipment.class).toList()) {
            List<PowerSupply> old = before.find(equipment.id(), Equipment.class).map(Equipment::supplies).orElse(List.of());
            for (PowerSupply supply : equipment.supplies()) {
                Optional<Pdu> pdu = after.find(supply.source(), Pdu.class);
                if (pdu.isPresent() && supply.outlet().isPresent() && !old.contains(supply)) {
                    plugs.add(new Plug(pdu.get().id(), supply.outlet().get(), equipment.name()));
                }
            }
        }
        return plugs;
    }
}
