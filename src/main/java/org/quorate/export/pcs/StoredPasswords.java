package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.agents.Disclosure;
import org.quorate.agents.StoredValue;
import org.quorate.agents.StoredValue.Part;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.cib.StoredValues;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Design;

/// Turns each value of a design that may be a password into a secret that the script sets itself, so that no command gets one as an
/// argument.
public final class StoredPasswords {

    /// A secret holds no control character and no placeholder. These stay in the command, between several secrets.
    private static final Pattern NOT_IN_A_SECRET =
            Pattern.compile("QUORATE-SECRET\\((?:[^()]*\\))?|[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{FFFE}\\x{FFFF}]|\\z");

    private final org.quorate.cib.Secrets replaced = new org.quorate.cib.Secrets();
    private final List<Design> designs;
    private final List<Disclosure> disclosures;

    /// @param designs all that the script is made from
    public StoredPasswords(List<Design> designs) {
        this.designs = List.copyOf(designs);
        designs.forEach(replaced::reserveNames);
        disclosures = designs.stream().map(design -> new Disclosure(design.topology())).toList();
    }

    public Design asSecrets(Design design) {
        return replaced.replaced(design, value -> withheld(value).stream().flatMap(part -> pieces(part).stream()).toList());
    }

    /// The strictest design decides for all, so that an unchanged value looks the same in each.
    private List<Part> withheld(StoredValue value) {
        return disclosures.stream().map(disclosure -> disclosure.withheld(value)).max(Comparator.comparingInt(List::size)).orElseThrow();
    }

    private static List<Part> pieces(Part part) {
        List<Part> pieces = new ArrayList<>();
        Matcher gap = NOT_IN_A_SECRET.matcher(part.text());
        for (int start = 0; gap.find(); start = gap.end()) {
            if (start < gap.start()) {
                pieces.add(new Part(part.secretName(), part.start() + start, part.text().substring(start, gap.start()), part.isPassword()));
            }
        }
        return pieces;
    }

    /// Returns the text of a secret; empty if the user supplies it.
    public Optional<String> text(String secret) {
        return replaced.text(secret);
    }

    /// Returns a text as the design has it.
    public String filled(String text) {
        return SecretPlaceholder.filled(text, replaced::text);
    }

    /// Returns the variables that the user has to set.
    public List<String> toSupply(Secrets used) {
        return used.variables().entrySet().stream().filter(secret -> text(secret.getKey()).isEmpty()).map(Map.Entry::getValue).toList();
    }

    /// Returns the parameters of the designs whose other values, as a cluster may have them, are no passwords either.
    List<String> harmlessNames() {
        Set<String> harmless = new TreeSet<>();
        Set<String> others = new TreeSet<>();
        for (int i = 0; i < designs.size(); i++) {
            for (StoredValue value : StoredValues.of(designs.get(i).topology())) {
                (disclosures.get(i).hasHarmlessName(value) ? harmless : others).add(value.name());
            }
        }
        return harmless.stream().filter(name -> !others.contains(name) && name.matches("[\\w.-]+")).toList();
    }

    /// Sets the variables of those secrets.
    void write(ScriptText text, Secrets used) {
        used.variables().forEach(
                (name, variable) -> text(name).ifPresent(password -> text.line(variable + "=" + ShellQuoting.word(password))));
    }
}
