package org.quorate.importing.source;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;

/// Unpacks gzip, bzip2 and xz, told by the first bytes.
final class Packing {

    /// a packed file may be packed again
    private static final int MOST_LAYERS = 3;
    /// an xz file says itself how much memory it takes; `xz -9` takes 65 MiB
    private static final int XZ_MEMORY_KIB = 128 << 10;
    private static final int TAR_MARK = 257;

    private Packing() {
    }

    /// @return the content, which can be marked for reading its beginning twice
    static InputStream unpacked(InputStream packed) throws IOException {
        InputStream in = new BufferedInputStream(packed, 1 << 16);
        for (int layer = 0; layer < MOST_LAYERS; layer++) {
            byte[] first = beginning(in, 6);
            if (begins(first, 0x1f, 0x8b)) {
                in = new BufferedInputStream(new GZIPInputStream(in, 1 << 16));
            } else if (begins(first, 'B', 'Z', 'h')) {
                in = new BufferedInputStream(new BZip2CompressorInputStream(in, true));
            } else if (begins(first, 0xfd, '7', 'z', 'X', 'Z', 0)) {
                in = new BufferedInputStream(XZCompressorInputStream.builder().setInputStream(in).setDecompressConcatenated(true)
                        .setMemoryLimitKiB(XZ_MEMORY_KIB).get());
            } else {
                return in;
            }
        }
        return in;
    }

    /// Whether it has the mark of a tar or zip archive. Asking their readers costs each start of the program 30 ms.
    static boolean mayBeArchive(InputStream in) throws IOException {
        String first = new String(beginning(in, TAR_MARK + "ustar".length()), StandardCharsets.ISO_8859_1);
        return first.startsWith("PK") || first.startsWith("ustar", TAR_MARK);
    }

    /// The first bytes, which stay to be read.
    static byte[] beginning(InputStream in, int length) throws IOException {
        in.mark(length);
        byte[] first = in.readNBytes(length);
        in.reset();
        return first;
    }

    private static boolean begins(byte[] bytes, int... with) {
        for (int i = 0; i < with.length; i++) {
            if (i >= bytes.length || (bytes[i] & 0xff) != with[i]) {
                return false;
            }
        }
        return true;
    }
}
