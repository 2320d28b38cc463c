package org.quorate.importing.pcs;

import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.importing.draft.Part;
import org.quorate.model.ClusterPart;

/// Sets of attributes as pcs prints them: `Attributes: a=1 b=2`, or `Attributes: SETID score=1` with a pair on each line below.
final class SetText {

    /// pcs would quote a value that looks like this
    private static final Pattern TWO_PAIRS = Pattern.compile("[^=\"']++=[^\\s\"']*+ [\\w-]++=");

    private final BlockLedger ledger;
    private final RuleText rules;

    SetText(BlockLedger ledger) {
        this.ledger = ledger;
        rules = new RuleText(ledger);
    }

    void read(Part parent, String element, Block block) {
        String rest = block.withoutId().rest();
        int blank = rest.indexOf(' ');
        String first = blank < 0 ? rest : rest.substring(0, blank);
        Part set = parent.add(element).at(block.line());
        if (!first.isEmpty() && first.indexOf('=') < 0) {
            set.set("id", first);
            String options = blank < 0 ? "" : rest.substring(blank + 1);
            if (options.matches("(?:score=\\S+)?")) {
                ledger.takePairs(block, options).forEach(set::set);
            }
        } else {
            ledger.takePairs(block, rest).forEach(set::pair);
        }
        for (Block child : block.children()) {
            if (RuleText.isRule(child)) {
                rules.read(set, child);
            } else if (child.text().equals("=")) {
                ledger.take(child);
                ledger.warnIncomplete(child, ClusterPart.PARAMETERS,
                        "pcs does not print an option that refers to another, so the parameters are unknown. Import the CIB instead.");
            } else if (child.text().indexOf('=') > 0 && !TWO_PAIRS.matcher(child.text()).lookingAt()) {
                Map.Entry<String, String> pair = Pairs.one(child.withoutId().text());
                set.pair(pair.getKey(), pair.getValue()).set("id", child.id()).at(child.line());
                ledger.take(child);
            }
        }
    }
}
