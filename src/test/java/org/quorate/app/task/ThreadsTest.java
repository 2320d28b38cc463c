package org.quorate.app.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;

class ThreadsTest {

    @Test
    void workThatIsAskedForAfterTheEndIsDropped() {
        for (ExecutorService threads : List.of(Threads.background(), Threads.writer())) {
            threads.shutdown();
            assertThat(threads.submit(() -> {})).isNotDone();
        }
    }
}
