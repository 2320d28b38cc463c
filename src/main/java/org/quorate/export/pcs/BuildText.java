package org.quorate.export.pcs;

import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;

/// The functions `build`, which works on a copy of the configuration, and `push`, which puts it in place.
///
/// @param change empty: it only adds to what it finds
/// @param join what has to come before them, where cluster nodes join
/// @param checks the commands that `push` runs before it changes anything
record BuildText(List<Part> parts, Optional<ChangeScriptGuards> change, Optional<JoinText> join, Spelling spelling, Secrets secrets,
        List<String> checks) {
    static final String WAY_BACK = "echo \"To roll back (also undoes later changes by others): pcs cluster cib-push $former --config\"";
    static final String PUSH = "pcs cluster cib-push new.xml diff-against=before.xml";

    private static final String WITHOUT_SBD = """
            if grep -q 'watchdog-timeout" value="[^0]' new.xml && ! grep -q '"have-watchdog" value="true"' before.xml; then
                echo "Not pushed: SBD is not running, so stonith-watchdog-timeout would stop Pacemaker on every node." >&2
                echo "Enable SBD first (pcs stonith sbd enable), restart the cluster, and build again." >&2; exit 1
            fi""";

    BuildText {
        parts = List.copyOf(parts);
        checks = List.copyOf(checks);
    }

    BuildText(List<Part> parts, Optional<ChangeScriptGuards> change, Optional<JoinText> join, Spelling spelling, Secrets secrets) {
        this(parts, change, join, spelling, secrets, List.of());
    }

    void write(ScriptText text) {
        if (join.isPresent()) {
            text.line("");
            helpers(text, "");
            join.get().write(text);
        }
        text.lines("""

                build() {
                    rm -f built; if [[ -n ${1-} ]]; then cp "$1" before.xml; else pcs cluster cib before.xml; fi
                    cp before.xml new.xml""");
        change.ifPresent(each -> each.explainFailure(text));
        join.ifPresentOrElse(nodes -> nodes.catchUp(text), () -> helpers(text, INDENTATION));
        change.ifPresent(each -> each.setStateAside(text));
        text.parts(parts, spelling, INDENTATION);
        text.line("");
        change.ifPresent(each -> each.restoreState(text));
        text.line(INDENTATION + (change.isPresent() ? "verify" : "crm_verify -VV -x new.xml")
                + " || echo \"Read these warnings before the push.\"");
        change.ifPresent(_ -> text.line(INDENTATION + "review"));
        text.lines("""
                    declare -f build | cksum >built; echo "new.xml is ready; the cluster is unchanged."
                }

                push() {
                    declare -f build | cksum | cmp -s - built || { echo "Not pushed: run this script's build first." >&2; exit 1; }
                """);
        join.ifPresent(nodes -> nodes.refuseEarlyPush(text));
        change.ifPresent(each -> each.remotes().writeCalls(text, spelling));
        text.inside(checks);
        // a change script has an order of its own for SBD
        if (change.isEmpty() && steps().stream().anyMatch(BuildText::waitsForWatchdogs)) {
            text.inside(WITHOUT_SBD.lines().toList());
        }
        text.line(INDENTATION + "former=$(mktemp \"former-$(date +%Y%m%dT%H%M%S)-XXXX.xml\"); pcs cluster cib \"$former\"");
        change.ifPresentOrElse(each -> each.push(text, spelling), () -> text.inside(List.of(WAY_BACK,
                "echo \"That command shows no plan. Disable new resources first, or they get only the default stop timeout.\"",
                PUSH + " --wait=600")));
        text.line("}");
        change.ifPresent(each -> each.helpers(text, spelling));
    }

    private static boolean waitsForWatchdogs(Step step) {
        return step instanceof Step.Insert insert && insert.needsSbd();
    }

    private List<Step> steps() {
        return Stream.concat(Stream.concat(parts.stream(), join.stream().flatMap(nodes -> nodes.parts().stream()))
                .flatMap(part -> part.steps().stream()), join.stream().flatMap(nodes -> nodes.entries().stream())).toList();
    }

    private void helpers(ScriptText text, String indentation) {
        change.ifPresent(_ -> text.line(indentation + "new() { logged pcs -f new.xml \"$@\"; }"));
        helper(Step.Insert.class, "new_xml", "--modify --allow-create").ifPresent(line -> text.line(indentation + line));
        helper(Step.Replace.class, "replace_xml", "--replace").ifPresent(line -> text.line(indentation + line));
        helper(Step.Drop.class, "drop_xml", "--delete").ifPresent(line -> text.line(indentation + line));
        if (steps().stream().anyMatch(this::hasSecretInXml)) {
            text.line(indentation + "in_xml() { sed 's/&/\\&amp;/g; s/</\\&lt;/g; s/\"/\\&quot;/g' <<<\"$1\"; }");
        }
    }

    private Optional<String> helper(Class<? extends Step> kind, String name, String options) {
        return steps().stream().filter(kind::isInstance).findAny()
                .map(_ -> "%s() { CIB_file=new.xml cibadmin %s -o \"$1\" --xml-text \"$2\"; }".formatted(name, options));
    }

    private boolean hasSecretInXml(Step step) {
        return step instanceof Step.Insert insert && secrets.isIn(insert.xml())
                || step instanceof Step.Replace replace && secrets.isIn(replace.xml());
    }
}
