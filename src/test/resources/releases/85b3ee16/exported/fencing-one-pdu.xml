<cib validate-with="pacemaker-3.7" crm_feature_set="3.1.0" epoch="0" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="fence-pdu-a" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="fence-pdu-a-instance_attributes">
          <nvpair id="fence-pdu-a-instance_attributes-ip" name="ip" value="10.0.9.21"/>
          <nvpair id="fence-pdu-a-instance_attributes-community" name="community" value="QUORATE-SECRET(pdu-community)"/>
          <nvpair id="fence-pdu-a-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="node1:1;node2:2;node3:3"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-pdu-a-monitor-interval-60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
