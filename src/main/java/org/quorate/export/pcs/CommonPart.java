package org.quorate.export.pcs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;

/// What stands below the guarded script's line of dashes: bash and a Python helper from the resources, without what a design cannot reach.
///
/// In a resource, `#? forming joining` at the end of a line keeps that line for scripts with one of these needs. On a line of its own it
/// does so for all up to the next empty line. `@SECRET_NAME@` and `@SECRET_VALUE@` stand for the patterns of [SecretParameters].
record CommonPart(Set<Need> needs) {
    private static final Pattern LINE = Pattern.compile("(?m)^(.+?) +#\\? (.+)\n");
    private static final Pattern PARAGRAPH = Pattern.compile("(?m)^#\\? (.+)\n((?:.+\n)+\n*)");

    /// What only some scripts do.
    enum Need {
        /// makes fresh hosts a cluster, and compares corosync.conf
        FORMING("forming", plan -> plan.setup().isPresent()),
        /// lets remote and guest nodes join
        JOINING("joining", plan -> !plan.remotes().isEmpty() || !plan.guests().isEmpty()),
        /// asks for secrets and fills them in
        PASSWORDS("passwords", plan -> !plan.secrets().names().isEmpty()),
        /// adds what pcs has no words for
        XML("XML", plan -> plan.parts().stream().flatMap(part -> part.steps().stream()).anyMatch(Step.Insert.class::isInstance));

        private final String word;
        private final Predicate<PcsPlan> test;

        Need(String word, Predicate<PcsPlan> test) {
            this.word = word;
            this.test = test;
        }
    }

    CommonPart {
        needs = Set.copyOf(needs);
    }

    static CommonPart of(PcsPlan plan) {
        return new CommonPart(Arrays.stream(Need.values()).filter(need -> need.test.test(plan)).collect(Collectors.toSet()));
    }

    /// `plan, forming, passwords`
    String parts() {
        return Stream.concat(Stream.of("plan"), needs.stream().sorted().map(need -> need.word)).collect(Collectors.joining(", "));
    }

    String text() {
        Stream<String> bash = Stream.of(List.of("options", "build", "plan", "hosts"), with(Need.FORMING, "forming"),
                with(Need.JOINING, "joining"), List.of("run")).flatMap(List::stream);
        Stream<String> python = Stream.of(List.of("configuration", "plan", "build", "leaving"), with(Need.FORMING, "corosync"),
                with(Need.JOINING, "joining"), List.of("main")).flatMap(List::stream);
        Stream<String> changing =
                Stream.of(with(Need.FORMING, "form_cluster"), with(Need.JOINING, "join"), List.of("push")).flatMap(List::stream);
        return """
                # %s
                # The rest begins at main. Only this changes hosts or the cluster: %s.

                %s

                helper() {
                    cat <<'PYTHON'
                %s
                PYTHON
                }

                main "$@"
                """.formatted("-".repeat(118), changing.collect(Collectors.joining(", ")), reachable(bash, ".bash"),
                reachable(python, ".py").replace("\n\n\n", "\n\n").replace("@SECRET_NAME@", SecretParameters.namePattern())
                        .replace("@SECRET_VALUE@", SecretParameters.valuePattern()));
    }

    /// The beginning of what `sha256sum` prints.
    String checksum() {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text().getBytes(StandardCharsets.UTF_8)), 0, 8);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private List<String> with(Need need, String name) {
        return needs.contains(need) ? List.of(name) : List.of();
    }

    private String reachable(Stream<String> names, String extension) {
        return names.map(name -> resource(name + extension))
                .map(text -> PARAGRAPH.matcher(text).replaceAll(found -> ifNeeded(found.group(1), found.group(2))))
                .map(text -> LINE.matcher(text).replaceAll(found -> ifNeeded(found.group(2), found.group(1) + "\n")))
                .map(String::stripTrailing).collect(Collectors.joining("\n\n"));
    }

    private String ifNeeded(String words, String text) {
        return needs.stream().anyMatch(need -> List.of(words.split(" ")).contains(need.word)) ? Matcher.quoteReplacement(text) : "";
    }

    private static String resource(String name) {
        String file = "/export/pcs/" + name;
        try (InputStream stream = Objects.requireNonNull(CommonPart.class.getResourceAsStream(file), file)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
