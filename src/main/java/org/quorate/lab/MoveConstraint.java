package org.quorate.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.model.Clone;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.event.Event;

/// The temporary constraint of a move. Unlike `crm_resource --move`, it also suits clones, and a resource that is on its target already.
record MoveConstraint(Facts facts, Event.Move move) {

    EventEffects.NodeCommand create() {
        return command("--modify", "--allow-create");
    }

    EventEffects.NodeCommand delete() {
        return command("--delete");
    }

    private EventEffects.NodeCommand command(String... action) {
        List<String> words = new ArrayList<>(List.of("cibadmin", "--scope=constraints", "--xml-text=" + XmlText.of(element())));
        words.addAll(List.of(action));
        return new EventEffects.NodeCommand(Optional.empty(), words);
    }

    private XmlElement element() {
        Resource resource = facts.resources().outermost(facts.resources().find(move.resource()).orElseThrow());
        Map<String, String> attributes = new TreeMap<>(
                Map.of("id", "lab-move-" + resource.name(), "rsc", resource.name(), "node", move.node(), "score", "INFINITY"));
        if (resource instanceof Clone clone && clone.isPromotable()) {
            // Schemas before 3.7 know only this name of the promoted role.
            attributes.put("role", "Master");
        }
        return new XmlElement("rsc_location", attributes, List.of());
    }
}
