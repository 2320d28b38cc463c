package org.quorate.app.task;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The threads behind the windows. A result may reach a window after they were shut down, and ask for more work: that is dropped.
public final class Threads {

    private Threads() {
    }

    /// For work that nobody waits for when the program ends. A sweep and a report leave two threads for the results of edits.
    public static ExecutorService background() {
        return pool(4, Thread.ofPlatform().daemon().name("quorate-", 1).factory());
    }

    /// Runs one job after the other, and keeps the program from ending meanwhile.
    public static ExecutorService writer() {
        return pool(1, Thread.ofPlatform().daemon(false).name("quorate-recovery").factory());
    }

    private static ExecutorService pool(int size, ThreadFactory threads) {
        return new ThreadPoolExecutor(size, size, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads,
                new ThreadPoolExecutor.DiscardPolicy());
    }
}
