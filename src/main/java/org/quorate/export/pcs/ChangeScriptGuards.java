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
/// @param keepsState whether agents of the cluster keep state in its configuration
/// @param isStaged whether the change concerns a node attribute that a resource writes and a rule reads
record ChangeScriptGuards(List<String> leaving, List<String> coming, RemoteChecks remotes, boolean keepsState, boolean isStaged) {

    private static final String WAIT = "crm_resource --wait --timeout=600s";
    private static final String WAY_BACK_WITH_STATE =
            "echo \"To roll back (also undoes later changes by others): bash ${0@Q} back $former\"";

    private static final List<String> REVIEW_FILES =
            List.of("pcs/runner/cib.py", "pcs/runner/objects.py", "pcs/runner/masking.py", "change/changes.py");
    private static final List<String> STAGE_FILES = List.of("pcs/runner/runtime.py", "pcs/runner/attributes.py", "pcs/runner/stages.py",
            "pcs/runner/removal.py", "pcs/runner/prediction.py", "pcs/runner/waiting.py", "change/staging.py",
            ScriptSnippet.ATTRIBUTE_WRITERS);

    ChangeScriptGuards {
        leaving = List.copyOf(leaving);
        coming = List.copyOf(coming);
    }

    boolean removes() {
        return !leaving.isEmpty();
    }

    /// Whether a rollback needs more than one pcs command.
    boolean hasBack() {
        return keepsState || isStaged;
    }

    /// The functions that `build` and `push` call. No free text of the cluster is printed: the script cannot know what is a secret there.
    void helpers(ScriptText text, Spelling spelling) {
        text.lines("""

                review() {
                    trap - EXIT
                    show_changes
                    if ! grep -q '<node_state ' before.xml; then
                        echo "Cannot predict Pacemaker's actions or detect unmanaged resources: this CIB has no status section."
                        echo "Build without a file, or from what 'pcs cluster cib' prints on the running cluster."; return
                    fi
                    held=$(standing before.xml | sed -nE '/unmanaged|maintenance|standby|OFFLINE/p')
                """);
        if (removes()) {
            stopIfActive(text, spelling, "CIB_file=before.xml active_resources ' managed=\"false\"'",
                    "Not built: cannot remove these running, unmanaged resources.");
        }
        if (removes() && !isStaged) {
            text.inside(spelling.command("cp before.xml stopping.xml; logged pcs -f stopping.xml", disable()));
            text.line(
                    INDENTATION
                            + "echo \"To stop the removed resources, Pacemaker would do this:\"; foresee stopping.xml; rm stopping.xml");
        }
        text.line(INDENTATION + "echo \"To apply the new configuration, Pacemaker would do this:\"; "
                + (isStaged ? "s=$(stages predict before.xml new.xml stage-present.xml); echo \"${s:-  nothing}\"; stages clean"
                        : "foresee new.xml"));
        text.lines("""
                    [[ -z $held ]] || printf '%s\\n' "More may stop or move when these states end; see the guarded script's plan:" "$held"
                }""");
        remotes.writeFunctions(text);
        ScriptSnippet.functions(text, "change/review.bash");
        if (hasBack()) {
            back(text);
        }
        if (isStaged) {
            ScriptSnippet.functions(text, "change/stages.bash");
        }
        text.lines("\n" + ScriptSnippet.fileWriter("write_python_modules",
                isStaged ? Stream.concat(REVIEW_FILES.stream(), STAGE_FILES.stream()).toList() : REVIEW_FILES));
        if (keepsState) {
            ScriptSnippet.functions(text, "change/runtime.bash");
            ScriptSnippet.program(text, "runtime_program", "pcs/runner/runtime.py");
            ScriptSnippet.program(text, "runtime_table", "/agents/runtime-values.txt");
        }
    }

    private void back(ScriptText text) {
        text.lines("""

                # back FILE: restores a saved configuration, apart from what agents write.
                back() {
                    cp -- "${1:?Specify the file that push has saved.}" back.xml
                    pcs cluster cib present.xml""");
        if (keepsState) {
            text.line(INDENTATION + "keep_runtime_values present.xml back.xml");
        }
        if (isStaged) {
            text.inside(List.of("stages write present.xml back.xml",
                    "if [[ -e stage-early.xml ]]; then pcs cluster cib-push stage-early.xml --config; await_attributes back.xml; fi",
                    "stages clean"));
        }
        text.lines(INDENTATION + "pcs cluster cib-push back.xml --config\n}");
    }

