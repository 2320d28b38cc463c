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
      <primitive id="watchdog" class="stonith" type="fence_watchdog">
        <instance_attributes id="watchdog-instance_attributes">
          <nvpair id="watchdog-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="node1,node2,node3"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="watchdog-monitor-interval-60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
