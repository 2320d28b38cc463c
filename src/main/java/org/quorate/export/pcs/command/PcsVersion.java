package org.quorate.export.pcs.command;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.export.cib.PacemakerTarget;

/// The pcs that a script is for, with all in which its words for a configuration differ from those of the others.
///
/// Source: CHANGELOG.md of pcs up to 0.12.3; the words of 0.10.18, 0.11.5 and 0.12.3 were tried
public enum PcsVersion {
    V0_10("0.10", false, false, false, true),
    V0_10_18("0.10", false, false, false, true),
    V0_11("0.11", false, false, false, true),
    V0_11_7("0.11", false, false, false, true),
    V0_12("0.12", true, true, true, false);

    private static final String PREFIX = "pcs-";
    /// `0.11`, `pcs-0.11.5`, and the version of a package
    private static final Pattern PCS = Pattern.compile("(?i)(?:pcs[- ]?)?(0\\.[0-9]{2})(?:\\.([0-9]{1,2}))?(?:[-+~].*)?");

    private final String number;
    private final boolean scoreByName;
    private final boolean ruleAsOneWord;
    private final boolean levelIds;
    private final boolean beforePacemaker3;

    /// @param scoreByName      whether `constraint location add` takes `score=`; before 0.12 it takes the bare score only
    /// @param ruleAsOneWord    whether a location rule's condition is one word; before 0.12 each of its parts is one
    /// @param levelIds         whether `stonith level add` takes an id (from 0.11.9 on, so not for all of 0.11)
    /// @param beforePacemaker3 whether the Pacemaker beside it is older than 3.0
    PcsVersion(String number, boolean scoreByName, boolean ruleAsOneWord, boolean levelIds, boolean beforePacemaker3) {
        this.number = number;
        this.scoreByName = scoreByName;
        this.ruleAsOneWord = ruleAsOneWord;
        this.levelIds = levelIds;
        this.beforePacemaker3 = beforePacemaker3;
    }

    /// @param wanted   a target, `pcs-0.12` or `0.12.1`; that of a Pacemaker means the pcs beside it
    /// @param designed the version that the design is for, `0.12`; another than these counts as none
    /// @throws IllegalArgumentException if the wanted target is none of these
    public static PcsVersion of(Optional<String> wanted, Optional<String> designed) {
        return wanted.map(target -> find(target).orElseThrow(() -> new IllegalArgumentException(besidePacemaker(target).size() > 1
                        ? target + " can have pcs 0.10 or 0.11. Use pcs-0.10 or pcs-0.11."
                        : "The pcs script target " + target + " does not exist. Use one of: " + targets())))
                .or(() -> designed.flatMap(PcsVersion::find)).orElse(V0_11);
    }

    private static Optional<PcsVersion> find(String target) {
        Matcher pcs = PCS.matcher(target.strip());
        return pcs.matches() ? Stream.of(values()).filter(version -> pcs.group(1).equals(version.number)).findFirst()
                        .map(series -> series.release(pcs.group(2) == null ? 0 : Integer.parseInt(pcs.group(2))))
                : Optional.of(besidePacemaker(target)).filter(versions -> versions.size() == 1).map(List::getFirst);
    }

    /// A series without a release number stands for its oldest release.
    private PcsVersion release(int patch) {
        return this == V0_10 && patch >= 18 ? V0_10_18 : this == V0_11 && patch >= 7 ? V0_11_7 : this;
    }

    private boolean isSeries010() {
        return number.equals(V0_10.number);
    }

    private static List<PcsVersion> besidePacemaker(String target) {
        return switch (PacemakerTarget.find(target).map(PacemakerTarget::series).orElse("")) {
            case "2.0" -> List.of(V0_10);
            case "2.1" -> List.of(V0_10, V0_11);
            case "3.0" -> List.of(V0_12);
            default -> List.of();
        };
    }

    private static String targets() {
        return Stream.of(values()).map(version -> PREFIX + version.number).distinct().collect(Collectors.joining(", "));
    }

    public String number() {
        return number;
    }

    /// The Pacemaker beside it, as a target of the CIB export. A script for 0.10 asks which of the old words are to be used.
    public String pacemaker() {
        return beforePacemaker3 ? "pacemaker-2.1" : "pacemaker-3.0";
    }

    /// The command that removes an operation, without the resource's name and the operation's.
    public List<String> removeOperation(boolean ofFenceDevice) {
        return List.of(ofFenceDevice && !beforePacemaker3 ? "stonith" : "resource", "op", "remove");
    }

    /// The command that adds an operation, without the names of the resource and the operation.
    List<String> addOperation(boolean ofFenceDevice) {
        return List.of(ofFenceDevice && !beforePacemaker3 ? "stonith" : "resource", "op", "add");
    }

    String score(String score) {
        return scoreByName ? "score=" + score : score;
    }

    /// Whether the script has to ask pcs what it calls the roles of a promotable clone.
    public boolean hasRoleVariables() {
        return isSeries010();
    }

    /// The command that removes a fencing level, by what it is for. Debian 11's pcs takes `target` for a device.
    public List<String> removeLevel(String index, String target) {
        Stream<String> words = Stream.of("stonith", "level", "remove", index);
        return Stream.concat(words, isSeries010() ? Stream.of(target) : Stream.of("target", target)).toList();
    }

    /// Whether the Pacemaker beside it may be older than 2.1.2, which was the first to read a delay for each node of a fence device.
    boolean mayMissDelaysPerNode() {
        return isSeries010();
    }

    /// Whether it can remove a resource while there is one that is made from a template.
    public boolean removesBesideTemplates() {
        return this != V0_12;
    }

    /// Whether `quorum device add` accepts `tls` and `keep_active_partition_tie_breaker`.
    boolean hasNewerQuorumDeviceOptions() {
        return this != V0_10 && this != V0_11;
    }

    /// The option that confirms overwriting an SBD disk. pcs 0.12 deprecates `--force` for this.
    public String confirmation() {
        return this == V0_12 ? "--yes" : "--force";
    }

    boolean isRuleOneWord() {
        return ruleAsOneWord;
    }

    boolean hasLevelIds() {
        return levelIds;
    }
}
