package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// A cabled design, and what is new in it.
///
/// @param switches the names of the new switches
/// @param cables   the number of new cables, by network
/// @param notes    a sentence for each other change, and for devices that stay uncabled
public record CablingResult(Design design, List<String> switches, Map<ElementId, Integer> cables, int uplinks, int siteLinks,
        List<String> notes) {

    public CablingResult {
        switches = List.copyOf(switches);
        cables = Map.copyOf(cables);
        notes = List.copyOf(notes);
    }

    public int cableCount() {
        return cables.values().stream().mapToInt(Integer::intValue).sum();
    }

    /// Returns a sentence such as `Adds 3 switches and 40 cables.`
    public String summary() {
        List<String> counts = new ArrayList<>();
        if (!switches.isEmpty()) {
            counts.add(Count.of(switches.size(), "switch", "switches"));
        }
        if (cableCount() > 0) {
            counts.add(Count.of(cableCount(), "cable"));
        }
        if (uplinks > 0) {
            counts.add(Count.of(uplinks, "uplink"));
        }
        if (siteLinks > 0) {
            counts.add(Count.of(siteLinks, "site link"));
        }
        return counts.isEmpty() ? "Adds no switches or cables." : "Adds " + Names.listed(counts) + ".";
    }
}
