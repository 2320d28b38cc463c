<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" dc-uuid="1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-clus-dc-version" name="dc-version" value="2.1.5"/>
        <nvpair id="cib-clus-cluster-name" name="cluster-name" value="shop"/>
        <nvpair id="cib-clus-placement-strategy" name="placement-strategy" value="utilization"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="oak">
        <instance_attributes id="oak-inst">
          <nvpair id="oak-inst-zone" name="zone" value="1"/>
        </instance_attributes>
        <utilization id="oak-util">
          <nvpair id="oak-util-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="2" uname="elm">
        <instance_attributes id="elm-inst">
          <nvpair id="elm-inst-zone" name="zone" value="2"/>
        </instance_attributes>
        <utilization id="elm-util">
          <nvpair id="elm-util-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="3" uname="ash">
        <instance_attributes id="ash-inst">
          <nvpair id="ash-inst-zone" name="zone" value="1"/>
        </instance_attributes>
        <utilization id="ash-util">
          <nvpair id="ash-util-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="bmc" class="stonith" type="fence_ipmilan">
        <instance_attributes id="bmc-inst">
          <nvpair id="bmc-inst-ip" name="ip" value="203.0.113.1"/>
          <nvpair id="bmc-inst-pcmk_host_list" name="pcmk_host_list" value="oak elm ash"/>
        </instance_attributes>
        <operations>
          <op id="bmc-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <template id="kind" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="kind-inst">
          <nvpair id="kind-inst-state" name="state" value="/run/kind"/>
        </instance_attributes>
        <operations>
          <op id="kind-monitor" name="monitor" interval="30s"/>
        </operations>
      </template>
      <primitive id="heir" template="kind"/>
      <group id="site">
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-inst">
            <nvpair id="address-inst-ip" name="ip" value="192.0.2.80"/>
          </instance_attributes>
          <operations>
            <op id="address-monitor" name="monitor" interval="30s"/>
          </operations>
        </primitive>
        <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
          <utilization id="web-util">
            <nvpair id="web-util-cpu" name="cpu" value="2"/>
          </utilization>
          <operations>
            <op id="web-monitor" name="monitor" interval="30s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="mail" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="mail-inst">
          <nvpair id="mail-inst-state" name="state" value="/run/mail"/>
        </instance_attributes>
        <instance_attributes id="mail-east-inst" score="10">
          <rule id="in-east" score="0">
            <expression id="in-east-test" attribute="zone" operation="eq" value="2"/>
          </rule>
          <nvpair id="mail-east-inst-state" name="state" value="/run/east"/>
        </instance_attributes>
        <operations>
          <op id="mail-start" name="start" interval="0s" timeout="20s"/>
          <op id="mail-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="report" class="ocf" provider="pacemaker" type="Dummy">
        <utilization id="report-util">
          <nvpair id="report-util-cpu" name="cpu" value="1"/>
        </utilization>
        <operations>
          <op id="report-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="archive" class="systemd" type="archive">
        <operations>
          <op id="archive-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="site-on-oak" rsc="site" node="oak" score="100"/>
      <rsc_order id="site-then-report" first="site" then="report"/>
      <rsc_colocation id="report-with-site" rsc="report" with-rsc="site" score="INFINITY"/>
      <rsc_location id="mail-in-east" rsc="mail">
        <rule id="mail-zone" score="50">
          <expression id="mail-zone-test" attribute="zone" operation="eq" value="2"/>
        </rule>
      </rsc_location>
      <rsc_order id="chain">
        <resource_set id="chain-set">
          <resource_ref id="heir"/>
          <resource_ref id="archive"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="resources-meta">
        <nvpair id="resources-meta-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="operations-meta">
        <nvpair id="operations-meta-timeout" name="timeout" value="60s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status/>
</cib>
