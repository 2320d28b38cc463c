package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A fenced block of a page of the manual.
///
/// @param line the number of the line that opens the block
/// @param file the name in `title="NAME"` after the language
record CodeBlock(int line, String language, Optional<String> file, List<String> lines) {

    private static final Pattern FENCE = Pattern.compile("( *)```(\\S*)(?: title=\"([^\"]+)\")?.*");

    static List<CodeBlock> of(Path page) throws IOException {
        List<String> text = Files.readAllLines(page);
        List<CodeBlock> blocks = new ArrayList<>();
        for (int index = 0; index < text.size(); index++) {
            Matcher fence = FENCE.matcher(text.get(index));
            if (fence.matches()) {
                int opening = index + 1;
                List<String> lines = new ArrayList<>();
                while (!FENCE.matcher(text.get(++index)).matches()) {
                    lines.add(text.get(index).replaceFirst("^" + fence.group(1), ""));
                }
                blocks.add(new CodeBlock(opening, fence.group(2), Optional.ofNullable(fence.group(3)), lines));
            }
        }
        return blocks;
    }

    boolean isConsole() {
        return language.equals("console");
    }
}
