package org.quorate.importing.pcs;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.importing.draft.Part;
import org.quorate.importing.draft.SkipReason;
import org.quorate.model.ClusterPart;

/// Constraints as pcs prints them before 0.11.6.
final class OldConstraints {

    private static final Pattern LOCATION = Pattern.compile("Resource( pattern)?:(?: (.*))?");
    private static final Pattern NODE = Pattern.compile("(?:Node: )?(\\S+) \\(score:([^()]*)\\)(.*)");
    private static final Pattern NODES = Pattern.compile("(?:Enabled|Disabled) on:.*");
    private static final Pattern WITH_RULE = Pattern.compile("Constraint(?: \\([^)]*\\))?: (\\S+)(.*)");
    private static final Pattern BRACKETS = Pattern.compile(" *\\(([^()]*)\\)");
    private static final Pattern OPTION = Pattern.compile("([\\w-]+): ?(.*)");
    private static final Pattern ORDER =
            Pattern.compile("(?:(start|stop|promote|demote) )?(\\S+) then (?:(start|stop|promote|demote) )?(\\S+)(.*)");
    private static final Pattern COLOCATION = Pattern.compile("(\\S+) with (\\S+)(.*)");
    private static final Pattern TICKET = Pattern.compile("(?:(\\w+) )?([^\\s=]+) ([\\w-]+=.*)");
    private static final Map<String, String> KINDS =
            Map.of("Location", "rsc_location", "Ordering", "rsc_order", "Colocation", "rsc_colocation", "Ticket", "rsc_ticket");
    private static final String SECTION = "constraints";

    private final BlockLedger ledger;
    private final RuleText rules;

    OldConstraints(BlockLedger ledger) {
        this.ledger = ledger;
        rules = new RuleText(ledger);
    }

    void read(String section, Block block) {
        String kind = KINDS.get(section);
        Matcher resource = LOCATION.matcher(block.text());
        if (kind == null) {
            ledger.close(block, Set.of(ClusterPart.CONSTRAINTS));
        } else if (block.text().equals("Resource Sets:")) {
            ledger.heading(block);
            block.children().forEach(child -> ledger.object(child, SECTION, constraints -> sets(constraints.add(kind), child)));
        } else if (section.equals("Location") && resource.matches()) {
            ledger.heading(block);
            String attribute = resource.group(1) == null ? "rsc" : "rsc-pattern";
            block.children().forEach(child -> locations(attribute, Optional.ofNullable(resource.group(2)).orElse(""), child));
        } else {
            ledger.object(block, SECTION, constraints -> relation(constraints.add(kind), block));
        }
    }

    private void locations(String attribute, String resource, Block block) {
        Function<Part, Part> location = constraints -> constraints.add("rsc_location").set(attribute, resource);
        if (resource.isEmpty()) {
            ledger.warnIncomplete(block, ClusterPart.CONSTRAINTS,
                    "A location constraint with resource sets is not imported: this version of pcs does not print the sets.");
            ledger.skip(block, SkipReason.INCOMPLETE_OBJECT);
        } else if (!NODES.matcher(block.text()).matches()) {
            ledger.object(block, SECTION, constraints -> withRules(location.apply(constraints), block));
        } else if (!block.rest().isEmpty()) {
            ledger.object(block, SECTION, constraints -> node(location.apply(constraints), block.rest(), block));
        } else {
            ledger.heading(block);
            block.children()
                    .forEach(each -> ledger.object(each, SECTION, constraints -> node(location.apply(constraints), each.text(), each)));
        }
    }

    /// `Constraint: location-web (resource-discovery=exclusive)`
    private void withRules(Part location, Block block) {
        Matcher head = WITH_RULE.matcher(block.text());
        if (head.matches() && !block.children().isEmpty()) {
            options(location.set("id", head.group(1)), head.group(2), block);
            block.children().stream().filter(RuleText::isRule).forEach(rule -> rules.read(location, rule));
        }
    }

    private void node(Part location, String text, Block block) {
        Matcher node = NODE.matcher(text);
        if (node.matches()) {
            options(location.set("node", node.group(1)).set("score", node.group(2)), node.group(3), block);
        }
    }

    /// Reads the end of a line, and takes the line if nothing else is there: `(kind:Optional) (Options: a=1 b=2) (non-symmetrical) (id:x)`.
    private void options(Part constraint, String text, Block block) {
        Matcher brackets = BRACKETS.matcher(text);
        int end = 0;
        while (brackets.region(end, text.length()).lookingAt() && option(constraint, brackets.group(1))) {
            end = brackets.end();
        }
        if (end == text.length()) {
            ledger.take(block);
        }
    }

    private static boolean option(Part constraint, String text) {
        String pairs = text.replaceFirst("^Options: ", "");
        Matcher option = OPTION.matcher(text);
        if (text.equals("non-symmetrical")) {
            constraint.set("symmetrical", "false");
        } else if (Pairs.isList(pairs)) {
            Pairs.all(pairs).forEach(constraint::set);
        } else if (!option.matches() || option.group(1).equals("Options")) {
            return false;
        } else if (!option.group(2).isEmpty() && !text.equals("kind:Mandatory")) {
            // pcs prints an empty score and this kind where the CIB has none
            constraint.set(option.group(1), option.group(2));
        }
        return true;
    }

    private void relation(Part constraint, Block block) {
        Matcher order = ORDER.matcher(block.text());
        Matcher colocation = COLOCATION.matcher(block.text());
        Matcher ticket = TICKET.matcher(block.withoutId().text());
        if (constraint.name().equals("rsc_order") && order.matches()) {
            constraint.set("first", order.group(2)).set("then", order.group(4)).set("first-action", Optional.ofNullable(order.group(1)))
                    .set("then-action", Optional.ofNullable(order.group(3)));
            options(constraint, order.group(5), block);
        } else if (constraint.name().equals("rsc_colocation") && colocation.matches()) {
            options(constraint.set("rsc", colocation.group(1)).set("with-rsc", colocation.group(2)), colocation.group(3), block);
        } else if (constraint.name().equals("rsc_ticket") && ticket.matches()) {
            // `Promoted db loss-policy=stop ticket=site-a`
            constraint.set("id", block.id()).set("rsc", ticket.group(2)).set("rsc-role", Optional.ofNullable(ticket.group(1)));
            ledger.takePairs(block, ticket.group(3)).forEach(constraint::set);
        }
    }

    /// `set a b sequential=false (id:x) set c (id:y) setoptions score=10 (id:z)`
    private void sets(Part constraint, Block block) {
        Part now = constraint;
        for (String word : block.text().split(" ")) {
            if (word.equals("set")) {
                now = constraint.add("resource_set");
            } else if (word.equals("setoptions")) {
                now = constraint;
            } else if (word.startsWith("(id:") && word.endsWith(")")) {
                Part named = now.get("id").isPresent() ? constraint : now;
                named.set("id", word.substring("(id:".length(), word.length() - 1));
            } else if (word.indexOf('=') > 0) {
                now.set(word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1));
            } else if (now != constraint && !word.startsWith("(")) {
                now.add("resource_ref").set("id", word);
            } else {
                return;
            }
        }
        ledger.take(block);
    }
}
