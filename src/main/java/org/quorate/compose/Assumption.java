package org.quorate.compose;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.PropertyEdit;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.Design;
import org.quorate.model.Sbd;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// What a CIB or a corosync.conf alone leaves open, and somebody can say. The names are those of the options in `/etc/sysconfig/sbd`,
/// corosync.conf and the CIB.
public enum Assumption {
    SBD_DEVICE("SBD_DEVICE", Form.TEXT, "SBD disks, separated by commas; empty for diskless SBD"),
    SBD_WATCHDOG_TIMEOUT("SBD_WATCHDOG_TIMEOUT", Form.NUMBER, "Watchdog timeout in seconds"),
    MSGWAIT("msgwait", Form.NUMBER, "Seconds until a fencing message on the SBD disks is assumed delivered"),
    TWO_NODE("two_node", Form.BOOLEAN, "Whether one node alone has quorum in a two-node cluster"),
    WAIT_FOR_ALL("wait_for_all", Form.BOOLEAN, "Whether all nodes must join before the first quorum"),
    AUTO_TIE_BREAKER("auto_tie_breaker", Form.BOOLEAN, "Whether the partition with the tie-breaker node keeps quorum in an even split"),
    LAST_MAN_STANDING("last_man_standing", Form.BOOLEAN, "Whether the expected votes decrease as nodes leave"),
    EXPECTED_VOTES("expected_votes", Form.NUMBER, "Total votes of the cluster"),
    TOKEN("token", Form.NUMBER, "Corosync token timeout in milliseconds"),
    TRANSPORT("transport", Form.TRANSPORT, "Corosync transport"),
    CONCURRENT_FENCING("concurrent-fencing", Form.BOOLEAN, "Whether several nodes can be fenced at the same time"),
    HAVE_WATCHDOG("have-watchdog", Form.BOOLEAN, "Whether SBD runs on the nodes"),
    STONITH_WATCHDOG_TIMEOUT("stonith-watchdog-timeout", Form.TIME, "Time until an unreachable node is assumed fenced by its watchdog"),
    STONITH_ENABLED("stonith-enabled", Form.BOOLEAN, "Whether fencing is enabled"),
    NO_QUORUM_POLICY("no-quorum-policy", Form.TEXT, "What a partition without quorum does with its resources"),
    REST("rest", Form.NONE, "Set to none if the cluster has nothing that the files omit, such as constraints");

    private final String option;
    private final Form form;
    private final String text;

    Assumption(String option, Form form, String text) {
        this.option = option;
        this.form = form;
        this.text = text;
    }

    private enum Form {
        BOOLEAN("1 or 0, true or false", "(?i)1|0|true|false|yes|no|on|off"),
        NUMBER("a whole number", "\\d{1,9}"),
        TIME("a time such as 10s", "-?\\d{1,9}\\s*[a-z]*"),
        TRANSPORT("knet, udp or udpu", "knet|udpu?"),
        NONE("none", "none"),
        TEXT("text", ".*");

        private final String words;
        private final Pattern pattern;

        Form(String words, String pattern) {
            this.words = words;
            this.pattern = Pattern.compile(pattern);
        }
    }

    /// The option's name.
    public String option() {
        return option;
    }

    /// What it says, without its full stop.
    public String text() {
        return text;
    }

    public static Optional<Assumption> named(String option) {
        return Arrays.stream(values()).filter(each -> each.option.equals(option)).findFirst();
    }

    /// Says it in a design.
    ///
    /// @throws IllegalArgumentException with a sentence for people if the option cannot have the value
    public Edit of(String value) {
        if (!form.pattern.matcher(value.strip()).matches()) {
            throw new IllegalArgumentException("%s must be %s, but is \"%s\".".formatted(option, form.words, value));
        }
        return Edit.of("Set " + option + "=" + value.strip(), change(value.strip()));
    }

    private UnaryOperator<Design> change(String value) {
        Optional<String> said = Optional.of(value);
        return switch (this) {
            case SBD_DEVICE -> design -> sbd(design,
                    sbd -> sbd.withDisks(Arrays.stream(value.split("[,;\\s]+")).filter(disk -> !disk.isEmpty()).toList())
                            .withOptions(Changes.option(sbd.options(), option, said.filter(String::isEmpty))));
            case SBD_WATCHDOG_TIMEOUT -> design -> sbd(design, sbd -> sbd.withOptions(Changes.option(sbd.options(), option, said)));
            case MSGWAIT -> design -> sbd(design, sbd -> sbd.withHeader(header(sbd, Integer.parseInt(value))));
            case TWO_NODE, WAIT_FOR_ALL, AUTO_TIE_BREAKER, LAST_MAN_STANDING ->
                    design -> Changes.quorumOption(design, option, Optional.of(isOn(value) ? "1" : "0"));
            case EXPECTED_VOTES -> design -> Changes.quorumOption(design, option, said);
            case TRANSPORT -> design -> Changes.corosync(design, corosync -> corosync.withTransport(said));
            case TOKEN -> design -> Changes.totemOption(design, option, said);
            case CONCURRENT_FENCING, HAVE_WATCHDOG, STONITH_ENABLED ->
                    design -> PropertyEdit.set(design, option, Boolean.toString(isOn(value)));
            case STONITH_WATCHDOG_TIMEOUT, NO_QUORUM_POLICY -> design -> PropertyEdit.set(design, option, value);
            case REST -> AssumeNothingElse::none;
        };
    }

    private static boolean isOn(String value) {
        return List.of("1", "true", "yes", "on").contains(value.toLowerCase(Locale.ROOT));
    }

    private static Map<String, Integer> header(Sbd sbd, int msgwait) {
        Map<String, Integer> header = new LinkedHashMap<>(sbd.header());
        header.put("msgwait", msgwait);
        return header;
    }

    /// Where the design says nothing of sbd, its fence devices may name its disks.
    private static Design sbd(Design design, UnaryOperator<Sbd> change) {
        return Changes.cluster(design, cluster -> cluster.withSbd(Optional.of(change.apply(cluster.sbd().orElseGet(
                () -> SbdDefaults.running(Facts.of(design.topology()).sbd().disks().value().orElse(List.of())))))));
    }
}
