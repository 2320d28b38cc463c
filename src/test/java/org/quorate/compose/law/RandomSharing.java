package org.quorate.compose.law;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/// Creates valid CIBs that are full of references: templates, shared parts, rules, patterns, tags, ACLs and fencing levels.
final class RandomSharing {

    private static final List<String> NODES = List.of("alpha", "beta", "gamma");
    private static final List<String> SERVICES = List.of("db-main", "db-test", "web", "mail", "queue");

    private final Random random;
    /// The ids that a later part may refer to, by element name.
    private final Map<String, List<String>> shareable = new HashMap<>();
    private int ids;

    private RandomSharing(long seed) {
        random = new Random(seed * 7919);
    }

    static String cib(long seed) {
        return new RandomSharing(seed).cib();
    }

    private String cib() {
        return """
                <cib validate-with="pacemaker-3.9" crm_feature_set="3.16.2" epoch="1" num_updates="0" admin_epoch="0">
                  <configuration>
                <crm_config/>
                <nodes><node id="1" uname="alpha"/><node id="2" uname="beta"/><node id="3" uname="gamma"/></nodes>
                <resources>%s%s</resources>
                <constraints>%s</constraints>
                <fencing-topology>
                  <fencing-level id="by-pattern" index="1" target-pattern="%s" devices="power"/>
                  <fencing-level id="by-name" index="2" target="%s" devices="power"/>
                </fencing-topology>
                <op_defaults><meta_attributes id="slow">
                  %s<nvpair id="slow-timeout" name="timeout" value="77s"/></meta_attributes></op_defaults>
                <tags><tag id="important"><obj_ref id="%s"/><obj_ref id="mail"/></tag></tags>
                <acls>%s</acls>
                <alerts><alert id="pager" path="/usr/bin/true">%s</alert></alerts>
                </configuration><status/></cib>
                """.formatted(fenceDevice(), services(), constraints(), any(List.of("^(alpha|beta)$", "a$", "^[ab].*a$")), any(NODES),
                rule(), any(SERVICES.subList(0, 3)), acls(), parameters());
    }

    private String fenceDevice() {
        return """
                <primitive id="power" class="stonith" type="fence_xvm">
                  <instance_attributes id="power-near" score="2">
                    %s<nvpair id="near" name="pcmk_host_list" value="alpha beta"/></instance_attributes>
                  <instance_attributes id="power-all">
                    <nvpair id="all" name="pcmk_host_list" value="alpha beta gamma"/></instance_attributes>
                </primitive>""".formatted(rule());
    }

    private String services() {
        String agent = "class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"";
        StringBuilder xml = new StringBuilder("<template id=\"base\" %s>%s%s</template>".formatted(agent, parameters(), operations()));
        for (String name : SERVICES) {
            String kind = random.nextInt(3) == 0 ? "template=\"base\"" : agent;
            String body = parameters() + (random.nextBoolean() ? parameters() : "") + (random.nextInt(4) > 0 ? operations() : "");
            String primitive = "<primitive id=\"%s\" %s>%s</primitive>%n".formatted(name, kind, body);
            xml.append(name.equals("queue") ? """
                    <group id="jobs">
                      <meta_attributes id="jobs-meta"><nvpair id="jobs-timeout" name="failure-timeout" value="70"/></meta_attributes>%s
                    </group>""".formatted(primitive) : primitive);
        }
        return xml.toString();
    }

    private String parameters() {
        return part("instance_attributes", id -> "<instance_attributes id=\"%s\" score=\"%d\">%s%s</instance_attributes>"
                .formatted(id, ids, random.nextBoolean() ? rule() : "", pair()));
    }

    private String pair() {
        String pair = part("nvpair", id -> "<nvpair id=\"%s\" name=\"state\" value=\"/run/%d\"/>".formatted(id, ids));
        return random.nextBoolean() ? pair.replace("id-ref", "name=\"fake\" id-ref") : pair;
    }

    private String operations() {
        return part("operations", id -> "<operations id=\"%s\">%s%s</operations>"
                .formatted(id, operation("monitor", 10 + ids), operation("stop", 0)));
    }

    /// An automatic fix raises the shorter timeout.
    private String operation(String name, int seconds) {
        return "<op id=\"%s\" name=\"%s\" interval=\"%ds\" timeout=\"%s\">%s</op>"
                .formatted(id(), name, seconds, any(List.of("5s", "30s")), random.nextBoolean() ? parameters() : "");
    }

    private String rule() {
        return part("rule", id -> "<rule id=\"%s\" score=\"%d\" boolean-op=\"or\">%s%s</rule>"
                .formatted(id, 1000 + 37 * ids, expression(), random.nextInt(4) == 0 ? rule() : ""));
    }

    private String expression() {
        String operation = random.nextInt(25) == 0 ? "lt" : any(List.of("eq", "ne"));
        return "<expression id=\"%s\" attribute=\"#uname\" operation=\"%s\" value=\"%s\"/>".formatted(id(), operation, any(NODES));
    }

    private String constraints() {
        StringBuilder xml = new StringBuilder();
        for (String service : List.of("db-main", "web", "jobs")) {
            xml.append("<rsc_location id=\"%s\" rsc=\"%s\">%s</rsc_location>%n".formatted(id(), service, rule()));
        }
        String pattern = any(List.of("^db-", "!^db-", "^(web|mail)$", "^.*b", "^(db|web)"));
        xml.append("<rsc_location id=\"ban\" rsc-pattern=\"%s\" node=\"%s\" score=\"-INFINITY\"/>%n".formatted(pattern, any(NODES)));
        for (String last : List.of("jobs", "mail")) {
            String first = part("resource_set",
                    id -> "<resource_set id=\"%s\"><resource_ref id=\"%s\"/></resource_set>".formatted(id, any(SERVICES.subList(0, 3))));
            xml.append("<rsc_order id=\"%s\">%s<resource_set id=\"%s\"><resource_ref id=\"%s\"/></resource_set></rsc_order>%n"
                    .formatted(id(), first, id(), last));
        }
        return xml.toString();
    }

    private String acls() {
        String xpath = any(List.of("//primitive[@id='%s']", "//rsc_location[@rsc = '%s']", "//primitive[starts-with(@id,'%s')]",
                "//*[@id='%s' or @id='jobs']", "//resources/primitive[@id!='%s']"));
        return """
                <acl_role id="operator">
                  <acl_permission id="by-xpath" kind="deny" xpath="%s"/>
                  <acl_permission id="by-node" kind="write" xpath="//nodes/node[@uname='%s']"/>
                  <acl_permission id="by-reference" kind="write" reference="%s"/>
                  <acl_permission id="by-part" kind="read" reference="%s"/>
                </acl_role>
                <acl_target id="bob"><role id="operator"/></acl_target>
                """.formatted(xpath.formatted(any(SERVICES)), any(NODES), any(List.of("web", "mail", "jobs")),
                any(shareable.getOrDefault("nvpair", List.of("web"))));
    }

    /// Returns a reference to an earlier element of a kind, or a new element.
    private String part(String kind, Function<String, String> definition) {
        List<String> earlier = shareable.computeIfAbsent(kind, _ -> new ArrayList<>());
        if (!earlier.isEmpty() && random.nextInt(5) < 2) {
            return "<%s id-ref=\"%s\"/>".formatted(kind, any(earlier));
        }
        String id = id();
        String xml = definition.apply(id);
        earlier.add(id);
        return xml;
    }

    private String id() {
        return "part" + ++ids;
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
