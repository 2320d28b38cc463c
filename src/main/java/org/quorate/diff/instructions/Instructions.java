package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.export.change.Differences;
import org.quorate.model.Design;

/// The difference between two designs, as short imperatives without a full stop.
///
/// @param hardware      what no export can do: the work on places, equipment, cables and volumes
/// @param configuration the changes to the cluster
public record Instructions(List<String> hardware, List<String> configuration) {

    public static Instructions between(Design before, Design after) {
        Delta delta = new Delta(before.topology(), after.topology());
        List<String> hardware = new ArrayList<>();
        PlaceInstructions places = new PlaceInstructions(delta);
        hardware.addAll(places.ofSitesAndRacks());
        hardware.addAll(new PowerInstructions(delta).all());
        hardware.addAll(places.ofEquipment());
        NetworkInstructions network = new NetworkInstructions(delta);
        hardware.addAll(network.ofCables());
        hardware.addAll(new StorageInstructions(delta).all());
        hardware.addAll(places.ofQuorumDevice());

        List<String> configuration = new ArrayList<>(network.ofCorosyncLinks());
        configuration.addAll(new FencingInstructions(delta).all());
        RemainingInstructions remaining = new RemainingInstructions(delta, Differences.between(before, after));
        hardware.addAll(remaining.ofHardware());
        configuration.addAll(remaining.ofConfiguration());
        if (hardware.isEmpty() && configuration.isEmpty()) {
            configuration.addAll(remaining.ofAnyObject());
        }
        return new Instructions(List.copyOf(hardware), List.copyOf(configuration));
    }

    public List<String> all() {
        return Stream.concat(hardware.stream(), configuration.stream()).toList();
    }
}
