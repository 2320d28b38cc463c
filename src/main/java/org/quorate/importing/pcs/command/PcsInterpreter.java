package org.quorate.importing.pcs.command;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.InitialCluster;
import org.quorate.model.ClusterPart;

/// Applies pcs commands one after another. Each command takes effect completely or not at all.
public final class PcsInterpreter {

    private final CommandTable table = new CommandTable();
    private final ClusterState state;

    private PcsInterpreter(ClusterState state) {
        this.state = state;
    }

    /// Creates an interpreter for commands that may change an existing cluster, unless they include `cluster setup`.
    ///
    /// @param neverCreated ids of resources that are known not to exist; see [#missingResources()]
    public static PcsInterpreter forScript(Set<String> neverCreated) {
        return new PcsInterpreter(new ClusterState(false, neverCreated));
    }

    /// Creates an interpreter for commands that start from an empty CIB.
    public static PcsInterpreter forWholeCib() {
        return new PcsInterpreter(new ClusterState(true, Set.of()));
    }

    /// Creates an interpreter for commands that change a known cluster.
    public static PcsInterpreter forCluster(InitialCluster cluster) {
        return new PcsInterpreter(InitialState.of(cluster));
    }

    /// @param arguments the words after `pcs`
    /// @throws Refusal if the command has no effect because pcs refuses it or Quorate does not support it
    public void apply(int line, List<String> arguments) {
        state.notes().startCommand(line);
        state.journal().startCommand(line);
        try {
            Arguments words = new Arguments(arguments);
            CommandTable.Command command = table.find(words).orElseThrow(() -> new Refusal("Quorate does not support this pcs command"));
            IntStream.range(0, command.length()).forEach(_ -> words.next("a command"));
            command.effect().accept(state, words);
            words.flag("--future");
            words.end();
            state.journal().commit();
        } catch (Refusal refusal) {
            state.journal().rollBack();
            throw refusal;
        }
    }

    /// Updates the configuration with the objects that a listing shows.
    public void observe(CibDraft listing) {
        ListedObjects.merge(listing, state.cib());
        state.journal().commit();
    }

    /// Returns the parts of the configuration that a command can change.
    public Set<ClusterPart> affectedBy(List<String> arguments) {
        Set<ClusterPart> everything = EnumSet.allOf(ClusterPart.class);
        try {
            return table.find(new Arguments(arguments)).map(CommandTable.Command::affected).orElse(everything);
        } catch (Refusal malformed) {
            return everything;
        }
    }

    /// Returns the ids that the commands refer to although they cannot exist at that point.
    public Set<String> missingResources() {
        return state.missingResources();
    }

    /// Returns the reasons, by line, why the effect of a command depends on the running cluster, unless a later command undid it.
    public Map<Integer, String> undetermined() {
        return state.notes().all().stream().filter(note -> note.severity() == Severity.ERROR)
                .collect(Collectors.toMap(Notes.Note::line, Notes.Note::text, (first, _) -> first));
    }

    public void writeTo(CibDraft draft) {
        state.writeTo(draft);
        SbdCommands.settings(state).ifPresent(draft::sbd);
        state.notes().all().stream().filter(note -> note.severity() != Severity.ERROR)
                .forEach(note -> draft.tell(note.severity(), note.line(), note.text()));
    }
}
