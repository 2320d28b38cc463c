package org.quorate.export.pcs;

import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Topology;

/// Something that an operator sets on a running cluster: maintenance, standby, a ban, a move, or a disabled or unmanaged resource.
///
/// @param key         identifies it to the runner, with the names of the earlier configuration: `node birch standby`
/// @param description the object and its setting, such as `node birch: standby=on`
/// @param ending      the words of the command that ends the setting; empty: there is none, and the setting cannot be kept
/// @param keeping     adds the setting to the later configuration, for a prediction
/// @param hiding      removes it from the earlier configuration, so that a script has no command for it
public record OperatorSetting(String key, String description, List<String> ending, UnaryOperator<Topology> keeping,
        UnaryOperator<Topology> hiding) {

    public OperatorSetting {
        ending = List.copyOf(ending);
    }

    /// A setting that ends with the change, whatever the options.
    static OperatorSetting lost(String key, String description) {
        return new OperatorSetting(key, description, List.of(), topology -> topology, topology -> topology);
    }

    public boolean canBeKept() {
        return !ending.isEmpty();
    }

    /// Returns the command that ends the setting, quoted for a shell.
    public String command() {
        return ShellQuoting.words(ending);
    }

    /// Returns the setting with the command that ends it.
    public String line() {
        return description + ". To end it: " + command();
    }
}
