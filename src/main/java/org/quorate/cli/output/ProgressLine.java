package org.quorate.cli.output;

/// How far long work has come, in a line of a terminal that is written over and cleared at the end. Elsewhere it writes nothing.
public final class ProgressLine implements AutoCloseable {

    private final Streams streams;
    private final String work;
    private String shown = "";

    /// @param work a few words, such as "trying failures"
    public ProgressLine(Streams streams, String work) {
        this.streams = streams;
        this.work = Terminal.line(work);
    }

    public synchronized void show(long done, long total) {
        if (!streams.terminal() || total <= 0) {
            return;
        }
        String line = work + ": " + 100 * done / total + " %";
        if (!line.equals(shown)) {
            write(line);
        }
    }

    @Override
    public synchronized void close() {
        if (!shown.isEmpty()) {
            write("");
        }
    }

    private void write(String line) {
        streams.notes().print("\r" + line + " ".repeat(Math.max(0, shown.length() - line.length())) + "\r");
        streams.notes().flush();
        shown = line;
    }
}
