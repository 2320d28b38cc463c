package org.quorate.importing.source;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.NamedText;

/// Goes through a tar or zip archive as a stream: nothing is written, links are not followed, and only what the report wants is kept.
final class Archive {

    private static final int TAR_HEADER = 512;
    /// an ordinary support archive has 100,000 entries and unpacks to some GB
    static final int MOST_ENTRIES = 2_000_000;
    static final long MOST_BYTES = 64L << 30;
    /// `sos collect` puts the archives of all nodes into one
    private static final int DEEPEST = 2;
    private static final Pattern NESTED = Pattern.compile(".*\\.(?:tar(?:\\.\\w+)?|tgz|tbz2?|txz)");

    private final String name;
    private final Report report;
    private final int mostEntries;
    private int entries;
    private long bytes;

    private Archive(String name, Report report, int mostEntries) {
        this.name = name;
        this.report = report;
        this.mostEntries = mostEntries;
    }

    /// @param in can be marked
    /// @return what is in it; empty if it is no archive
    static Optional<Source> read(String name, InputStream in) throws IOException, UnusableFileException {
        return read(name, in, MOST_ENTRIES);
    }

    static Optional<Source> read(String name, InputStream in, int mostEntries) throws IOException, UnusableFileException {
        if (!is(in)) {
            return Optional.empty();
        }
        Report report = new Report(name);
        new Archive(name, report, mostEntries).read(in, "", 0);
        Source found = report.found();
        return Optional.of(new Source(found.files().stream().map(file -> shortened(name, file)).toList(), found.told()));
    }

    /// The whole path is said once; before each finding it would fill the line.
    private static NamedText shortened(String name, NamedText file) {
        return new NamedText(name + file.name().substring(name.length()).replaceFirst("^/.+/.+/", "/.../"), file.text(), file.node(),
                file.copies());
    }

    private static boolean is(InputStream in) throws IOException {
        byte[] first = Packing.beginning(in, TAR_HEADER);
        return TarArchiveInputStream.matches(first, first.length) || ZipArchiveInputStream.matches(first, first.length);
    }

    private static ArchiveInputStream<? extends ArchiveEntry> opened(InputStream in) throws IOException {
        byte[] first = Packing.beginning(in, TAR_HEADER);
        return ZipArchiveInputStream.matches(first, first.length) ? new ZipArchiveInputStream(in) : new TarArchiveInputStream(in);
    }

    private void read(InputStream in, String above, int depth) throws IOException, UnusableFileException {
        ArchiveInputStream<? extends ArchiveEntry> archive = opened(in);
        for (ArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
            entries++;
            count(Math.max(0, entry.getSize()));
            boolean isOfUnknownSize = entry.getSize() < 0;
            boolean file =
                    archive.canReadEntryData(entry) && !entry.isDirectory() && !(entry instanceof TarArchiveEntry tar && !tar.isFile());
            String path = above + entry.getName();
            if (file && depth < DEEPEST && NESTED.matcher(entry.getName()).matches()) {
                InputStream inner = Packing.unpacked(archive);
                if (is(inner)) {
                    read(inner, path + "/", depth + 1);
                }
            } else if (file) {
                report.file(path, new BufferedInputStream(archive));
            }
            if (file && isOfUnknownSize) {
                // a zip archive may say it after the content
                for (long skipped = archive.skip(Source.MAX_BYTES); skipped > 0; skipped = archive.skip(Source.MAX_BYTES)) {
                    count(skipped);
                }
            }
        }
    }

    private void count(long size) throws UnusableFileException {
        bytes += size;
        if (entries > mostEntries || bytes > MOST_BYTES) {
            throw Source.unusable(name, "The archive has more than %,d entries or %d GiB. Unpack what you need, and import that folder."
                    .formatted(mostEntries, MOST_BYTES >> 30));
        }
    }
}
