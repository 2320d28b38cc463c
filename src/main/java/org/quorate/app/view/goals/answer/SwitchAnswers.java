package org.quorate.app.view.goals.answer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.model.Design;
import org.quorate.model.Network;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Offers the usual ways to cable a design that has no switches. The places and power of the new switches are asked for next.
record SwitchAnswers(Design design, Facts facts) {

    /// Returns the patterns by their labels.
    Map<String, CablePattern> patterns() {
        String where = design.topology().all(Site.class).count() > 1 ? " in each site" : "";
        Map<String, CablePattern> patterns = new LinkedHashMap<>();
        patterns.put("One switch for each network" + where, CablePattern.ONE_SWITCH);
        patterns.put("Two switches" + where + ", with bonds to both", CablePattern.TWO_SWITCHES);
        if (design.topology().all(Rack.class).findAny().isPresent()) {
            patterns.put("Switches in each rack", CablePattern.TOP_OF_RACK);
        }
        return patterns;
    }

    Edit edit(CablePattern pattern) {
        return Edit.of("Describe the switches", present -> new CablingSetup(present, Facts.of(present.topology()), List.of())
                .describe(pattern).design());
    }

    /// Says what every answer records besides the switches that it names.
    String sideEffects() {
        Topology cabled = new CablingSetup(design, facts, List.of()).describe(CablePattern.ONE_SWITCH).design().topology();
        List<String> networks = new ArrayList<>();
        for (Network network : cabled.all(Network.class).filter(each -> design.topology().find(each.id()).isEmpty()).toList()) {
            networks.add(network.name() + network.subnet().map(" (%s)"::formatted).orElse(""));
        }
        return "Each answer records the switches and their cables%s. BMCs get separate switches.".formatted(
                networks.isEmpty() ? ""
                        : ", and assumes the " + Count.form(networks.size(), "network ", "networks ") + Names.listed(networks));
    }
}
