<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.2" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="ash"/><node id="2" uname="birch"/></nodes>
    <resources><clone id="web-clone"><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></clone></resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources><lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
        <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0"
          transition-key="2:1:0:00000000-0000-0000-0000-000000000000"/>
      </lrm_resource></lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="birch" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2"><lrm_resources><lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
        <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" call-id="1" rc-code="5" op-status="0" interval="0"
          transition-key="1:1:7:00000000-0000-0000-0000-000000000000"/>
      </lrm_resource></lrm_resources></lrm>
    </node_state>
  </status>
</cib>
