package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.app.task.Threads;
import org.quorate.model.Design;
import org.quorate.template.Templates;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.util.WaitForAsyncUtils;

@ExtendWith(ApplicationExtension.class)
class WarmUpTest {

    @Test
    void theFirstDesignOfSomeSizeIsCheckedAFewTimesMore(@TempDir Path home) throws TimeoutException {
        try (ThreadPoolExecutor background = (ThreadPoolExecutor) Threads.background()) {
            Workspace work = WaitForAsyncUtils.waitForAsyncFx(30_000,
                    () -> Workspace.of(TestWindow.program(home, background, background, new ScriptedDialogs())));
            WarmUp warmUp = WaitForAsyncUtils.waitForAsyncFx(30_000, () -> WarmUp.of(work));
            Frames.after(() -> work.session().replace(large(), true));
            assertThat(warmUp.isRunning()).as("before it is on the screen").isFalse();
            assertThat(beginsWith(TestWindow.threeNodes(), work, warmUp)).isFalse();

            long before = background.getTaskCount();
            assertThat(beginsWith(large(), work, warmUp)).isTrue();
            Frames.until(() -> !warmUp.isRunning());
            long warming = background.getTaskCount() - before;

            assertThat(beginsWith(large(), work, warmUp)).isFalse();
            assertThat(background.getTaskCount() - before - warming).isLessThan(warming);
        }
    }

    private static Design large() {
        return Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of());
    }

    /// Whether it runs at the moment at which the design has been checked.
    private static boolean beginsWith(Design design, Workspace work, WarmUp warmUp) throws TimeoutException {
        AtomicBoolean isRunning = new AtomicBoolean();
        Frames.after(() -> {
            work.session().replace(design, true);
            work.seen().set(true);
            work.check().listen(() -> isRunning.set(warmUp.isRunning()));
        });
        Frames.until(() -> !work.check().isStale());
        return isRunning.get();
    }
}
