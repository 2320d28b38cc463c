package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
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

    private final Design large = Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of());

    @Test
    void theFirstDesignOfSomeSizeIsCheckedAFewTimesMore(@TempDir Path home) throws TimeoutException {
        try (ThreadPoolExecutor background = (ThreadPoolExecutor) Threads.background()) {
            Workspace work = WaitForAsyncUtils.waitForAsyncFx(30_000,
                    () -> Workspace.of(TestWindow.program(home, background, background, new ScriptedDialogs())));
            WarmUp warmUp = WaitForAsyncUtils.waitForAsyncFx(30_000, () -> WarmUp.of(work));
            Frames.after(() -> work.seen().set(true));
            assertThat(beginsWith(TestWindow.threeNodes(), work, warmUp)).isFalse();

            assertThat(beginsWith(large, work, warmUp)).isTrue();
            long begun = background.getTaskCount();
            Frames.until(() -> !warmUp.isRunning());
            assertThat(background.getTaskCount()).isGreaterThan(begun);
            assertThat(work.session().design()).isSameAs(large);

            assertThat(beginsWith(Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of()), work, warmUp)).isFalse();
        }
    }

    private static boolean beginsWith(Design design, Workspace work, WarmUp warmUp) throws TimeoutException {
        boolean isRunning = WaitForAsyncUtils.waitForAsyncFx(30_000, () -> {
            work.session().replace(design, true);
            return warmUp.isRunning();
        });
        Frames.until(() -> !work.check().isStale());
        return isRunning;
    }
}
