package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.file.PathUtils;

/// Records the answers and keywords of a release for [ReleasedTest]. Run it with the release's classes in place of the current ones.
final class ReleaseRecorder {

    private ReleaseRecorder() {
    }

    public static void main(String[] arguments) throws IOException {
        List<String> lines = new ArrayList<>();
        for (ReleasedCall call : ReleasedCall.all()) {
            Path folder = Files.createTempDirectory("release");
            CommandsTest.Outcome answer = call.runIn(folder);
            lines.add(call.line());
            call.promisesOf(answer, folder).forEach(promise -> lines.add("    " + promise));
            PathUtils.deleteDirectory(folder);
        }
        Files.write(ReleasedCall.RELEASE.resolve(ReleasedCall.FILE), lines);
        Files.write(ReleasedCall.RELEASE.resolve(Keywords.FILE), Keywords.lines());
    }
}
