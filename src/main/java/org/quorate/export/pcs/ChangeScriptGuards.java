package org.quorate.export.pcs;

import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;

/// Checks that `build` and `push` add when they change a running cluster, which may differ from the earlier design.
///
/// @param leaving the services that the push removes
/// @param coming  those that it adds, and the way back removes
/// @param remotes the nodes to check before the push
record ChangeScriptGuards(List<String> leaving, List<String> coming, RemoteChecks remotes) {

    ChangeScriptGuards {
        leaving = List.copyOf(leaving);
        coming = List.copyOf(coming);
    }

    boolean removes() {
        return !leaving.isEmpty();
    }

    /// The functions that `build` and `push` call. No free text of the cluster is printed: the script cannot know what is a secret there.
    void helpers(ScriptText text, Spelling spelling) {
        text.lines("""

                review() {
                    trap - EXIT
                    show_changes
                    if ! grep -q '<node_state ' before.xml; then
                        echo "What Pacemaker would do is not known, nor whether something runs unmanaged: this CIB has no status."
                        echo "Build without a file, or from what 'pcs cluster cib' prints on the running cluster."; return
                    fi
                    held=$(standing before.xml | sed -nE '/unmanaged|maintenance|standby|OFFLINE/p')
                """);
        if (removes()) {
            text.lines("""
                        # What runs unmanaged, also by the name of the resource that it is an instance or a container of
                        loose=$(CIB_file=before.xml crm_mon -1r --output-as=xml | sed -nE '/ active="true".* managed="false"/!d
                            s/^ *<resource id="([^":]*).*/\\1/p; s/-(docker|podman|rkt)-[0-9]+$//p' | sort -u)
                    """);
            text.inside(spelling.command("if <<<\"$loose\" grep -xF",
                    leaving.stream().flatMap(name -> Stream.of("-e", name)).toList()));
            text.inside(List.of("then echo \"Not built: that runs and is not managed, so it cannot be removed.\" >&2; exit 1; fi"));
            text.inside(spelling.command("cp before.xml stopping.xml; logged pcs -f stopping.xml", disable()));
            text.line(
                    INDENTATION + "echo \"While what is removed stops, Pacemaker would do this:\"; foresee stopping.xml; rm stopping.xml");
        }
        text.lines("""
                    echo "From the present state to the new configuration, Pacemaker would do this:"; foresee new.xml
                    [[ -z $held ]] || printf '%s\\n' "More may stop or move when this ends; the guarded script shows what:" "$held"
                }""");
        remotes.writeFunctions(text);
        ScriptSnippet.functions(text, "change/review.bash");
        ScriptSnippet.program(text, "changes_program", "change/changes.awk");
    }

    /// For the beginning of `build`, until `review`.
    void explainFailure(ScriptText text) {
        text.line(INDENTATION + "rm -f build.log");
        text.line(INDENTATION + "trap \"echo 'Not built; the cluster is unchanged. Where it differs from the first design, "
                + "make the script from its CIB.' >&2\" EXIT");
    }

    /// The rest of `push`, when `former` has the present configuration.
    void push(ScriptText text, Spelling spelling) {
        text.lines("""
                    if [[ $(settings "$former"; standing "$former") != "$(settings before.xml; standing before.xml)" ]]; then
                        rm "$former"; echo "Nothing was pushed: the cluster has changed since build. Run that again." >&2; exit 1
                    fi
                """);
        text.line(INDENTATION + BuildText.WAY_BACK);
        if (!coming.isEmpty()) {
            echo(text, "Before you go back, disable %s. What depends on that stops with it.".formatted(String.join(", ", coming)));
        }
        text.line(INDENTATION + "trap 'echo \"Not finished: $state\" >&2' EXIT");
        if (removes()) {
            text.lines("""
                        state='what is to be removed may be disabled now, and what depends on it down. Go back, or build and push again.'
                        state+=' Keep this way back: that of a later push leaves it disabled.'
                        # Once removed, they would have only the default time to stop. Through cat, Ctrl-C shows no traceback of pcs.
                    """);
            echo(text, "Disabling what is to be removed: " + String.join(" ", leaving));
            String command = String.join("\n", spelling.command("pcs", disable(), List.of("--wait=600")));
            text.inside((command + " 2>&1 | cat").lines().toList());
        }
        text.inside(List.of("state=\"all of the change is in place, or nothing%s. 'pcs config' shows which.\""
                .formatted(removes() ? " but the disabling" : ""), BuildText.PUSH,
                "state=\"the change is in place, and the cluster goes on by itself. 'pcs status' shows how far it is.\"",
                "crm_resource --wait --timeout=600s", "trap - EXIT"));
    }

    private List<String> disable() {
        return Stream.concat(Stream.of("resource", "disable"), leaving.stream()).toList();
    }

    private static void echo(ScriptText text, String sentence) {
        text.line(INDENTATION + "echo " + ShellQuoting.word(ShellQuoting.comment(sentence)));
    }
}
