package org.quorate.rules.slips;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.finding.UnusableFileException;

/// The slips of all sound designs in values on which fencing or quorum can depend.
public record RelevantSlips(List<Slip> all) {

    private static final Path UNRELATED = Path.of("src/test/resources/slips/unrelated.txt");
    /// The other values of these keys are tried once for each agent, because the rest of the design does not change their effect.
    private static final Pattern OF_AGENT = Pattern.compile("agent|parameters\\.(?!pcmk_(reboot|off|host|delay)).*");

    public static RelevantSlips read() throws IOException, UnusableFileException {
        List<String> keys = Files.readAllLines(UNRELATED).stream().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        Pattern unrelated = Pattern.compile(String.join("|", keys));
        Set<List<String>> tried = new HashSet<>();
        List<Slip> slips = new ArrayList<>();
        for (SoundDesign design : SoundDesign.all()) {
            for (Slip slip : Slips.of(design)) {
                DesignField field = slip.field();
                boolean isRepeated = slip.kind() == Slip.Kind.SET && OF_AGENT.matcher(field.key()).matches()
                        && !tried.add(List.of(field.owner().type(), field.key(), slip.value()));
                if (!isRepeated && !unrelated.matcher(field.key()).matches()) {
                    slips.add(slip);
                }
            }
        }
        return new RelevantSlips(slips);
    }

    /// Keeps the slips that change a setting but no hardware.
    public RelevantSlips ofSettings() {
        return new RelevantSlips(all.stream().filter(Slip::changesSetting).toList());
    }

    public List<Slip> sample(int seed, int count) {
        List<Slip> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new Random(seed));
        return shuffled.subList(0, Math.min(count, shuffled.size()));
    }
}
