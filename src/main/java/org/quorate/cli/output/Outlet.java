package org.quorate.cli.output;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;

/// Standard output: a reader that wants no more, as `head` does, is no failure; a disk that is full is one.
public final class Outlet extends FilterOutputStream {

    private boolean unwanted;

    public Outlet(OutputStream out) {
        super(out);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        if (!unwanted) {
            try {
                out.write(bytes, from, length);
            } catch (IOException failed) {
                forgive(failed);
            }
        }
    }

    @Override
    public void flush() throws IOException {
        if (!unwanted) {
            try {
                out.flush();
            } catch (IOException failed) {
                forgive(failed);
            }
        }
    }

    private void forgive(IOException failed) throws IOException {
        if (!Objects.toString(failed.getMessage(), "").matches("(?s).*(Broken pipe|pipe is being closed|pipe has been ended).*")) {
            throw failed;
        }
        unwanted = true;
    }
}
