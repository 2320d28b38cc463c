package org.quorate.export.pcs;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.export.change.SettingProcedure;

/// The part of guarded scripts and change scripts that is the same for every design and target: options, checks, plan, approval and push.
///
/// Its text is the bash files of the resource folder `export/pcs/runner` and the shared checks, unchanged, and one function that writes the
/// Python files of that folder into the work folder of a run.
public final class Runner {

    private static final String FOLDER = "pcs/runner/";

    private static final List<String> BASH_FILES = List.of(FOLDER + "header.bash", FOLDER + "output.bash", FOLDER + "options.bash",
            FOLDER + "preconditions.bash", FOLDER + "build.bash", FOLDER + "plan.bash", FOLDER + "forming.bash", FOLDER + "joining.bash",
            "checks/remote-port.bash", "checks/remote-firewall.bash", FOLDER + "watchdog.bash", FOLDER + "apply.bash",
            FOLDER + "retirement.bash", FOLDER + "membership.bash", FOLDER + "departure.bash", FOLDER + "verification.bash", FOLDER
                    + "change.bash");

    private static final List<String> PYTHON_FILES = List.of("helper.py", "cib.py", "workcopy.py", "completion.py", "objects.py", "plan.py",
            "constraints.py", "masking.py", "agents.py", "prediction.py", "removal.py", "joining.py", "corosync.py", "status.py",
            "runtime.py", "pcsd.py", "hosts.py", "membership.py", "sbd.py", "reliance.py", "watchdog.py", "history.py", "attributes.py",
            "stages.py", "waiting.py", "retirement.py", "operators.py", "renames.py", "departure.py", "leftovers.py", "unfinished.py");

    private static final List<String> PYTHON_FILES_AND_DATA =
            Stream.concat(PYTHON_FILES.stream().map(FOLDER::concat),
                    Stream.of("/agents/runtime-values.txt", "/option-history.txt", SettingOwner.LIST, SettingProcedure.TABLE,
                            ScriptSnippet.ATTRIBUTE_WRITERS))
                    .toList();

    /// Ends with the call of `main`, so it comes last.
    private static final String MAIN_FILE = FOLDER + "main.bash";

    private static final String TEXT = Stream
            .concat(BASH_FILES.stream().map(ScriptSnippet::read),
                    Stream.of(ScriptSnippet.keyCheck(), ScriptSnippet.fileWriter("write_python_modules", PYTHON_FILES_AND_DATA),
                            ScriptSnippet.read(MAIN_FILE)))
            .collect(Collectors.joining("\n"));

    private Runner() {
    }

    public static String text() {
        return TEXT;
    }

    /// Returns a script with one line in the place of its runner, for a preview.
    public static String omittedFrom(String script) {
        return script.endsWith(TEXT)
                ? script.substring(0, script.length() - TEXT.length()) + "# The runner follows here. This preview omits it.\n" : script;
    }

    /// The SHA-256 of the text, as `sha256sum` prints it.
    public static String checksum() {
        return Hashing.sha256().hashString(TEXT, StandardCharsets.UTF_8).toString();
    }
}
