package org.quorate.export.pcs;

import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.export.InitialDefaults;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;

/// The plain script's functions `build`, which works on a copy of the configuration, and `push`, which puts it in place.
///
/// @param checks the commands that `push` runs before it changes anything
/// @param conflicts XPaths of the operators' settings that the commands would overwrite
/// @param replacesDefaults see [InitialDefaults#areReplaced]
record BuildText(List<Part> parts, Spelling spelling, Secrets secrets, List<String> checks, List<String> conflicts,
        boolean replacesDefaults) {

    private static final String WITHOUT_SBD = """
            if grep -q 'watchdog-timeout" value="[^0]' new.xml && ! grep -q '"have-watchdog" value="true"' before.xml; then
                echo "Not pushed: SBD is not running, so stonith-watchdog-timeout would stop Pacemaker on every node." >&2
                echo "Enable SBD first (pcs stonith sbd enable), restart the cluster, and build again." >&2; exit 1
            fi""";

    BuildText {
        parts = List.copyOf(parts);
        checks = List.copyOf(checks);
        conflicts = List.copyOf(conflicts);
    }

    void write(ScriptText text) {
        text.lines("""

                build() {
                    rm -f built; if [[ -n ${1-} ]]; then cp "$1" before.xml; prepare_offline; else pcs cluster cib before.xml; fi
                    cp before.xml new.xml""");
        conflicts.forEach(path -> text.inside(spelling.command("keep_setting", List.of("//" + path))));
        if (replacesDefaults) {
            text.inside(withoutInitialSet("new.xml"));
        }
        if (!inserts().isEmpty()) {
            text.line(INDENTATION + "new_xml() { CIB_file=new.xml cibadmin --modify --allow-create -o \"$1\" --xml-text \"$2\"; }");
        }
        text.parts(withDistinctHeadings(), spelling, INDENTATION);
        if (!secrets.names().isEmpty()) {
            text.line("");
            text.inside(spelling.command("fill_secrets new.xml", secrets.assignments()));
        }
        text.lines("""

                    [[ -z ${1-} ]] || restore_agents
                    crm_verify -VV -x new.xml || echo "Read these warnings before the push."
                    declare -f build | cksum >built; echo "new.xml is ready; the cluster is unchanged."
                }

                push() {
                    declare -f build | cksum | cmp -s - built || { echo "Not pushed: run this script's build first." >&2; exit 1; }
                """);
        text.inside(checks);
        if (inserts().stream().anyMatch(Step.Insert::needsSbd)) {
            text.inside(WITHOUT_SBD.lines().toList());
        }
        text.lines("""
                    former=$(mktemp "former-$(date +%Y%m%dT%H%M%S)-XXXX.xml"); pcs cluster cib "$former"
                    echo "To roll back (also undoes later changes by others): pcs cluster cib-push $former --config"
                    echo "That command shows no plan. Disable new resources first, or they get only the default stop timeout."
                    pcs cluster cib-push new.xml diff-against=before.xml --wait=600
                }""");
    }

    /// Deletes the set of [InitialDefaults] from a file, unless an administrator has added values to it.
    static List<String> withoutInitialSet(String file) {
        return List.of("# The defaults below replace the set with which this distribution starts. That set would override them.",
                "CIB_file=%s cibadmin --delete --xpath '//rsc_defaults/*[@id=\"%s\"][count(*)=1]'".formatted(file, InitialDefaults.SET_ID));
    }

    /// Resources keep the design's order, which affects their placement. If their kinds alternate, they share one heading.
    private List<Part> withDistinctHeadings() {
        List<String> headings = new ArrayList<>();
        for (Part part : parts) {
            if (isResources(part) && (headings.isEmpty() || !headings.getLast().equals(part.title()))) {
                headings.add(part.title());
            }
        }
        if (Set.copyOf(headings).size() == headings.size()) {
            return parts;
        }
        return parts.stream().map(part -> isResources(part) ? new Part(part.section(), "Resources", part.steps()) : part).toList();
    }

    private static boolean isResources(Part part) {
        return part.section().equals("resources");
    }

    private List<Step.Insert> inserts() {
        return parts.stream().flatMap(part -> part.steps().stream()).filter(Step.Insert.class::isInstance).map(Step.Insert.class::cast)
                .toList();
    }
}
