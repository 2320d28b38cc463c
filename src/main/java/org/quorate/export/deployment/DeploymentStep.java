package org.quorate.export.deployment;

import java.util.List;
import org.quorate.export.pcs.command.ShellQuoting;

/// One step of a deployment. No text contains a line break or a control character.
///
/// @param place    where the step is performed
/// @param notes    explanations or manual tasks, a paragraph each
/// @param commands for bash, in order
public record DeploymentStep(String title, String place, List<String> notes, List<String> commands) {

    public DeploymentStep {
        place = ShellQuoting.comment(place);
        notes = notes.stream().map(note -> ShellQuoting.comment(note.strip().replace('\n', ' '))).toList();
        commands = List.copyOf(commands);
    }
}
