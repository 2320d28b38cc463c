<cib validate-with="pacemaker-3.7" crm_feature_set="3.1.0" epoch="0" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="10s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="fence-node1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node1-instance_attributes">
          <nvpair id="fence-node1-instance_attributes-ip" name="ip" value="10.0.9.11"/>
          <nvpair id="fence-node1-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-node1-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-node1-instance_attributes-password" name="password" value="QUORATE-SECRET(fencing-password)"/>
          <nvpair id="fence-node1-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-node1-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node3" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node3-instance_attributes">
          <nvpair id="fence-node3-instance_attributes-ip" name="ip" value="10.0.9.13"/>
          <nvpair id="fence-node3-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-node3-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-node3-instance_attributes-password" name="password" value="QUORATE-SECRET(fencing-password)"/>
          <nvpair id="fence-node3-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="node3"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-node3-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-remote2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-remote2-instance_attributes">
          <nvpair id="fence-remote2-instance_attributes-ip" name="ip" value="10.0.9.15"/>
          <nvpair id="fence-remote2-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-remote2-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-remote2-instance_attributes-password" name="password" value="QUORATE-SECRET(fencing-password)"/>
          <nvpair id="fence-remote2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="remote2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-remote2-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-pdu-a" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="fence-pdu-a-instance_attributes">
          <nvpair id="fence-pdu-a-instance_attributes-ip" name="ip" value="10.0.9.21"/>
          <nvpair id="fence-pdu-a-instance_attributes-community" name="community" value="QUORATE-SECRET(pdu-community)"/>
          <nvpair id="fence-pdu-a-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="node1:1;node2:2;node3:3;remote1:4,5;remote2:6"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-pdu-a-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-pdu-b" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="fence-pdu-b-instance_attributes">
          <nvpair id="fence-pdu-b-instance_attributes-ip" name="ip" value="10.0.9.22"/>
          <nvpair id="fence-pdu-b-instance_attributes-community" name="community" value="QUORATE-SECRET(pdu-community)"/>
          <nvpair id="fence-pdu-b-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="node1:1;node2:2;node3:3"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-pdu-b-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="watchdog" class="stonith" type="fence_watchdog">
        <instance_attributes id="watchdog-instance_attributes">
          <nvpair id="watchdog-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="node1,node2,node3,remote1"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="watchdog-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="remote1" class="ocf" type="remote" provider="pacemaker">
        <instance_attributes id="remote1-instance_attributes">
          <nvpair id="remote1-instance_attributes-server" name="server" value="10.0.0.14"/>
        </instance_attributes>
        <operations>
          <op name="start" interval="0s" timeout="60s" id="remote1-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="60s" id="remote1-stop-interval-0s"/>
          <op name="monitor" interval="60s" timeout="30s" id="remote1-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="remote2" class="ocf" type="remote" provider="pacemaker">
        <instance_attributes id="remote2-instance_attributes">
          <nvpair id="remote2-instance_attributes-server" name="server" value="10.0.0.15"/>
        </instance_attributes>
        <operations>
          <op name="start" interval="0s" timeout="60s" id="remote2-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="60s" id="remote2-stop-interval-0s"/>
          <op name="monitor" interval="60s" timeout="30s" id="remote2-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node2" class="stonith" type="fence_ilo5">
        <instance_attributes id="fence-node2-instance_attributes">
          <nvpair id="fence-node2-instance_attributes-ip" name="ip" value="10.0.9.12"/>
          <nvpair id="fence-node2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="node2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-node2-monitor-interval-60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <fencing-topology>
      <fencing-level id="fl-node1-1" index="1" target="node1" devices="fence-node1"/>
      <fencing-level id="fl-node1-2" index="2" target="node1" devices="fence-pdu-a,fence-pdu-b"/>
      <fencing-level id="fl-node1-3" index="3" target="node1" devices="watchdog"/>
      <fencing-level id="fl-node2-1" index="1" target="node2" devices="fence-node2"/>
      <fencing-level id="fl-node2-2" index="2" target="node2" devices="fence-pdu-a,fence-pdu-b"/>
      <fencing-level id="fl-node2-3" index="3" target="node2" devices="watchdog"/>
      <fencing-level id="fl-remote2-1" index="1" target="remote2" devices="fence-remote2"/>
      <fencing-level id="fl-remote1-1" index="1" target="remote1" devices="fence-pdu-a"/>
      <fencing-level id="fl-remote1-2" index="2" target="remote1" devices="watchdog"/>
      <fencing-level id="only-bmc" index="1" target="node3" devices="fence-node3"/>
    </fencing-topology>
  </configuration>
  <status/>
</cib>
