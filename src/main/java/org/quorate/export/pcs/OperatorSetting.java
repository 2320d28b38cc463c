package org.quorate.export.pcs;

import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Topology;

/// Something that an operator sets on a running cluster: maintenance, standby, a ban, a move, or a disabled or unmanaged resource.
///
/// @param description the object and its setting, such as `node birch: standby=on`
/// @param ending      the arguments of the pcs command that ends the setting; empty: there is none, and the setting cannot be kept
/// @param keeping     adds the setting to a configuration that has its object
public record OperatorSetting(String description, List<String> ending, UnaryOperator<Topology> keeping) {

    public OperatorSetting {
        ending = List.copyOf(ending);
    }

    public boolean canBeKept() {
        return !ending.isEmpty();
    }

    /// Returns the command that ends the setting, quoted for a shell.
    public String command() {
        return "pcs " + ShellQuoting.words(ending);
    }

    /// Returns the setting with the command that ends it.
    public String line() {
        return description + ". To end it: " + command();
    }
}
