package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.export.cib.XPaths;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.model.Value;

/// Lets an XPath compare [StoredPasswords] without containing them. It reads them from the status of a private copy of the CIB.
final class ComparedSecrets {

    private final StoredPasswords stored;
    private final Secrets secrets;
    /// The variable of each secret that an XPath reads.
    private final Map<String, String> used = new LinkedHashMap<>();

    ComparedSecrets(StoredPasswords stored, Secrets secrets) {
        this.stored = stored;
        this.secrets = secrets;
    }

    /// Returns a value as the design has it, as far as the script knows it.
    String filled(String value) {
        return SecretPlaceholder.filled(value, name -> stored.text(name).filter(_ -> secrets.variables().containsKey(name)));
    }

    /// Returns an XPath expression for the [#filled] value.
    String expression(String value) {
        List<String> pieces = new ArrayList<>();
        String rest = value;
        for (String name : SecretPlaceholder.namesIn(value).toList()) {
            String placeholder = SecretPlaceholder.of(new Value.Secret(name));
            int start = rest.indexOf(placeholder);
            pieces.add(XPaths.literal(rest.substring(0, start)));
            pieces.add("/cib/status/stored/@" + used.computeIfAbsent(name, secrets.variables()::get));
            rest = rest.substring(start + placeholder.length());
        }
        pieces.add(XPaths.literal(rest));
        return "concat(" + String.join(",", pieces) + ")";
    }

    /// Sets the shell variable `compared` to the file in which the expressions work.
    void write(ScriptText text) {
        if (used.isEmpty()) {
            text.line("compared=work.xml");
            return;
        }
        String attributes = used.entrySet().stream()
                .map(secret -> " %s=\"%s\"".formatted(secret.getValue(), SecretPlaceholder.of(new Value.Secret(secret.getKey()))))
                .collect(Collectors.joining());
        text.line("compared=$(mktemp); trap 'rm -f \"$compared\"' EXIT; cat work.xml >\"$compared\"");
        text.line("CIB_file=$compared cibadmin --create -o status --xml-text '<stored" + attributes + "/>'");
        text.line("fill_secrets \"$compared\" " + String.join(" ", new Secrets(used).assignments()));
    }
}
