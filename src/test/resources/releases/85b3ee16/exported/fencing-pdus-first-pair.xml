<cib validate-with="pacemaker-3.7" crm_feature_set="3.1.0" epoch="0" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="fence-pdu-a" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="fence-pdu-a-instance_attributes">
          <nvpair id="fence-pdu-a-instance_attributes-ip" name="ip" value="10.0.9.21"/>
          <nvpair id="fence-pdu-a-instance_attributes-community" name="community" value="QUORATE-SECRET(snmp)"/>
          <nvpair id="fence-pdu-a-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="node1:1;node2:2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-pdu-a-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-pdu-b" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="fence-pdu-b-instance_attributes">
          <nvpair id="fence-pdu-b-instance_attributes-ip" name="ip" value="10.0.9.22"/>
          <nvpair id="fence-pdu-b-instance_attributes-community" name="community" value="QUORATE-SECRET(snmp)"/>
          <nvpair id="fence-pdu-b-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="node1:1;node2:2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-pdu-b-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node1-instance_attributes">
          <nvpair id="fence-node1-instance_attributes-ip" name="ip" value="10.0.9.11"/>
          <nvpair id="fence-node1-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-node1-instance_attributes-username" name="username" value="operator"/>
          <nvpair id="fence-node1-instance_attributes-password" name="password" value="QUORATE-SECRET(bmc)"/>
          <nvpair id="fence-node1-instance_attributes-pcmk_delay_base" name="pcmk_delay_base" value="10s"/>
          <nvpair id="fence-node1-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-node1-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node2-instance_attributes">
          <nvpair id="fence-node2-instance_attributes-ip" name="ip" value="10.0.9.12"/>
          <nvpair id="fence-node2-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-node2-instance_attributes-username" name="username" value="operator"/>
          <nvpair id="fence-node2-instance_attributes-password" name="password" value="QUORATE-SECRET(bmc)"/>
          <nvpair id="fence-node2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="node2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-node2-monitor-interval-60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <fencing-topology>
      <fencing-level id="fl-node1-1" index="1" target="node1" devices="fence-pdu-a,fence-pdu-b"/>
      <fencing-level id="fl-node1-2" index="2" target="node1" devices="fence-node1"/>
      <fencing-level id="fl-node2-1" index="1" target="node2" devices="fence-pdu-a,fence-pdu-b"/>
      <fencing-level id="fl-node2-2" index="2" target="node2" devices="fence-node2"/>
    </fencing-topology>
  </configuration>
  <status/>
</cib>
