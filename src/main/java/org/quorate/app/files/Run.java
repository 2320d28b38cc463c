package org.quorate.app.files;

import java.time.Instant;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;

/// One run of the program. Process numbers are used again, so the start counts too.
public record Run(long process, String started) {

    public static Run current() {
        return of(ProcessHandle.current());
    }

    /// A name for a file that no other window or run takes. A UUID would delay the start, for a generator of secure numbers.
    public static String freshName() {
        return ProcessHandle.current().pid() + "-" + Long.toHexString(ThreadLocalRandom.current().nextLong());
    }

    /// What [#write] has written.
    ///
    /// @throws NumberFormatException if that is something else
    public static Run read(Properties properties) {
        return new Run(Long.parseLong(properties.getProperty("process", "0")), properties.getProperty("started", ""));
    }

    public void write(Properties properties) {
        properties.setProperty("process", Long.toString(process));
        properties.setProperty("started", started);
    }

    public boolean isAlive() {
        return process > 0 && ProcessHandle.of(process).filter(ProcessHandle::isAlive).map(Run::of).filter(this::equals).isPresent();
    }

    private static Run of(ProcessHandle process) {
        return new Run(process.pid(), process.info().startInstant().map(Instant::toString).orElse(""));
    }
}
