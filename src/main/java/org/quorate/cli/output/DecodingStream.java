package org.quorate.cli.output;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/// Passes UTF-8 on as text. An incomplete character waits for its remaining bytes.
final class DecodingStream extends OutputStream {

    private final ByteBuffer pending = ByteBuffer.allocate(4096);
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    private final Consumer<String> target;

    DecodingStream(Consumer<String> target) {
        this.target = target;
    }

    @Override
    public void write(int value) {
        if (!pending.put((byte) value).hasRemaining()) {
            flush();
        }
    }

    @Override
    public void flush() {
        CharBuffer text = CharBuffer.allocate(pending.position());
        decoder.decode(pending.flip(), text, false);
        pending.compact();
        if (text.flip().hasRemaining()) {
            target.accept(text.toString());
        }
    }
}
