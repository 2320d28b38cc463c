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
          <nvpair id="fence-pdu-a-instance_attributes-community" name="community" value="QUORATE-SECRET(pdu-community)"/>
          <nvpair id="fence-pdu-a-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="node1:1;node2:2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-pdu-a-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-pdu-b" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="fence-pdu-b-instance_attributes">
          <nvpair id="fence-pdu-b-instance_attributes-ip" name="ip" value="10.0.9.22"/>
          <nvpair id="fence-pdu-b-instance_attributes-community" name="community" value="QUORATE-SECRET(pdu-community)"/>
          <nvpair id="fence-pdu-b-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="node1:1;node2:2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-pdu-b-monitor-interval-60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <fencing-topology>
      <fencing-level id="fl-node1-1" index="1" target="node1" devices="fence-pdu-a,fence-pdu-b"/>
      <fencing-level id="fl-node2-1" index="1" target="node2" devices="fence-pdu-a,fence-pdu-b"/>
    </fencing-topology>
  </configuration>
  <status/>
</cib>
