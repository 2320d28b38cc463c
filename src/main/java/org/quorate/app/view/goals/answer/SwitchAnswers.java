package org.quorate.app.view.goals.answer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.model.Design;
import org.quorate.model.Network;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// Offers the usual ways to cable a design that has no switches. The places and power of the new switches are asked for next.
record SwitchAnswers(Design design, Facts facts) {

    /// Returns the patterns by their labels.
    Map<String, CablePattern> patterns() {
        String where = design.topology().all(Site.class).count() > 1 ? " in each site" : "";
        Map<String, CablePattern> patterns = new LinkedHashMap<>();
        patterns.put("One switch for each network" + where, CablePattern.ONE_SWITCH);
        patterns.put("Two switches" + where, CablePattern.TWO_SWITCHES);
        if (design.topology().all(Rack.class).findAny().isPresent()) {
            patterns.put("Switches in each rack", CablePattern.TOP_OF_RACK);
        }
        return patterns;
    }

    /// An answer describes what exists, so it adds no Corosync link.
    Edit edit(CablePattern pattern) {
        CablingSetup setup = new CablingSetup(design, facts, List.of());
        List<CableRow> rows = setup.proposal().stream()
                .map(row -> row.withPattern(pattern).withWanted(row.purpose() == Network.Purpose.CLUSTER && row.link().isPresent()
                        ? row.link().getAsInt() < Math.max(1, facts.links().count()) : row.isWanted())).toList();
        return setup.edit(rows);
    }
}