    /// Precedes the commands of `build`.
    void setStateAside(ScriptText text) {
        if (keepsState) {
            text.line(INDENTATION + "set_aside_runtime_constraints");
        }
    }

    /// For the end of `build`: commands that replace an object also remove what agents have written for it.
    void restoreState(ScriptText text) {
        if (keepsState) {
            text.line(INDENTATION + "keep_runtime_values before.xml new.xml");
        }
    }

    /// For the beginning of `build`, until `review`.
    void explainFailure(ScriptText text) {
        text.line(INDENTATION + "rm -f build.log");
        text.line(INDENTATION + "trap \"echo 'Not built; the cluster is unchanged. If the cluster differs from the old design, "
                + "create the script again from its CIB.' >&2\" EXIT");
    }

    /// The rest of `push`, when `former` has the present configuration.
    void push(ScriptText text, Spelling spelling) {
        if (keepsState) {
            text.line(INDENTATION + "for file in before.xml new.xml; do keep_runtime_values \"$former\" \"$file\" >/dev/null; done");
        }
        text.lines("""
                    if [[ $(settings "$former"; standing "$former") != "$(settings before.xml; standing before.xml)" ]]; then
                        rm "$former"; echo "Nothing was pushed: the cluster has changed since the build. Run build again." >&2; exit 1
                    fi
                """);
        if (isStaged) {
            text.line(INDENTATION + "stages write before.xml new.xml \"$former\"; base=before.xml");
        }
        text.line(INDENTATION + (hasBack() ? WAY_BACK_WITH_STATE : BuildText.WAY_BACK));
        if (!coming.isEmpty()) {
            echo(text, "Before you roll back, disable %s. Dependent resources also stop.".formatted(String.join(", ", coming)));
        }
        text.line(INDENTATION + "trap 'echo \"Not finished: $state\" >&2' EXIT");
        if (removes() && isStaged) {
            text.inside(List.of("state='rules may read copies of node attributes. Roll back.'",
                    "if [[ -e stage-held.xml ]]; then push_stage stage-held.xml; fi"));
        }
        if (removes()) {
            text.lines("""
                        state='resources to be removed may be disabled, and their dependents stopped. Roll back, or build and push again.'
                        state+=' Keep this rollback command: the one from a later push leaves them disabled.'
                        # After removal, resources would get only the default stop timeout. cat hides the traceback of pcs on Ctrl-C.
                    """);
            echo(text, "Disabling the resources to be removed: " + String.join(" ", leaving));
            String command = String.join("\n", spelling.command("pcs", disable()));
            text.inside((command + " 2>&1 | cat").lines().toList());
            text.line(INDENTATION + WAIT);
            stopIfActive(text, spelling, "active_resources", "Not removed: these resources still run. 'crm_mon -1rf' shows why.");
        }
        if (isStaged) {
            text.inside(List.of("state='the rules that wait for a node attribute are not in effect. Roll back, '",
                    "state+=\"or fix the cause and create the script again from the cluster's CIB.\"",
                    "if [[ -e stage-early.xml ]]; then push_stage stage-early.xml; await_attributes new.xml; fi"));
        }
        String exception = isStaged ? " (apart from the earlier stages)" : removes() ? " (apart from the disabling)" : "";
        text.inside(List.of("state=\"the change was applied either completely or not at all%s. Check with 'pcs config'.\""
                .formatted(exception), isStaged ? "push_stage new.xml; stages clean" : BuildText.PUSH,
                "state=\"the change is applied, and the cluster continues on its own. Check progress with 'pcs status'.\"",
                WAIT, "trap - EXIT"));
    }

    /// Stops the script if the shell command `listing` names a resource that the push removes.
    private void stopIfActive(ScriptText text, Spelling spelling, String listing, String message) {
        List<String> patterns = leaving.stream().flatMap(name -> Stream.of("-e", name)).toList();
        text.line(INDENTATION + "active=$(" + listing + ")");
        text.inside(spelling.command("if <<<\"$active\" grep -xF", patterns));
        text.line(INDENTATION + "then echo \"" + message + "\" >&2; exit 1; fi");
    }

    private List<String> disable() {
        return Stream.concat(Stream.of("resource", "disable"), leaving.stream()).toList();
    }

    private static void echo(ScriptText text, String sentence) {
        text.line(INDENTATION + "echo " + ShellQuoting.word(ShellQuoting.comment(sentence)));
    }
}
