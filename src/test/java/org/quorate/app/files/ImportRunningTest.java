package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

/// A running cluster, imported in the window. A program of the test stands in the place of ssh.
@ExtendWith(WindowExtension.class)
class ImportRunningTest {

    private static final String CIB = """
            <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
            <nodes><node id="1" uname="shop1"/><node id="2" uname="shop2"/></nodes>
            <resources><primitive id="fence" class="stonith" type="fence_ipmilan"><instance_attributes id="fence-attributes">
            <nvpair id="fence-ip" name="ip" value="192.0.2.1"/><nvpair id="fence-password" name="password" value="hunter2"/>
            </instance_attributes></primitive></resources><constraints/></configuration></cib>
            """;

    private static void ssh(TestWindow window, String script) throws IOException {
        Path program = Files.writeString(window.home().resolve("ssh"), "#!/bin/sh\nfor mark; do :; done\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    private static void sshThatAnswers(TestWindow window) throws IOException {
        Files.writeString(window.home().resolve("cib"), CIB);
        ssh(window, """
                cat > /dev/null
                printf '\\n%s cib\\n' $mark; cat "${0%/*}/cib"; printf '\\n%s = 0\\n' $mark
                printf '\\n%s end\\n\\n%s = 0\\n' $mark $mark
                """);
    }

    @Test
    void aNodeIsAskedAndItsClusterOpened(TestWindow window) throws Exception {
        sshThatAnswers(window);
        window.dialogs().willAnswer("root@shop1");
        window.run(Command.IMPORT_RUNNING);
        Frames.until(() -> window.design().topology().all(ClusterNode.class).count() == 2);
        window.settle();
        window.fire("#import-note .button");
        assertThat(window.dialogs().asked()).last().asString().startsWith("root@shop1 was imported with").contains("fence-password")
                .doesNotContain("hunter2");
        assertThat(window.session().isUnsaved()).as("it is in no file yet").isTrue();
    }

    @Test
    void whatDiffersIsOfferedToTheDesignThatIsThere(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).design());
        sshThatAnswers(window);
        window.dialogs().willAnswer("shop1", "Merge into this design");
        window.run(Command.IMPORT_RUNNING);
        Frames.until(() -> window.lookup("#compare-import").tryQuery().isPresent());
        window.settle();
        window.fire("#compare-import");
        Frames.until(() -> window.design().topology().named(Primitive.class, "fence").isPresent());
    }

    @Test
    void whatSshSaysIsTold(TestWindow window) throws Exception {
        Design before = window.design();
        ssh(window, "echo 'Host key verification failed.' >&2\nexit 255\n");
        window.dialogs().willAnswer("shop1");
        window.run(Command.IMPORT_RUNNING);
        Frames.until(() -> window.dialogs().asked().size() == 2);
        assertThat(window.dialogs().asked()).last().asString()
                .startsWith("shop1 cannot be opened.\nThe ssh connection failed: Host key verification failed.");
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void cancelEndsTheCall(TestWindow window) throws Exception {
        Path started = window.home().resolve("pid");
        ssh(window, "echo $$ > \"${0%/*}/pid.new\"\nmv \"${0%/*}/pid.new\" \"${0%/*}/pid\"\nexec sleep 600\n");
        window.dialogs().willAnswer("shop1");
        window.run(Command.IMPORT_RUNNING);
        Frames.until(() -> Files.exists(started));
        ProcessHandle call = ProcessHandle.of(Long.parseLong(Files.readString(started).strip())).orElseThrow();
        window.fire("#status-cancel");
        Frames.until(() -> !call.isAlive());
        window.settle();
        assertThat(window.dialogs().asked()).hasSize(1);
        assertThat(window.stage().getScene().lookup(".status-work").isVisible()).as("it would take clicks from the status entries")
                .isFalse();
    }
}
