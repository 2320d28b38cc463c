<cib validate-with="pacemaker-3.7" crm_feature_set="3.1.0" epoch="0" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="fence-node1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node1-instance_attributes">
          <nvpair id="fence-node1-instance_attributes-ip" name="ip" value="10.0.9.11"/>
          <nvpair id="fence-node1-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-node1-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-node1-instance_attributes-password" name="password" value="QUORATE-SECRET(fencing-password)"/>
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
          <nvpair id="fence-node2-instance_attributes-username" name="username" value="fencing"/>
          <nvpair id="fence-node2-instance_attributes-password" name="password" value="QUORATE-SECRET(fencing-password)"/>
          <nvpair id="fence-node2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="node2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-node2-monitor-interval-60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
