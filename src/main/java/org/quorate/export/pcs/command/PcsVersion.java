package org.quorate.export.pcs.command;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.software.ClusterSoftware;

/// The pcs that a script is for, with all in which its words for a configuration differ from those of the others.
///
/// Source: CHANGELOG.md of pcs up to 0.12.3; the words of 0.10.18, 0.11.5 and 0.12.3 were tried
public enum PcsVersion {
    V0_10("0.10", false, false, false, true),
    V0_10_18("0.10", false, false, false, true),
    V0_11("0.11", false, false, false, true),
    V0_11_7("0.11", false, false, false, true),
    V0_12("0.12", true, true, true, false);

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

    static PcsVersion of(ClusterSoftware software) {
        Matcher pcs = PCS.matcher(software.pcs().strip());
        return !pcs.lookingAt() ? V0_11 : Stream.of(values()).filter(version -> pcs.group(1).equals(version.number)).findFirst()
                .orElseThrow().release(pcs.group(2) == null ? 0 : Integer.parseInt(pcs.group(2)));
    }

    /// A series without a release number stands for its oldest release.
    private PcsVersion release(int patch) {
        return this == V0_10 && patch >= 18 ? V0_10_18 : this == V0_11 && patch >= 7 ? V0_11_7 : this;
    }

    boolean isSeries010() {
        return number.equals(V0_10.number);
    }

    public String number() {
        return number;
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
