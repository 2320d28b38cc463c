package org.quorate.importing.pcs;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.importing.draft.Part;
import org.quorate.importing.draft.SkipReason;
import org.quorate.model.ClusterPart;

/// Constraints as pcs prints them since 0.11.6.
final class NewConstraints {

    private static final Pattern COLOCATION = Pattern.compile("(?:(\\w+) )?resource '(.+?)' with (?:(\\w+) )?resource '(.+?)'");
    private static final Pattern ORDER = Pattern.compile("(?:(\\w+) )?resource '(.+?)' then (?:(\\w+) )?resource '(.+?)'");
    private static final Pattern TICKET = Pattern.compile("(?:(\\w+) )?resource '(.+?)' depends on ticket '(.+)'");
    private static final Pattern LOCATION =
            Pattern.compile("(?:(\\w+) )?resource( pattern)? '(.+?)'(?: (prefers|avoids) node '(.+)' with score (\\S+))?");
    private static final Pattern QUOTED = Pattern.compile("'([^']+)'");
    private static final Map<String, String> KINDS =
            Map.of("Location", "rsc_location", "Colocation", "rsc_colocation", "Order", "rsc_order", "Ticket", "rsc_ticket");

    private final BlockLedger ledger;
    private final RuleText rules;

    NewConstraints(BlockLedger ledger) {
        this.ledger = ledger;
        rules = new RuleText(ledger);
    }

    /// Whether a line is in the words of these versions.
    static boolean isNew(Block block) {
        String text = block.withoutId().text();
        return text.startsWith("Set Constraint:") || COLOCATION.matcher(text).matches() || ORDER.matcher(text).matches()
                || TICKET.matcher(text).matches() || LOCATION.matcher(text).matches();
    }

    void read(String section, Block block) {
        String text = block.withoutId().text();
        if (section.equals("Location") && text.startsWith("Set Constraint:")) {
            ledger.warnIncomplete(block, ClusterPart.CONSTRAINTS,
                    "Location constraint %s is not imported: pcs does not print the node and score of a constraint with resource sets."
                            .formatted(block.rest()));
            ledger.skip(block, SkipReason.INCOMPLETE_OBJECT);
        } else {
            ledger.object(block, "constraints", constraints -> constraint(constraints, section, block));
        }
    }

    private void constraint(Part constraints, String section, Block block) {
        String text = block.withoutId().text();
        Matcher colocation = COLOCATION.matcher(text);
        Matcher order = ORDER.matcher(text);
        Matcher ticket = TICKET.matcher(text);
        Matcher location = LOCATION.matcher(text);
        Part part = constraints.add(KINDS.getOrDefault(section, "rsc_location")).set("id", block.id());
        if (text.startsWith("Set Constraint:") && KINDS.containsKey(section)) {
            part.set("id", Optional.of(block.rest()).filter(id -> !id.isEmpty()));
        } else if (section.equals("Colocation") && colocation.matches()) {
            part.set("rsc", colocation.group(2)).set("with-rsc", colocation.group(4))
                    .set("rsc-role", Optional.ofNullable(colocation.group(1)))
                    .set("with-rsc-role", Optional.ofNullable(colocation.group(3)));
        } else if (section.equals("Order") && order.matches()) {
            part.set("first", order.group(2)).set("then", order.group(4)).set("first-action", Optional.ofNullable(order.group(1)))
                    .set("then-action", Optional.ofNullable(order.group(3)));
        } else if (section.equals("Ticket") && ticket.matches()) {
            part.set("rsc", ticket.group(2)).set("ticket", ticket.group(3)).set("rsc-role", Optional.ofNullable(ticket.group(1)));
        } else if (section.equals("Location") && location.matches() && (location.group(4) != null || !block.children().isEmpty())) {
            part.set(location.group(2) == null ? "rsc" : "rsc-pattern", location.group(3)).set("role",
                    Optional.ofNullable(location.group(1)));
            if (location.group(4) != null) {
                part.set("node", location.group(5)).set("score", (location.group(4).equals("avoids") ? "-" : "") + location.group(6));
            }
        } else {
            return;
        }
        ledger.take(block);
        block.children().forEach(child -> part(part, child));
    }

    private void part(Part constraint, Block block) {
        if (block.text().equals("Rules:") || block.text().equals("Lifetime:")) {
            Part parent = block.head().equals("Rules") ? constraint : constraint.the("lifetime");
            block.children().stream().filter(RuleText::isRule).forEach(rule -> rules.read(parent, rule));
            if (!block.children().isEmpty()) {
                ledger.take(block);
            }
        } else if (block.head().equals("Resource Set")) {
            set(constraint.add("resource_set"), block);
        } else {
            options(constraint, block);
        }
    }

    private void set(Part set, Block block) {
        ledger.take(block);
        if (!block.rest().isEmpty()) {
            set.set("id", block.rest());
        }
        for (Block child : block.children()) {
            if (!child.head().equals("Resources")) {
                options(set, child);
            } else if (QUOTED.matcher(child.rest()).replaceAll("").matches("[, ]*")) {
                QUOTED.matcher(child.rest()).results().forEach(name -> set.add("resource_ref").set("id", name.group(1)));
                ledger.take(child);
            }
        }
    }

    private void options(Part part, Block block) {
        ledger.takePairs(block, block.text()).forEach((name, value) -> part.set(name, truth(name, value)));
    }

    /// these versions print 1 and 0, whatever the CIB has
    private static String truth(String name, String value) {
        boolean isTruth = name.equals("symmetrical") || name.equals("sequential") || name.equals("require-all");
        return !isTruth ? value : value.equals("1") ? "true" : value.equals("0") ? "false" : value;
    }
}
