package org.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A CIB with a random password in each place where no list of names would expect one.
///
/// @param markers the part of each password that no output may contain
record PlantedCib(String text, List<String> markers) {

    /// The forms of passwords. Each has its marker at the `%s`.
    private static final List<String> FORMS = List.of("%s", "$%s", "/%s", "%s==", "%s!7", "7%s", "%s.x", "a+%s/b", "%s@1", "%s&amp;");
    private static final Pattern PLACE = Pattern.compile("PLANT");
    private static final Pattern PAIR = Pattern.compile("\\[([\\w-]+)=([^]]*)]");

    /// `[NAME=VALUE]` is a pair.
    private static final String TEMPLATE = """
            <cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration>
            <crm_config><cluster_property_set id="p">[stonith-enabled=true][site-code=PLANT]</cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"><instance_attributes id="n">[door=PLANT]</instance_attributes></node>
            <node id="2" uname="n2"/></nodes><resources>
            <template id="t" class="ocf" provider="site" type="ledger"><instance_attributes id="t-i">[salt=PLANT]</instance_attributes>
            </template>
            <primitive id="fence" class="stonith" type="fence_ipmilan"><instance_attributes id="f">[ip=10.0.9.1][username=admin]
            [password=PLANT][pasword=PLANT][password_script=/bin/echo PLANT][pcmk_host_list=n1 n2]</instance_attributes></primitive>
            <primitive id="app" class="ocf" provider="heartbeat" type="podman"><instance_attributes id="a">[image=example.com/app:1]
            [run_opts=-p 80:80 -e AWS_SECRET_ACCESS_KEY=PLANT --env 'LICENCE=PLANT PLANT' -e TZ=UTC]
            [run_cmd=redis-server --requirepass PLANT --masterauth=PLANT]</instance_attributes></primitive>
            <primitive id="share" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="s">[device=//nas/data]
            [directory=/srv/data][fstype=cifs][options=username=svc,password=PLANT,vers=3.0,noatime,odd=PLANT]</instance_attributes>
            </primitive>
            <primitive id="web" class="ocf" provider="heartbeat" type="apache"><instance_attributes id="w">
            [statusurl=http://localhost/status?who=PLANT][members=PLANT]</instance_attributes>
            <meta_attributes id="w-m">[handle=PLANT]</meta_attributes><operations><op id="w-o" name="monitor" interval="10s">
            <instance_attributes id="w-o-i">[probe=PLANT]</instance_attributes></op></operations></primitive>
            <primitive id="watch" class="ocf" provider="pacemaker" type="ClusterMon"><instance_attributes id="m">
            [extra_options=-S 10.0.0.9 -C PLANT]</instance_attributes></primitive>
            <group id="g"><instance_attributes id="g-i">[inherited=PLANT]</instance_attributes>
            <primitive id="ledger" template="t"><instance_attributes id="l">[dbpass=PLANT][dsn=PLANT][port=5432]</instance_attributes>
            </primitive></group>
            <bundle id="box"><podman image="example.com/box:1" options="-e SEED=PLANT" run-command="/bin/box PLANT"/></bundle>
            </resources><constraints/><alerts><alert id="snmp" path="/usr/share/pacemaker/alerts/alert_snmp.sh">
            <instance_attributes id="al">[trap_version=3][trap_options=-l authPriv -u mon -a SHA -A PLANT -x AES -X PLANT]
            </instance_attributes><recipient id="r" value="PLANT"><instance_attributes id="r-i">[channel=PLANT]</instance_attributes>
            </recipient></alert></alerts></configuration><status/></cib>""";

    static PlantedCib of(long seed) {
        Random random = new Random(seed);
        List<String> markers = new ArrayList<>();
        String withPairs = PAIR.matcher(TEMPLATE).replaceAll(pair -> "<nvpair id=\"nv" + pair.start() + "\" name=\"$1\" value=\"$2\"/>");
        String text = PLACE.matcher(withPairs).replaceAll(_ -> {
            markers.add(marker(random));
            return Matcher.quoteReplacement(FORMS.get(random.nextInt(FORMS.size())).formatted(markers.getLast()));
        });
        return new PlantedCib(text, markers);
    }

    private static String marker(Random random) {
        String signs = random.nextBoolean() ? "bcdfghjkqvwxz" : "BCDFGHJKbcdfghjk23456789";
        StringBuilder marker = new StringBuilder("q");
        random.ints(8, 0, signs.length()).forEach(index -> marker.append(signs.charAt(index)));
        return marker.toString();
    }
}
