package org.quorate.diff;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

/// Asks crm_simulate what Pacemaker does during a change script.
final class PlannedActions {

    private static final Pattern ACTION =
            Pattern.compile("(?m)^ +\\* (Start|Stop|Restart|Reload|Move|Migrate|Recover|Demote) +([^ :]+)\\S* +\\(");
    /// What a real cluster records as `op-force-restart` for these agents. crm_simulate records none, and would never plan a reload.
    private static final Map<String, List<String>> RESTART_PARAMETERS = Map.of("ocf:pacemaker:remote", List.of("port", "server"),
            "ocf:heartbeat:Dummy", List.of("state"), "ocf:pacemaker:Dummy", List.of("state"), "ocf:pacemaker:Stateful", List.of("state"));

    record Action(String verb, String resource) {
    }

    private PlannedActions() {
    }

    /// Starts the earlier design, and reads the first transition after each push.
    static List<Action> between(Design before, Design after, Path folder) throws IOException {
        Path running = folder.resolve("running.xml");
        simulate(OnlineCib.of(cib(before)), folder);
        Files.writeString(running, withRestartDigests(Files.readString(running), before));
        List<Design> stages = new ArrayList<>();
        ChangeScript.beforeThePush(before.topology(), after.topology()).map(before::withTopology).ifPresent(stages::add);
        stages.add(after);
        List<Action> actions = new ArrayList<>();
        for (Design stage : stages) {
            String state = Files.readString(running);
            String configured = cib(stage);
            String plan = simulate(configured.substring(0, configured.indexOf("<status")).replaceFirst("<cib ", "<cib have-quorum=\"1\" ")
                    + state.substring(state.indexOf("<status")), folder);
            ACTION.matcher(plan).results().forEach(found -> actions.add(new Action(found.group(1), found.group(2))));
        }
        return actions;
    }

    private static String simulate(String cib, Path folder) throws IOException {
        Files.writeString(folder.resolve("input.xml"), cib);
        return RealTool.require("crm_simulate").run(folder, "-S", "-x", "input.xml", "-O", "running.xml").output();
    }

    private static String withRestartDigests(String cib, Design design) {
        String recorded = cib;
        for (Primitive resource : Facts.of(design.topology()).topology().all(Primitive.class).toList()) {
            List<String> names = RESTART_PARAMETERS.get(resource.agent().toString());
            if (names != null) {
                recorded = recorded.replaceAll("<lrm_rsc_op id=\"%s(:\\d+)?_last_0\"".formatted(Pattern.quote(resource.name())),
                        "$0 op-force-restart=\" %s \" op-restart-digest=\"%s\"".formatted(String.join(" ", names),
                                digest(names, resource::parameter)));
            }
        }
        return recorded;
    }

    static String digest(List<String> parameters, Function<String, Optional<String>> values) {
        StringBuilder xml = new StringBuilder(" <parameters");
        for (String name : parameters) {
            values.apply(name).ifPresent(value -> xml.append(" %s=\"%s\"".formatted(name, value)));
        }
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest((xml + "/>\n").getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String cib(Design design) {
        return new CibExporter().export(design, ExportOptions.DEFAULT).text();
    }
}
