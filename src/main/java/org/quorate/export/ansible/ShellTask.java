package org.quorate.export.ansible;

import static org.quorate.export.ansible.AnsibleText.map;

import java.util.List;
import java.util.Map;
import org.quorate.export.ansible.AnsibleText.Expression;
import org.quorate.export.ansible.AnsibleText.Script;

/// Creates tasks that run bash.
final class ShellTask {

    private ShellTask() {
    }

    /// @param keywords of the task, with their values
    static Map<String, Object> of(String name, List<String> script, Object... keywords) {
        Map<String, Object> task = map("name", name);
        task.putAll(map(keywords));
        task.put("ansible.builtin.shell",
                map("executable", "/bin/bash", "cmd", new Script("set -euo pipefail\n" + String.join("\n", script))));
        return task;
    }

    /// A block that changes nothing, and ends the play if the script fails on a host. A second task shows the script's messages,
    /// because Ansible would print them behind the whole script.
    ///
    /// @param result the variable that gets the script's result
    static Map<String, Object> query(String name, List<String> script, String result, Object... keywords) {
        Map<String, Object> run = of(name, script, "register", result, "changed_when", false, "failed_when", false);
        Map<String, Object> stop = map("name", "Stop if that has failed",
                "when", "%1$s is not skipped and %1$s.rc | d(1) != 0".formatted(result),
                "ansible.builtin.fail", map("msg", new Expression("%1$s.stderr | d(%1$s.msg, true)".formatted(result))));
        Map<String, Object> block = map("any_errors_fatal", true);
        block.putAll(map(keywords));
        block.put("block", List.of(run, stop));
        return block;
    }
}
