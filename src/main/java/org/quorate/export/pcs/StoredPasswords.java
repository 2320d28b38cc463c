package org.quorate.export.pcs;

import java.util.List;
import java.util.Map;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Design;

/// Turns the passwords that a design contains into secrets that the script sets itself, so that no command gets one as an argument.
final class StoredPasswords {

    private final org.quorate.cib.Secrets replaced = new org.quorate.cib.Secrets();

    /// @param designs all that the script is made from
    StoredPasswords(List<Design> designs) {
        designs.forEach(replaced::reserveNames);
    }

    Design asSecrets(Design design) {
        return replaced.withoutPasswords(design);
    }

    /// Returns the variables that the user has to set.
    List<String> toSupply(Secrets used) {
        return used.variables().entrySet().stream().filter(secret -> replaced.text(secret.getKey()).isEmpty()).map(Map.Entry::getValue)
                .toList();
    }

    /// Sets the variables of those secrets.
    void write(ScriptText text, Secrets used) {
        used.variables().forEach((name, variable) -> replaced.text(name)
                .ifPresent(password -> text.line(variable + "=" + ShellQuoting.word(password))));
    }
}
