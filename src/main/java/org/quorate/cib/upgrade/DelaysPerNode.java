package org.quorate.cib.upgrade;

import java.util.List;
import org.quorate.cib.XmlElement;

/// A delay for each node (`node1:0s;node2:10s`), which a fence device can have since Pacemaker 2.1.2. Older ones
/// take it for no delay at all.
///
/// Source: ChangeLog of 2.1.2; daemons/fenced/fenced_commands.c of 2.0 (`get_action_delay_base`)
final class DelaysPerNode implements Rewriting.Step {

    private final Rewriting rewriting;

    DelaysPerNode(Rewriting rewriting) {
        this.rewriting = rewriting;
    }

    @Override
    public List<XmlElement> apply(XmlElement element, Rewriting.Place place) {
        String value = element.attributes().getOrDefault("value", "");
        if (!element.name().equals("nvpair") || !"pcmk_delay_base".equals(element.attributes().get("name")) || !value.contains(":")) {
            return List.of(element);
        }
        rewriting.lose(element, place,
                "pcmk_delay_base=%s is omitted: Pacemaker before 2.1.2 does not support per-node delays and would not wait."
                        .formatted(value));
        return List.of();
    }
}
